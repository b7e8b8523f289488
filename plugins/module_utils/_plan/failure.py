"""Extracts a useful failure reason from a task result."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import causes

# Generic messages of ansible-core 2.16 to 2.21; the reason is elsewhere in the result.
_SAYS_NOTHING = (
    "",
    "all items completed",
    "one or more items failed",
    "unknown error",
    "non-zero return code",
    "the command exited with a non-zero return code",
    "(traceback unavailable)",
)
# A crashed module; ansible-core up to 2.18 adds more such words.
_CRASHED = "module failure"
_LONGEST = 600
# The error of kubernetes.core for an answer that is not an object, such as an HTML page.
_NO_OBJECT = re.compile(r"'\w+' object (has no attribute|is not|does not support) ")


def reason(result: Json) -> str:
    """Return the reason as one line of printable text, at most 600 characters long."""
    text = next((found for found in _candidates(result) if not _says_nothing(found.lower().rstrip("."))), "")
    if _NO_OBJECT.match(text):
        text = f"the answer was no object, as when something else answers in place of the API server ({text})"
    if text:
        return text[:_LONGEST]
    if result.get("censored") or result.get("_ansible_no_log"):
        return "its output is hidden, since it may hold a secret; run again with -vvv to see the host and the module"
    if "attempts" in result:
        return f"it failed {result['attempts']} times and gave no reason"
    return "it failed and gave no reason"


def summary(result: Json) -> str:
    """The first line of the message of a failed task, or its reason, at most 300 characters long."""
    text = str(result.get("msg") or "").strip().splitlines()
    return (old_python(result) or (text[0] if text else reason(result)))[:300]


def refusals(result: Json) -> t.List[Json]:
    """The refusals for which a task, or items of its loop, failed."""
    failed = [item for item in result.get("results") or [] if isinstance(item, t.Mapping)]
    return [dict(refusal) for item in (result, *failed) for refusal in item.get("refusals") or []]


def unreachable(answers: t.Sequence[Json], phase: str) -> str:
    """Name the hosts that cut a phase short. `answers` are the results of a ping of each host."""
    away = [item for item in answers if item.get("unreachable") or item.get("failed")]
    reasons = "; ".join(f"{item.get(str(item.get('ansible_loop_var')), 'a host')} can't be reached: {reason(item).rstrip('.')}" for item in away)
    text = "The phase {0} was cut short: {1}. Run again when {2} can be reached."
    if not away:
        return f"The phase {phase} was cut short: a host could not be reached for a moment. All hosts answer now. Run again."
    return text.format(phase, reasons, "it" if len(away) == 1 else "they")


def old_python(result: Json) -> str:
    """The reason, if a module could not run since its host's Python is too old; else empty."""
    return causes.old_python(str(result.get("module_stderr") or "") + str(result.get("module_stdout") or ""))


def _says_nothing(text: str) -> bool:
    return text in _SAYS_NOTHING or text.startswith(_CRASHED)


def _candidates(result: Json) -> t.Iterator[str]:
    yield old_python(result)
    for item in result.get("results") or []:
        # With ansible-core 2.21 a callback gets items without `failed`; failed ones have an exception.
        if isinstance(item, t.Mapping) and (item.get("failed", "exception" in item) or item.get("unreachable")):
            yield from _candidates(dict(item))
    yield _printable(result.get("msg"))
    program = _printable(result.get("stderr")) or _printable(result.get("stdout"))
    if program:
        yield f"exit code {result['rc']}: {program}" if "rc" in result else program
    # A crashed module: the last line of its traceback.
    yield _printable(str(result.get("exception") or result.get("module_stderr") or "").strip().rpartition("\n")[2])


def _printable(value: t.Any) -> str:
    text = " ".join(str(value or "").split())
    return "".join(char for char in text if char.isprintable())
