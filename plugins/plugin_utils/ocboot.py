"""Builds ocboot's configuration from the live cluster, or refuses, and writes it on the task's host. No result contains its passwords."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pathlib
import typing as t

import jinja2
import yaml
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cluster import NODES
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._ocboot.pure import config
from ansible_collections.cloudpods.ha.plugins.module_utils._ocboot.pure.inputs import assemble
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase

_TEMPLATE = pathlib.Path(__file__).resolve().parents[2] / "roles/ocboot_config/templates/ocboot.yml.j2"
_LISTS = {"cluster": "/apis/onecloud.yunion.io/v1alpha1/namespaces/onecloud/onecloudclusters", "nodes": NODES}
_OBJECTS = {
    "kubeadm": "/api/v1/namespaces/kube-system/configmaps/kubeadm-config",
    "deployments": "/apis/apps/v1/namespaces/onecloud/deployments/onecloud-operator",
    "calico_config": "/api/v1/namespaces/kube-system/configmaps/calico-config",
    "calico_nodes": "/apis/apps/v1/namespaces/kube-system/daemonsets/calico-node",
}


class OcbootConfiguration(Phase):
    """Without a `path` it only checks."""

    OPTIONS: t.ClassVar[Json] = {
        # The machine that joins, and every control-plane machine that lives.
        "replacement": {"type": "dict", "required": True},
        "survivors": {"type": "list", "elements": "dict", "required": True},
        # Results of ocboot_host_files in a loop over the survivors, and of ocboot_checkout_info.
        "files": {"type": "list", "elements": "dict", "required": True},
        "checkout": {"type": "dict", "default": {}},
        "options": {"type": "dict", "default": {}, "no_log": True},
        "host": {"type": "str", "required": True},
        "path": {"type": "path", "default": ""},
    }

    def carry_out(self) -> Json:
        given = self.options
        asked = {key: given[key] for key in ("replacement", "survivors", "checkout", "options")}
        unread = [str(item.get("msg") or "no reason given") for item in given["files"] if "files" not in item]
        if unread:
            raise HaError(f"Files of survivors that ocboot may overwrite could not be read: {', '.join(dict.fromkeys(unread))}")
        files = {item[item["ansible_loop_var"]]: item for item in given["files"]}
        where = {"provider": self.connection["provider"], "vip": self.connection["vip"], "lost": self.plan["lost"]}
        made = configured(objects(self.connect()), files=files, lives=bool(self.plan.get("leaving")), **where, **asked)
        if not made["ok"]:
            return {"failed": True, "msg": made["reason"], "refusals": made["refusals"]}
        if given["path"]:
            written = [{"path": given["path"], "content": rendered(made["configuration"])}]
            self.changed = self.do("host_files", hidden=True, files=written, folder_mode="0700")["changed"]
            place = "ocboot's configuration is {path} on {host}. It holds passwords, so only its owner can read it."
            for line in ["", place.format(**given), *made["warnings"], ""]:
                self.show(line)
        # Ansible takes the key `warnings` away from the top of a result.
        return {"changed": self.changed, "result": {key: made[key] for key in ("environment", "primary", "warnings")}}


def rendered(configuration: Json) -> str:
    """Render ocboot's file. It is done in this process, so no password becomes a variable of Ansible, which would evaluate and log it."""
    environment = jinja2.Environment(trim_blocks=True, undefined=jinja2.StrictUndefined)  # noqa: S701  YAML, whose values yaml_value quotes
    environment.filters["yaml_value"] = config.yaml_value
    return environment.from_string(_TEMPLATE.read_text(encoding="utf-8")).render(configuration=configuration)


def objects(api: KubeApi) -> Json:
    """The API objects that describe the cluster, in lists; empty for one that does not exist. Raises HaError."""
    single = {name: api.get(path) for name, path in _OBJECTS.items()}
    return {**{name: api.items(path) for name, path in _LISTS.items()}, **{name: [found] if found else [] for name, found in single.items()}}


def configured(api: Json, **arguments: t.Any) -> Json:
    """ocboot's configuration as `config.Outcome`. Raises HaError for an invalid answer, without quoting its values."""
    try:
        found: Json = to_json(config.configuration(assemble(api, _parsed, **arguments)))
    except KeyError as exc:
        raise HaError(f"ocboot's configuration: {exc} is missing") from None
    except (AttributeError, IndexError, TypeError, ValueError) as exc:
        # Among Python's messages, only those about a missing or unknown argument never quote a value.
        known = isinstance(exc, TypeError) and " argument" in str(exc)
        reason = str(exc) if known else "a machine or an object of the API has an unexpected form"
        raise HaError(f"ocboot's configuration: {reason}") from None
    return found


def _parsed(text: str, name: str) -> t.Any:
    try:
        return yaml.safe_load(text)
    except (yaml.YAMLError, ValueError, RecursionError):
        raise HaError(f"{name} is not valid YAML") from None
