"""Reads and writes records that outlive their run, each with its format number and release. Pure.

One step for each format upgrades an older record, so the rest of the code knows only the current shape. To change a shape, raise its number in FORMATS and
add the step from the former one. Never change a released step.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

# The version in galaxy.yml.
RELEASE = "0.2.0"
JOURNAL, PLAN, BACKUP, REPORT, RESTORATION = "journal", "plan", "backup", "report", "restoration"
# The number rises when a release that knows the former format would misread the new one; a further key alone does not raise it.
FORMATS: t.Mapping[str, int] = {JOURNAL: 2, PLAN: 2, BACKUP: 1, REPORT: 1, RESTORATION: 1}

_RELEASE = re.compile(r"\d[\w.+-]{0,39}")


def _journal_2(journal: Json) -> Json:
    """Format 1 had the inventory name alone as `joining`, and did not name the lost node of the backup.

    Early journals of format 2 have no number either, so a part that has today's shape stays as it is.

    """
    changed: t.Dict[str, t.Any] = {}
    joining, backup, lost = journal.get("joining"), journal.get("backup"), journal.get("lost")
    if isinstance(joining, str):
        changed["joining"] = {"host": joining}
    if backup and isinstance(backup, dict) and isinstance(lost, dict) and "lost" not in backup:
        changed["backup"] = {**backup, "lost": {key: lost.get(key) for key in ("name", "uid")}}
    return {**journal, **changed}


# Of each record, the steps from format 1 to 2, from 2 to 3, and so on.
_STEPS: t.Mapping[str, t.Tuple[t.Callable[[Json], Json], ...]] = {JOURNAL: (_journal_2,)}


def marked(kind: str, record: Json) -> Json:
    """The record as it is stored: with its format and this release."""
    return {**record, "format": FORMATS[kind], "release": RELEASE}


def newer(kind: str, number: t.Any, release: t.Any = None) -> str:
    """The release to read a record with, if it has a newer format than this one knows; else empty."""
    if isinstance(number, bool) or not isinstance(number, int) or number <= FORMATS[kind]:
        return ""
    known = isinstance(release, str) and _RELEASE.fullmatch(release)
    return f"release {release}" if known else f"a newer release than {RELEASE}"


def opened(kind: str, record: Json) -> Json:
    """The record in today's shape, without format and release. Raises ValueError for a number that no release wrote."""
    number = record.get("format", 1)
    if isinstance(number, bool) or not isinstance(number, int) or not 0 < number <= FORMATS[kind]:
        raise ValueError(number)
    for step in _STEPS.get(kind, ())[number - 1 :]:
        record = step(record)
    return {key: value for key, value in record.items() if key not in ("format", "release")}
