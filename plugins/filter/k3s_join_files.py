# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The K3s setup of the replacement. Each filter makes one function callable from the roles."""

from __future__ import annotations

import json
import posixpath
import typing as t

import yaml
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import API_PORT, host_port
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure.k3s import Interfaces, disagreement, drop_in, join_files, options_of, proxies, secrets
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure.rehearsal import tokens
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json


class _Loader(yaml.SafeLoader):
    """YAML as K3s reads it: a date is text."""


_Loader.add_constructor("tag:yaml.org,2002:timestamp", lambda _loader, node: str(node.value))


def k3s_join_files(
    server: Json,
    survivor: Json,
    *,
    endpoint: str,
    ip: str,
    addresses: t.Sequence[str] = (),
    name: str = "",
    vip: str = "",
    overrides: t.Optional[Json] = None,
    interfaces: t.Optional[t.Mapping[str, str]] = None,
) -> Json:
    given = {str(key).lstrip("-"): value for key, value in (overrides or {}).items()}.get("node-ip")
    if given and {part.strip() for part in str(given).split(",")} != set(addresses or (ip,)):
        return {"error": f"replace_master_k3s_config sets node-ip to {given}: name the address of the replacement in replace_master_addresses"}
    url = f"https://{host_port(endpoint, survivor.get('api_port') or API_PORT)}"
    try:
        made = join_files(
            server=server,
            # The parser's error is not passed on: it would quote the text.
            files=_configuration(server),
            own_ip=endpoint,
            own_names=[
                *dict.fromkeys(filter(None, (survivor["hostname"], survivor.get("node_name")))),
                *(item for item in survivor["addresses"] if item not in (endpoint, vip)),
            ],
            endpoint=url,
            ip=ip,
            addresses=addresses,
            name=name,
            overrides=overrides,
            interfaces=_interfaces(survivor, interfaces, endpoint=endpoint, ip=ip),
        )
    except yaml.YAMLError:
        return {"error": "a configuration file of K3s on the survivor is not YAML"}
    except HaError as exc:
        return {"error": str(exc)}
    # JSON is YAML in which every string stays a string.
    config = json.dumps(made.config, indent=2) + "\n"
    paths = server["paths"]
    files = [
        {"path": paths["config"], "content": config, "mode": "0600"},
        {"path": paths["unit"], "content": made.unit, "mode": server.get("unit_mode") or "0644"},
        *({"mode": "0644", **item, "content": drop_in(item["content"])} for item in server["unit_drop_ins"]),
        *server.get("templates", ()),
        *({**item, "mode": "0600"} for item in made.environments),
    ]
    if server["registries"]:
        files.append({"path": paths["registries"], "content": server["registries"], "mode": "0600"})
    return {
        "error": "",
        "files": files,
        "referenced": list(made.referenced),
        "proxies": proxies(made.environments),
        "protects_kernel": str(made.config.get("protect-kernel-defaults") or "").lower() == "true",
        "secrets": secrets(server["token"]),
    }


def _configuration(server: Json) -> t.List[t.Any]:
    """The parsed contents of a server's configuration files."""
    return [yaml.load(item["content"], Loader=_Loader) for item in server["config"]]  # noqa: S506 it is a SafeLoader


def _interfaces(survivor: Json, own: t.Optional[t.Mapping[str, str]], *, endpoint: str, ip: str) -> t.Optional[Interfaces]:
    """None where the new host's interfaces are not known."""
    if not own:
        return None
    there = (survivor.get("interfaces") or {}).get(endpoint, "")
    return Interfaces(there, own.get(ip, ""), tuple(sorted(set(own.values()))))


def k3s_setup(answers: t.Sequence[Json], plan: Json, connection: Json, settings: Json) -> Json:
    """The K3s setup of the replacement, derived from the survivors' answers to k3s_server_info. `refusal` is the reason if that is impossible."""
    executor, new = plan["executor"], plan["replacement"]
    hosts = {host["name"]: host for host in connection["hosts"]}
    by_host = {item[item["ansible_loop_var"]]: item for item in answers}
    mine = by_host[executor["host"]]
    server = mine.get("server")
    if not server:
        return _refused(f"The K3s setup of {executor['host']} can't be used: {str(mine.get('msg') or 'no reason given').rstrip('.')}.")
    made = k3s_join_files(
        server,
        hosts[executor["host"]],
        endpoint=executor["ip"],
        ip=new["ip"],
        addresses=plan["replacement_ips"],
        name="" if new["name"] == plan["joining"]["hostname"] else new["name"],
        vip=connection["vip"],
        overrides=settings["k3s_config"],
        interfaces=hosts[new["host"]]["interfaces"],
    )
    if made["error"]:
        return _refused(made["error"] + ".")
    differ = disagreement({name: options_of(item["server"], _configuration(item["server"])) for name, item in by_host.items() if item.get("server")})
    if differ:
        return _refused(f"The survivors' configurations differ in what all servers share: {differ}.", "Correct the one that is wrong.")
    folder, program = posixpath.split(server["program"])
    skipped = [{"path": posixpath.join(server["manifests"], name), "content": "", "keep": True} for name in server["skipped"]]
    return {
        **made,
        "refusal": tokens(answers, mine["supervisor"])["reason"],
        "files": [*made["files"], *skipped],
        "links": [{"path": posixpath.join(folder, name), "target": program} for name in server["links"]],
        "settings": {**server["more"], "written": [item["path"] for item in made["files"]]},
        "program": server["program"],
    }


def _refused(observed: str, remedy: str = "Correct the survivor's setup, or give another value in replace_master_k3s_config.") -> Json:
    return {"refusal": str(Unsafe("K3S_CONFIG", observed, remedy + " Nothing was changed."))}


class FilterModule:
    """The K3s setup of the replacement."""

    def filters(self) -> t.Dict[str, t.Callable[..., t.Any]]:
        return {"k3s_join_files": k3s_join_files, "k3s_setup": k3s_setup}
