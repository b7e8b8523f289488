"""Checks that the survivors agree about the VIP, and that keepalived and kubeadm can set up a new host like them."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._format import address
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster, Lost
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import machines
from ansible_collections.cloudpods.ha.plugins.module_utils._vip.election import choose_promotion

Refusals = t.Iterator[Refusal]

_WORD = r"(?<![\w.-]){0}(?![\w-])"


def virtual_address(cluster: Cluster) -> Refusals:
    """Refuse survivors that disagree about the VIP."""
    for name in cluster.vip.holders:
        if name in cluster.left_out:
            yield Refusal(
                "VIP_NO_MASTER",
                f"The VIP {cluster.vip.address} is on {name}, which is {cluster.left_out[name]} and has no API server.",
                f"Remove keepalived's manifest from {name}, so that a master takes the VIP.",
            )
            return
    try:
        choose_promotion(machines.survivors(cluster), cluster.vip.holders)
    except Unsafe as exc:
        yield Refusal(exc.code, exc.observed, exc.remedy)
    bare = [host.name for host in machines.survivors(cluster) if host.keepalived is None]
    if cluster.vip.address and bare:
        observed = f"{' and '.join(bare)} has no keepalived manifest, although the VIP is {cluster.vip.address}."
        yield Refusal("VIP_MANIFEST", observed, "Give it one like the other survivor's, as BACKUP with priority 90.")
    if len(cluster.vip.holders) > 1:
        observed = f"The VIP {cluster.vip.address} is on {' and '.join(cluster.vip.holders)} at once."
        yield Refusal("VIP_DUPLICATE", observed, "Find out why they don't hear each other's VRRP messages before the control plane is changed.")


# Consequences of a lost endpoint, suppressed so that one cause gives one refusal.
FOLLOWS_ENDPOINT = ("MORE_THAN_ONE_LOST", "CLUSTER_INFO_DEAD", "KUBEADM_CONFIG_DEAD")


def endpoint(cluster: Cluster, host: t.Optional[Host]) -> Refusals:
    """Refuse a cluster without a VIP whose one address for all kubelets was the lost machine's: its healthy masters are cut off too."""
    if cluster.vip.address or cluster.lost is None:
        return
    known = _known_as(cluster, cluster.lost, host)
    named = [cluster.cluster_info_server, cluster.kubeadm_settings.get("controlPlaneEndpoint", "")]
    lost = sorted(server for server in machines.url_hosts(filter(None, named)) if known.is_server(server))
    if lost:
        survivor = next((item.name for item in machines.survivors(cluster) if item.api_ready == "ok"), "a survivor")
        remedy = (
            f"Give {lost[0]} to {survivor} as a second address (ip address add {lost[0]}/PREFIX dev INTERFACE, and in its network configuration)"
            if _is_address(lost[0])
            else f"Point the name {lost[0]} to {survivor} on every host (DNS or /etc/hosts)"
        )
        yield Refusal(
            "ENDPOINT_LOST",
            f"The cluster has no VIP: every kubelet reaches the API at {lost[0]}, which was the lost machine. Other Nodes are not Ready for that reason alone.",
            f"{remedy}. Its API server's certificate holds it already. Wait until the Nodes are Ready, then run again.",
        )


def configuration(cluster: Cluster, host: t.Optional[Host], *, joined: bool) -> Refusals:
    """Refuse settings that the replacement would inherit and can't use. `host` is the replacement."""
    found = {item.name: item.keepalived.copy_error for item in machines.survivors(cluster) if item.keepalived}
    why = next((name for name in sorted(found) if found[name]), "")
    if why and not (host and host.keepalived):
        yield Refusal(
            "VIP_COPY",
            f"No keepalived manifest for the replacement can be made from that of {why}: {found[why].rstrip('.')}.",
            "Change it as VIP_COPY in docs/runbook.md says, on every survivor.",
        )
    lost = cluster.lost
    if lost is None or joined:
        return
    known = _known_as(cluster, lost, host)
    if any(known.is_server(server) for server in machines.url_hosts([cluster.cluster_info_server])):
        observed = f"The ConfigMap kube-public/cluster-info sends joining nodes to the lost node ({cluster.cluster_info_server})."
        yield Refusal("CLUSTER_INFO_DEAD", observed, "Edit its 'server' to the VIP.")
    dead = [f"{path}: {value}" for path, value in sorted(cluster.kubeadm_settings.items()) if known.is_in(value)]
    if dead:
        yield Refusal(
            "KUBEADM_CONFIG_DEAD",
            f"The ConfigMap kube-system/kubeadm-config gives every new master a setting that names the lost node ({'; '.join(dead)}).",
            "Remove these settings, or give them a value for all masters, see KUBEADM_CONFIG_DEAD in docs/runbook.md.",
        )


def other_interface(cluster: Cluster, host: t.Optional[Host], ip: str) -> t.Iterator[str]:
    """Yield a warning if the survivors' VIP is on another interface than the replacement's address: Cloudpods' host agent moves that to a bridge later."""
    used = {item.keepalived.interface for item in machines.survivors(cluster) if item.keepalived}
    own = host.interfaces.get(ip, "") if host and not host.keepalived else ""
    if own and len(used) == 1 and own not in used:
        there = used.pop()
        yield (
            f"keepalived runs on {there} of each survivor, and will run on {own} of {host.name if host else ''}. If the address moves to {there} later, as "
            f"when Cloudpods' host agent starts there, set KEEPALIVED_INTERFACE to {there} in its keepalived manifest."
        )


class _Known(t.NamedTuple):
    """The names and addresses of the lost node, including its short names, which work in its own domain."""

    names: t.Set[str]
    labels: t.Set[str]

    def is_server(self, server: str) -> bool:
        """Whether a server is the lost node; it may be named with or without a domain."""
        return server in self.labels or any(_is(server, name) for name in self.names)

    def is_in(self, value: str) -> bool:
        """Whether a value contains one of them as a whole word."""
        labels = any(re.search(_WORD.format(re.escape(item)) + r"(?!\.\w)", value.lower()) for item in self.labels)
        return labels or any(_names(value, name) for name in self.names)


def _known_as(cluster: Cluster, lost: Lost, host: t.Optional[Host]) -> _Known:
    """A replacement with the lost node's name owns that name; a short name that another Node shares belongs to that Node."""
    own = {host.hostname, host.node_name, *host.addresses} - {""} if host else set()
    names = {lost.name, lost.hostname_label}
    in_place = own & {*names, *lost.addresses}
    others = {*(node.name for node in cluster.nodes if node.name != lost.name), *own}
    labels = {name.partition(".")[0] for name in names if not _is_address(name)}
    outer = () if in_place else lost.outer_addresses
    return _Known(names={*names, *lost.addresses, *outer} - own - {""}, labels=labels - names - {name.partition(".")[0] for name in others} - {""})


def _is(server: str, name: str) -> bool:
    """Whether a server is the one with this name or address; a name may have its domain."""
    return server == name or (not _is_address(name) and "." not in name and server.startswith(name + "."))


def _is_address(text: str) -> bool:
    return bool(re.fullmatch(r"[\d.]+|[0-9a-f:.]*:[0-9a-f:.]*", text))


def _names(value: str, name: str) -> bool:
    """Whether a value holds a name or an address as a whole word, in whatever form an address is written."""
    if _is_address(name):
        words = re.findall(r"[0-9A-Fa-f:.]*[0-9A-Fa-f]|[0-9A-Fa-f:]*::", value) + re.findall(r"\d+(?:\.\d+){3}", value)
        return name in (address(word) for word in words)
    return bool(re.search(_WORD.format(re.escape(name)), value.lower()))
