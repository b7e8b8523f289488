# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the operator's variables, converts them to their types, and refuses misspelt and invalid ones."""

from __future__ import annotations

import os
import pathlib
import typing as t

import yaml
from ansible import context
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.playbook.playbook_include import PlaybookInclude
from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import phases
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import settings as rules

PREFIX = "replace_master_"
COLLECTION = pathlib.Path(__file__).resolve().parents[2]
PLAYBOOKS = COLLECTION / "playbooks"
ROLE = COLLECTION / "roles" / "replace_master"
_WORDS = {"list": "a list", "dict": "a mapping whose keys are text"}


def parse(text: str) -> t.Any:
    """Read YAML, and so JSON. Raises ValueError for text that is neither."""
    try:
        return yaml.safe_load(text)
    except (yaml.YAMLError, RecursionError) as exc:
        raise ValueError(str(exc)) from exc


class ActionModule(ActionBase):
    """Runs on the controller only. Defaults, types and allowed values are those of role replace_master, in whose scope it runs.

    An option with no_log is a secret or may hold some: its value is in no message, and only the call with `hidden` returns it, whose task is not shown.
    """

    _supports_check_mode = True
    _requires_connection = False
    TRANSFERS_FILES = False

    def run(self, tmp: t.Any = None, task_vars: t.Any = None) -> t.Dict[str, t.Any]:
        super().run(tmp, task_vars)
        _checked, arguments = self.validate_argument_spec({"hidden": {"type": "bool", "default": False}, "every_master": {"type": "bool", "default": False}})  # type: ignore[no-untyped-call]
        options = _read("meta/argument_specs.yml")["argument_specs"]["main"]["options"]
        defaults = _read("defaults/main.yml")
        given = {name for name in task_vars if name.startswith(PREFIX)} - rules.MADE
        found = [
            *rules.limited(str(task_vars.get("ansible_limit") or "")),
            *rules.made_elsewhere(task_vars, load_extra_vars(self._loader)),
            *rules.misspelt(given, options),
        ]
        values: t.Dict[str, t.Any] = {}
        for name in sorted(given & set(options)):
            option = options[name]
            try:
                value = self._templar.template(task_vars[name])
                if rules.absent(value, option):
                    # Inventories and AWX surveys pass empty values for unset options.
                    if defaults.get(name) is None:
                        continue
                    value = defaults[name]
                values[name] = rules.from_text(name, option, value, parse=parse)
                if option.get("no_log") and _checked_by_spec({name: option}, {name: values[name]}).error_messages:
                    raise HaError(name)
            except HaError as exc:
                hidden = f"{name} is not {_WORDS.get(option.get('type'), 'text')}; its value is not shown."
                found.append(hidden if option.get("no_log") else str(exc))
        shown = {name: option for name, option in options.items() if not option.get("no_log")}
        checked = _checked_by_spec(shown, {name: values[name] for name in values if name in shown})
        found += [] if found else [f"{text.rstrip('.')}." for text in checked.error_messages]
        settings = {name[len(PREFIX) :]: value for name, value in checked.validated_parameters.items()}
        if arguments["hidden"]:
            # A single secret goes only to the role that needs it.
            lists = {name for name in set(options) - set(shown) if options[name]["type"] in _WORDS}
            return {"changed": False, "settings": {name[len(PREFIX) :]: values[name] for name in lists if name in values}}
        settings["lost"] = settings.get("lost") or ""
        if not found:
            found = [*rules.problems(settings, task_vars["groups"], prefix=PREFIX, every_master=arguments["every_master"]), *_missing_hooks(settings)]
        if found:
            return {"failed": True, "changed": False, "msg": f"{' '.join(found)} Nothing was changed."}
        settings = rules.named(settings)
        settings["run_tags"], settings["skip_tags"] = phases.own_tags(
            task_vars.get("ansible_run_tags") or ["all"], task_vars.get("ansible_skip_tags") or [], imported=self._task.tags, elsewhere=self._tags_elsewhere
        )
        settings["acting"] = not self._task.check_mode and phases.acting(settings["run_tags"], settings["skip_tags"])
        return {"changed": False, "settings": settings, "warnings": list(rules.foreign(given, options))}

    def _tags_elsewhere(self) -> t.Optional[t.Set[str]]:
        """The tags of a site's own plays, as --list-tags finds them; None if the run has only this collection's plays."""
        plays = [play for name in context.CLIARGS.get("args", ()) for play in self._plays(name)]
        own = [play for play in plays if PLAYBOOKS not in pathlib.Path(play.get_path()).resolve().parents]
        return {tag for play in own for tag in (*play.tags, *_tags(play.compile()))} if own else None

    def _plays(self, playbook: str) -> t.List[t.Any]:
        manager, loader = self._task.get_variable_manager(), self._loader
        return list(PlaybookInclude.load({"import_playbook": playbook}, os.getcwd(), manager, loader).get_plays())


def _tags(tasks: t.Iterable[t.Any]) -> t.Iterator[str]:
    """Yield the tags of tasks and blocks."""
    for task in tasks:
        yield from task.tags
        for part in ("block", "rescue", "always"):
            yield from _tags(getattr(task, part, None) or ())


def _read(name: str) -> t.Any:
    """A file of the role, whose defaults are plain values."""
    return yaml.safe_load((ROLE / name).read_text(encoding="utf-8"))


def _checked_by_spec(options: t.Mapping[str, t.Any], values: t.Mapping[str, t.Any]) -> t.Any:
    return ArgumentSpecValidator({name: _without_words(option) for name, option in options.items()}).validate(dict(values))


def _without_words(option: t.Mapping[str, t.Any]) -> t.Dict[str, t.Any]:
    """An option in the validator's form. Required options and the values of policies are checked here, with better messages."""
    return {key: value for key, value in option.items() if key in ("type", "elements", "choices")}


def _missing_hooks(settings: t.Mapping[str, t.Any]) -> t.Iterator[str]:
    for item in settings["claim_policies"]:
        path = str(item.get("tasks") or "")
        if path and not os.path.isfile(path):
            yield f"The file {path} in {PREFIX}claim_policies does not exist on the controller."
