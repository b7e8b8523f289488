"""Writes the journal of a replacement into its ConfigMap."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import ApiRefused
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure import journal as rules
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json


def write(api: KubeApi, lost: str, state: Json) -> t.Tuple[bool, Json]:
    """Write the journal; return whether it changed, and the journal with its version. Raises Unsafe if another run wrote it meanwhile."""
    path = f"{rules.PATH}/{rules.name(lost)}"
    found = api.get(path)
    body = rules.configmap(lost, state, found=found)
    if body is None:
        return False, rules.with_version(state, found)
    try:
        written = api.replace(path, body) if found else api.create(rules.PATH, body)
    except ApiRefused as exc:
        if exc.status not in (404, 409):
            raise
        raise rules.changed(lost) from exc
    return True, rules.with_version(state, written)
