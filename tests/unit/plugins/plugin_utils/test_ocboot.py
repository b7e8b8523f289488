# SPDX-License-Identifier: GPL-3.0-or-later
"""ocboot's configuration, made of plain mappings as results hold them."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.plugin_utils import ocboot
from ansible_collections.cloudpods.ha.plugins.plugin_utils.ocboot import configured
from ansible_collections.cloudpods.ha.tests.unit.plugins.carried_out import carried_out
from ansible_collections.cloudpods.ha.tests.unit.plugins.ocboot_answers import PROVIDERS, arguments, facts, outcome

Json = dict[str, Any]
MACHINE = {"host": "h", "name": "master-2", "ip": "192.0.2.12"}


def test_an_unknown_option_is_named() -> None:
    with pytest.raises(HaError, match="as_hots"):
        asked(options={"as_hots": True})


@pytest.mark.parametrize("provider", PROVIDERS)
def test_the_outcome_is_plain_data(provider: str) -> None:
    found = outcome(facts(provider))
    assert json.loads(json.dumps(found)) == found
    assert (found["ok"], found["reason"], found["refusals"]) == (True, "", [])


def asked(**changes: Any) -> Json:
    arguments: Json = {
        "provider": "k3s",
        "lost": {"name": "master-1"},
        "replacement": {"name": "master-4", "ip": "192.0.2.14"},
        "survivors": [MACHINE],
        "files": {},
        "vip": "192.0.2.10",
        "options": {},
    }
    api = changes.pop("api", {"cluster": [{"spec": {}}]})
    return configured(api, **{**arguments, **changes})


@pytest.mark.parametrize(
    ("changes", "said"),
    [
        ({"api": {"cluster": []}}, "0 OnecloudClusters"),
        ({"survivors": [{"host": "h", "name": "x"}]}, "'ip' is missing"),
        ({"files": {"h": {"files": {"config": {"text": "token: secret: x\n\t"}}}}}, "not valid YAML"),
        ({"files": {"h": {"files": {"config": {"text": "[" * 20000}}}}}, "not valid YAML"),
        ({"files": {"h": {"files": {"config": {"text": "day: 2024-13-45"}}}}}, "not valid YAML"),
        ({"files": {"h": {"files": {"host_conf": {"text": "- secret"}}}}}, "is not a mapping"),
        ({"survivors": [{**MACHINE, "port": "secret"}]}, "unexpected form"),
        ({"options": {"skip_cloud": "secret"}}, "skip_cloud must be true or false"),
        ({"lost": "secret"}, "unexpected form"),
    ],
)
def test_an_answer_that_can_not_be_understood_is_a_sentence_without_a_secret(changes: Json, said: str) -> None:
    with pytest.raises(HaError, match=said) as caught:
        asked(**changes)
    assert "secret" not in str(caught.value)


@pytest.mark.parametrize(("only_look", "end"), [(True, "Nothing was changed."), (False, "ocboot was not run.")])
def test_a_host_without_files_is_a_refusal_and_not_a_crash(only_look: bool, end: str) -> None:
    found = asked(options={"only_look": only_look})
    assert found["ok"] is False
    assert found["refusals"]
    assert found["configuration"] == {}
    assert found["reason"].startswith("[OCBOOT_FIELD_MISSING] ")
    assert found["reason"].endswith(" " + end)


@pytest.mark.parametrize("path", ["/x/ocboot.yml", ""])
def test_the_configuration_is_written_on_the_host_and_returned_without_it(monkeypatch: pytest.MonkeyPatch, path: str) -> None:
    given, written = arguments(facts("k3s")), []

    def ask(module: str, *, hidden: bool, **asked: Any) -> Json:
        assert (module, hidden, asked["folder_mode"]) == ("host_files", True, "0700")
        written.extend(asked["files"])
        return {"changed": True}

    monkeypatch.setattr(ocboot, "objects", lambda _api: given["api"])
    files = [{"ansible_loop_var": "host", "host": host, **item} for host, item in given["files"].items()]
    options = {**{name: given[name] for name in ("replacement", "survivors", "options", "checkout")}, "files": files, "host": "h", "path": path}
    connection = {"provider": "k3s", "vip": given["vip"], "kubeconfig": "/k"}
    found = carried_out(monkeypatch, "ocboot_configuration", ask, plan={"lost": given["lost"]}, connection=connection, options=options)
    assert (found["changed"], [item["path"] for item in written]) == (bool(path), [path] if path else [])
    # Ansible would drop an empty `warnings` at the top.
    assert (set(found), set(found["result"])) == ({"changed", "result"}, {"environment", "primary", "warnings"})
    unread = carried_out(monkeypatch, "ocboot_configuration", ask, connection=connection, options={**options, "files": [{"msg": "no route"}]})
    assert (unread["failed"], "no route" in unread["msg"]) == (True, True)
