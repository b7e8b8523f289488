"""Reads the configuration that kubeadm keeps in the cluster, from its texts. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import host_port
from ansible_collections.cloudpods.ha.plugins.module_utils._format import address

try:
    import yaml
except ImportError:  # a dependency of the Kubernetes client; connect() reports when both are missing
    yaml = None  # type: ignore[assignment]

# Certificates may name a lost node. The other keys hold words and paths that only look like host names.
_NO_HOSTS = (*("certSANs", "serverCertSANs", "peerCertSANs"), *("apiVersion", "kind", "clusterName", "kubernetesVersion", "dnsDomain", "extraVolumes"))


def kubeconfig_server(text: str) -> str:
    """The server in a kubeconfig; empty without one, or if it is not YAML."""
    try:
        clusters = (yaml.safe_load(text) or {}).get("clusters") or []
        return str(((clusters[0] or {}).get("cluster") or {}).get("server") or "").strip() if clusters else ""
    except (yaml.YAMLError, AttributeError, TypeError, KeyError, RecursionError):
        return ""


def api_endpoints(text: str) -> t.Dict[str, str]:
    """ADDRESS:PORT of each API server in a ClusterStatus of kubeadm, by the name of its Node. Empty for any other text."""
    try:
        found = yaml.safe_load(text)["apiEndpoints"] or {}
        return {str(name): host_port(address(one["advertiseAddress"]), int(one["bindPort"])) for name, one in found.items()}
    except (yaml.YAMLError, AttributeError, TypeError, KeyError, ValueError, RecursionError):
        return {}


def kubernetes_version(text: str) -> str:
    """The release in a ClusterConfiguration of kubeadm; empty if it names none."""
    try:
        return str((yaml.safe_load(text) or {}).get("kubernetesVersion") or "")
    except (yaml.YAMLError, AttributeError, RecursionError):
        return ""


def storage_nodes(text: str) -> t.Optional[t.Tuple[str, ...]]:
    """The Nodes in the nodePathMap of local-path's configuration that have a folder; None if it has no such map."""
    try:
        found = yaml.safe_load(text)["nodePathMap"]
        return tuple(str(item["node"]) for item in found if item.get("paths"))
    except (yaml.YAMLError, AttributeError, TypeError, KeyError, RecursionError):
        return None


# Folders of the host that every static pod of kubeadm sees under the same path.
_MOUNTED = ("/etc/kubernetes/pki/", "/etc/ssl/certs/", "/etc/pki/", "/etc/ca-certificates/", "/usr/share/ca-certificates/", "/usr/local/share/ca-certificates/")
# What a component writes itself.
_WRITTEN = re.compile(r"(log-path|log-file|log-dir|data-dir|cert-dir|wal-dir|profile-path)$")


def named_files(text: str) -> t.Tuple[str, ...]:
    """The files of a master that arguments in a ClusterConfiguration of kubeadm name, by their paths on the host. kubeadm join brings none of them."""
    try:
        found = yaml.safe_load(text) or {}
        parts = [found.get(key) or {} for key in ("apiServer", "controllerManager", "scheduler")]
        parts.append((found.get("etcd") or {}).get("local") or {})
        return tuple(sorted({path for part in parts for path in _files_of(part)}))
    except (yaml.YAMLError, AttributeError, TypeError, KeyError, RecursionError):
        return ()


def _files_of(part: t.Mapping[str, t.Any]) -> t.Iterator[str]:
    volumes = [(item["mountPath"].rstrip("/"), item["hostPath"].rstrip("/")) for item in part.get("extraVolumes") or []]
    given = part.get("extraArgs") or {}
    # A list of {name, value} since v1beta4.
    pairs = given.items() if isinstance(given, dict) else [(item["name"], item["value"]) for item in given]
    for name, value in pairs:
        path = str(value).rpartition("=")[2]
        if not path.startswith("/") or _WRITTEN.search(str(name)):
            continue
        for inside, outside in volumes:
            if path == inside or path.startswith(inside + "/"):
                yield outside + path[len(inside) :]
                break
        else:
            if path.startswith(_MOUNTED):
                yield path


def kubeadm_settings(text: str) -> t.Dict[str, str]:
    """The values in a ClusterConfiguration of kubeadm by their paths, such as apiServer.extraArgs.advertise-address.

    Values of one path have commas between them. Without names in certificates, and without paths of files. Empty if the text is not YAML.
    """
    try:
        found = yaml.safe_load(text)
        values: t.Dict[str, t.List[str]] = {}
        for path, value in _leaves("", found) if isinstance(found, dict) else ():
            # A path names no host.
            if not value.startswith("/"):
                values.setdefault(path, []).append(value)
        return {path: ", ".join(items) for path, items in values.items()}
    except (yaml.YAMLError, RecursionError):
        return {}


def _leaves(path: str, value: t.Any) -> t.Iterator[t.Tuple[str, str]]:
    if isinstance(value, dict):
        # A list of {name, value} since v1beta4.
        if set(value) == {"name", "value"}:
            yield f"{path}.{value['name']}", str(value["value"])
            return
        for key, item in value.items():
            if key not in _NO_HOSTS:
                yield from _leaves(f"{path}.{key}" if path else str(key), item)
    elif isinstance(value, list):
        for item in value:
            yield from _leaves(path, item)
    elif value is not None:
        yield path, str(value)
