"""Writes the journal from the run's own process: a module would spend a second on importing Kubernetes' client, twice in each phase."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.journal import write
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase


class Journal(Phase):
    """As the module journal."""

    OPTIONS: t.ClassVar[Json] = {"lost": {"type": "str", "required": True}, "state": {"type": "dict", "required": True}}

    def carry_out(self) -> Json:
        changed, journal = write(self.connect(), self.options["lost"], self.options["state"])
        return {"changed": changed, "journal": journal}
