"""Writes and shows the reports of a replacement and of a drill."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._models.drill import Drill
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Plan
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._private import as_json, keep, write
from ansible_collections.cloudpods.ha.plugins.module_utils._report import drill, report
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase, now


class Written(Phase):
    """A report as JSON, text and page, all readable by their owner alone."""

    def write(self, made: Json, name: str, *more: str) -> None:
        """Write the files into the folder of this replacement, and `more`."""
        text = "\n".join(made["text"]) + "\n"
        files = {name + ".json": as_json(made["json"]), name + ".txt": text.encode("utf-8", "replace"), name + ".html": made["html"].encode("utf-8", "replace")}
        write([self.connection["directory"], *more], files, check_mode=self.dry)

    def show_report(self, made: Json, name: str) -> None:
        """Show the text, and where the files are."""
        where = f"Report: {self.connection['directory']}/{name}.html (also {name}.json and {name}.txt)"
        for line in ["", *made["text"], "", where, ""]:
            self.show(line)


class Report(Written):
    """The report of a run, with a copy that no later run replaces."""

    OPTIONS: t.ClassVar[Json] = {
        "journal": {"type": "dict", "required": True},
        "results": {"type": "dict", "required": True},
        "failure": {"type": "str", "required": True},
        "refusals": {"type": "list", "elements": "dict", "required": True},
        "show": {"type": "bool", "required": True},
    }

    def carry_out(self) -> Json:
        given, written = self.options, now()
        refusals = [from_json(Refusal, item) for item in given["refusals"]]
        made = report.report(from_json(Plan, self.plan), given["journal"], given["results"], failure=given["failure"], refusals=refusals, written=written)
        copies = self.connection["directory"] + "/reports"
        if not self.dry:
            # The first release made no copies.
            keep(self.connection["directory"], ["report.json", "report.txt", "report.html"], copies)
        self.write(made, "report", copies + "/" + written.replace(":", ""))
        if given["show"]:
            self.show_report(made, "report")
        return {"changed": False, "result": made}


class DrillReport(Written):
    """The report of a drill. The task fails if a master could not be replaced, for callers that check only the exit status."""

    OPTIONS: t.ClassVar[Json] = {
        "drill": {"type": "dict", "required": True},
        "rehearsed": {"type": "str", "required": True},
        "obstacle": {"type": "str", "required": True},
    }

    def carry_out(self) -> Json:
        given = self.options
        made = drill.report(from_json(Drill, given["drill"]), rehearsed=given["rehearsed"], obstacle=given["obstacle"], written=now())
        self.write(made, "drill")
        self.show_report(made, "drill")
        if not made["ready"]:
            raise HaError(f"{made['summary']} See {self.connection['directory']}/drill.html.")
        return {"changed": False}
