"""Converts the operator's settings from text to values, and finds every invalid one."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import difflib
import ipaddress
import json
import math
import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import JOIN_PHASES
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Request
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import policy, unproven

# Bounds of numbers, lowest and highest. Types, allowed values and defaults are in the role replace_master.
BOUNDS: t.Mapping[str, t.Tuple[float, float]] = {
    "minimum_down": (0, 86400 * 365),
    "maximum_skew": (0.1, 3600),
    "drives_at_once": (1, 1000),
    "ocboot_timeout": (1, 86400 * 7),
    "manual_timeout": (1, 86400 * 7),
}
_NODE_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
_PLAN_ID = re.compile(r"[0-9a-fA-F]{12}")
_SHA256 = re.compile(r"(sha256:)?[0-9a-fA-F]{64}")
# YAML's spellings of null, which -e passes as text. A name or a password may be such a word, and a path may be '~'.
_NOTHING = ("null", "Null", "NULL", "~")
_FREE_TEXT = ("str", "path")
# An empty address is looked up. In other mappings and in commands, an empty value has a meaning.
_ADDRESSES = "replace_master_addresses"
_COMMANDS = ("replace_master_ocboot_command",)
# What may be left empty in a policy. An empty pattern might fit every claim, so it is refused.
_OPTIONAL_IN_POLICIES = ("unmounted", "loses", "order", "tasks")
# Records, facts and results that a run creates and passes from role to role.
MADE = frozenset(
    """
    ha_backup ha_connection ha_journal ha_plan ha_settings
    replace_master_consent replace_master_phase replace_master_settings
    discovery_api discovery_cluster discovery_connection discovery_keep_kubeconfig discovery_lost_addresses discovery_plan discovery_report discovery_times
    discovery_drill discovery_healers
    backup_result etcd_cleanup_result join_ocboot_result join_result journal_result node_removal_result ocboot_config_result report_result report_results
    stateful_recovery_result verify_result vip_result volume_move_result
    """.split()
)
_WORDS = {"list": "a list", "dict": "a mapping", "int": "a whole number", "float": "a number", "bool": "true or false"}


def misspelt(given: t.Iterable[str], known: t.Collection[str], *, prefix: str = "replace_master_") -> t.Iterator[str]:
    """Yield a sentence for each unknown variable that is close to a known one."""
    for name, near in _unknown(given, known, prefix):
        if near:
            yield f"The variable {name} does not exist; did you mean {near}?"


def foreign(given: t.Iterable[str], known: t.Collection[str], *, prefix: str = "replace_master_") -> t.Iterator[str]:
    """Yield a warning for each unknown variable without a similar known one: it may be the inventory's own."""
    for name, near in _unknown(given, known, prefix):
        if not near:
            yield f"The variable {name} is not a setting of this collection and has no effect on it."


def _unknown(given: t.Iterable[str], known: t.Collection[str], prefix: str) -> t.Iterator[t.Tuple[str, str]]:
    """Yield each unknown variable with the known one that it is close to, empty without one."""
    words = [word[len(prefix) :] for word in known]
    for name in sorted(set(given) - set(known)):
        near = difflib.get_close_matches(name[len(prefix) :], words, n=1)
        yield name, prefix + near[0] if near else ""


def absent(value: t.Any, option: t.Optional[Json] = None) -> bool:
    """Whether a value is empty: null, blanks, an empty list or mapping. An empty option takes its default."""
    if isinstance(value, str):
        text = value.strip()
        named = option is not None and (option.get("type", "str") not in _FREE_TEXT or "choices" in option)
        return not text or (named and text in _NOTHING)
    return value is None or (isinstance(value, (list, tuple, t.Mapping)) and not value)


def from_text(name: str, option: Json, value: t.Any, *, parse: t.Callable[[str], t.Any]) -> t.Any:
    """Convert a value that came as text, as from the command line, to its option's type. Raises HaError with one sentence.

    A list may be one name, names with commas between them, or YAML or JSON in brackets; one of mappings may be a single mapping. A mapping is YAML or JSON,
    which `parse` reads: it raises ValueError for anything else. Empty items of a list are left out.
    """
    kind = str(option.get("type", "str"))
    of_mappings = option.get("elements") == "dict"
    if isinstance(value, str) and kind in ("list", "dict"):
        value = _from_yaml(name, kind, value, parse, of_mappings=of_mappings)
    if of_mappings and isinstance(value, t.Mapping):
        value = [value]
    wrong = {
        "list": not isinstance(value, (list, tuple)),
        "dict": not isinstance(value, t.Mapping),
        "int": isinstance(value, (bool, float)) or not re.fullmatch(r"[+-]?\d+", str(value).strip()),
        "float": isinstance(value, bool) or not _is_number(value),
        "bool": not isinstance(value, bool) and str(value).strip().lower() not in ("true", "false", "yes", "no", "on", "off", "1", "0"),
        "str": isinstance(value, (list, tuple, t.Mapping)),
        "path": isinstance(value, (list, tuple, t.Mapping)),
    }
    if wrong.get(kind):
        raise HaError(f"{name} is {value!r}, which is not {_WORDS.get(kind, 'text')}.")
    if kind == "list" and (name not in _COMMANDS or all(map(absent, value))):
        value = [item for item in value if not absent(item)]
    if of_mappings:
        return [_mapping(name, item, parse) for item in value]
    for key in value if kind == "dict" else ():
        if not isinstance(key, str):
            raise HaError(f"{name} has the key {_shown(key)}, which is not text.")
    if name == _ADDRESSES:
        return {host: address for host, address in value.items() if not absent(address)}
    return value


def _mapping(name: str, item: t.Any, parse: t.Callable[[str], t.Any]) -> t.Any:
    """An item of a list of mappings, which may be text."""
    try:
        found = parse(item) if isinstance(item, str) else item
    except ValueError:
        found = None
    if not isinstance(found, t.Mapping):
        raise HaError(f"{name} has the item {_shown(item)}, which is not a mapping.")
    return {key: part for key, part in found.items() if key not in _OPTIONAL_IN_POLICIES or not absent(part)}


def _shown(value: t.Any) -> str:
    """A value in YAML's spelling, not Python's."""
    return json.dumps(value, default=str, ensure_ascii=False)[:120]


def _from_yaml(name: str, kind: str, text: str, parse: t.Callable[[str], t.Any], *, of_mappings: bool) -> t.Any:
    bare = text.strip()
    # A block of YAML has a dash and a blank in front of each item; a quoted name is YAML too. Mappings have no names.
    if kind == "list" and not (of_mappings and bare) and bare[:1] not in ("[", "{", "'", '"') and bare[:2] != "- ":
        return [part.strip() for part in bare.split(",") if part.strip()]
    try:
        value = parse(bare)
    except ValueError:
        raise HaError(f"{name} is neither YAML nor JSON: {bare[:120]!r}.") from None
    return [value] if kind == "list" and isinstance(value, (str, t.Mapping)) else value


def _is_number(value: t.Any) -> bool:
    try:
        return math.isfinite(float(value))
    except (TypeError, ValueError):
        return False


def made_elsewhere(known: t.Collection[str], extra: t.Collection[str]) -> t.Iterator[str]:
    """Yield a sentence for each extra variable that has the name of one of the run's own records, and for the results of an earlier replacement in the same
    ansible-playbook. `known` are its variables."""
    given = sorted(MADE.intersection(extra))
    for name in given:
        yield f"The run itself sets {name}: remove it from the extra variables."
    if not given and "replace_master_consent" in known:
        yield "This ansible-playbook has carried out a replacement already: run it once for each lost master."


def limited(pattern: str) -> t.Iterator[str]:
    """Yield a sentence if Ansible runs for a part of the inventory, given by the pattern of --limit."""
    if pattern:
        yield (f"Run without --limit {pattern}: every survivor must be read, and the run adds a host of its own, on which it cleans up.")


def problems(settings: Json, groups: t.Mapping[str, t.Sequence[str]], *, prefix: str = "replace_master_", every_master: bool = False) -> t.Iterator[str]:
    """Yield a sentence for each reason why these settings (typed, keys without the prefix) can't be used with the groups of this inventory.

    With `every_master` no lost node need be named: then nothing is replaced.
    """
    leaving = settings.get("leaving") or ""
    if leaving and settings["lost"] not in ("", leaving):
        yield (
            f"{prefix}leaving is {leaving} and {prefix}lost is {settings['lost']}, but one master is replaced at a time: "
            f"leave one of them out, or empty it (-e {prefix}lost=)."
        )
    lost = settings["lost"] or leaving
    drill = every_master and not lost
    if drill:
        groups = {settings["replacement"]: (), **groups}
    elif not lost:
        yield f"Name the lost node: -e {prefix}lost=NAME (the name or address of its Node); or, if it still lives, -e {prefix}leaving=NAME."
    elif not _is_address(lost) and not _NODE_NAME.fullmatch(lost):
        given = "lost" if settings["lost"] else "leaving"
        yield f"{prefix}{given} is {lost!r}, which is neither a Node name (lower case letters, digits, '-' and '.') nor an address."
    for key in ("survivors", "replacement"):
        if settings[key] not in groups:
            yield f"The inventory has no group '{settings[key]}' ({prefix}{key}); see inventories/ for an example."
    both = sorted(set(groups.get(settings["survivors"], ())) & set(groups.get(settings["replacement"], ())))
    if both:
        yield f"The groups '{settings['survivors']}' and '{settings['replacement']}' both contain {', '.join(both)}."
    for key, (lowest, highest) in BOUNDS.items():
        if not lowest <= settings[key] <= highest:
            yield f"{prefix}{key} is {settings[key]}; it must be from {lowest:g} to {highest:g}."
    yield from _values(settings, prefix)
    yield from _addresses(settings, groups, prefix)
    for check, values in (
        (policy.check, settings["claim_policies"]),
        (policy.check_names, settings["discard"]),
        (unproven.check_groups, settings["accept_unproven"]),
        (unproven.check_objects, settings["give_up_objects"]),
    ):
        try:
            check(values)
        except HaError as exc:
            text = str(exc)
            yield text[0].upper() + text[1:] + ("" if text.endswith(".") else ".")


def named(settings: Json) -> Json:
    """The settings with the machine to replace in `lost`, whether it is lost or leaves while it lives."""
    return {**settings, "lost": settings["lost"] or settings.get("leaving") or ""}


def _values(settings: Json, prefix: str) -> t.Iterator[str]:
    for name in settings["join_skip_phases"]:
        # kubeadm would reject it only after the member and the Node are gone.
        if name not in JOIN_PHASES:
            yield f"{prefix}join_skip_phases has {name!r}, which is no phase of kubeadm join. Its phases are {', '.join(JOIN_PHASES)}."
    if settings["etcdctl"] and not _SHA256.fullmatch(settings["etcdctl_checksum"]):
        yield f"{prefix}etcdctl needs {prefix}etcdctl_checksum, its SHA-256 in 64 hexadecimal digits."
    if settings["join_method"] == "ocboot" and not settings["ocboot_checkout"]:
        yield f"{prefix}join_method is ocboot, so {prefix}ocboot_checkout must name ocboot's folder."
    if settings["plan"] and not _PLAN_ID.fullmatch(settings["plan"]):
        yield f"{prefix}plan is {settings['plan']!r}; the ID of a plan has 12 hexadecimal digits, and inspect_master shows it."


def _addresses(settings: Json, groups: t.Mapping[str, t.Sequence[str]], prefix: str) -> t.Iterator[str]:
    hosts = {host for key in ("survivors", "replacement") for host in groups.get(settings[key], ())}
    for host, address in settings["addresses"].items():
        if host not in hosts:
            yield f"{prefix}addresses names {host}, which is neither a survivor nor a replacement of this inventory."
        if not _is_address(str(address)):
            yield f"{prefix}addresses gives {host} {address!r}, which is not an IP address."


def _is_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def request(settings: Json, table: t.Sequence[Json]) -> Request:
    """The operator's request, from checked settings.

    The operator's policies need no approval and come first. A loss by the collection's own table needs an approval by name, unless the table forbids that.
    Raises HaError when a policy can't be applied.
    """
    policies = (*settings["claim_policies"], *({"approval": True, **item} for item in table))
    policy.check(policies)
    policy.check_names(settings["discard"])
    return Request(
        lost=settings["lost"],
        fenced=settings["fenced"],
        provider=settings["provider"],
        minimum_down_seconds=settings["minimum_down"],
        maximum_skew_seconds=settings["maximum_skew"],
        storage_path=settings["storage_path"],
        join_method=settings.get("join_method", "native"),
        join_skip_phases=tuple(settings.get("join_skip_phases", ())),
        node_name=str((settings.get("k3s_config") or {}).get("node-name") or "").lower(),
        policies=policies,
        discard=tuple(settings["discard"]),
        give_up_objects=tuple(settings["give_up_objects"]),
        accept_unproven=tuple(settings["accept_unproven"]),
        drives_at_once=settings["drives_at_once"],
        leaving=bool(settings.get("leaving")),
    )
