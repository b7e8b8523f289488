"""Reads why the pods of a node do not start, from kubelet's events."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._format import printable, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

_SHOWN = 2
_LENGTH = 300


def reasons(api: KubeApi, node: str) -> str:
    """Why pods on this node do not start, by the newest warning of each; empty without one, or where events can't be read."""
    try:
        pods = api.items("/api/v1/pods", fieldSelector=f"spec.nodeName={node},status.phase=Pending")
        found = [text for text in (_warning(api, pod) for pod in pods if _is_stuck(pod, node)) if text]
    except HaError:
        # The events only serve the message of a wait.
        return ""
    more = len(found) - _SHOWN
    return "; ".join(found[:_SHOWN]) + (f" and {more} more" if more > 0 else "")


def _is_stuck(pod: Json, node: str) -> bool:
    placed = (pod.get("spec") or {}).get("nodeName") == node
    return placed and (pod.get("status") or {}).get("phase") == "Pending" and not pod["metadata"].get("deletionTimestamp")


def _warning(api: KubeApi, pod: Json) -> str:
    meta = pod["metadata"]
    events = api.items(f"/api/v1/namespaces/{meta['namespace']}/events", fieldSelector=f"involvedObject.uid={meta['uid']},type=Warning")
    # The scheduler's events are outdated once the pod has a node.
    warnings = [item for item in events if item.get("message") and item.get("reason") != "FailedScheduling"]
    newest = max(warnings, key=_time, default=None)
    if newest is None:
        return ""
    text = printable(" ".join(f"{newest.get('reason') or 'Warning'}: {newest['message']}".split()))
    return f"{qualified(meta['namespace'], meta['name'])}: {text[:_LENGTH].rstrip('.')}"


def _time(event: Json) -> str:
    """The time of an event, last seen, as text that sorts; recorders of the newer API write another field."""
    series = event.get("series") or {}
    return str(series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime") or event["metadata"].get("creationTimestamp") or "")
