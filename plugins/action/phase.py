# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries out a phase of a replacement on the controller, or a part of one, and asks the task's host by modules."""

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._guard import end_with_run
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.backup import Backup, Insurance
from ansible_collections.cloudpods.ha.plugins.plugin_utils.discovery import Etcdctl, ReadCluster, ReadMinios
from ansible_collections.cloudpods.ha.plugins.plugin_utils.etcd_cleanup import EtcdCleanup
from ansible_collections.cloudpods.ha.plugins.plugin_utils.host import HostAction
from ansible_collections.cloudpods.ha.plugins.plugin_utils.join import Admission, ByHand, Credentials, Keepalived, Parity, Reset
from ansible_collections.cloudpods.ha.plugins.plugin_utils.join_program import Fetch, K3s, Kubeadm
from ansible_collections.cloudpods.ha.plugins.plugin_utils.join_wait import JoinWait
from ansible_collections.cloudpods.ha.plugins.plugin_utils.journal import Journal
from ansible_collections.cloudpods.ha.plugins.plugin_utils.node_removal import NodeRemoval
from ansible_collections.cloudpods.ha.plugins.plugin_utils.ocboot import OcbootConfiguration
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase
from ansible_collections.cloudpods.ha.plugins.plugin_utils.report import DrillReport, Report
from ansible_collections.cloudpods.ha.plugins.plugin_utils.restore_quorum import RestorationAct
from ansible_collections.cloudpods.ha.plugins.plugin_utils.retire import Membership, Retire
from ansible_collections.cloudpods.ha.plugins.plugin_utils.stateful_recovery import StatefulRecovery, Uncordon
from ansible_collections.cloudpods.ha.plugins.plugin_utils.verify import Verify
from ansible_collections.cloudpods.ha.plugins.plugin_utils.vip import Answer, Carrier, Promote
from ansible_collections.cloudpods.ha.plugins.plugin_utils.volume_access import Grant, MakeKey, Reach, Room, Withdraw
from ansible_collections.cloudpods.ha.plugins.plugin_utils.volume_move import VolumeMove

PHASES: t.Dict[str, t.Type[Phase]] = {
    "etcdctl": Etcdctl,
    "cluster": ReadCluster,
    "minios": ReadMinios,
    "backup": Backup,
    "insurance": Insurance,
    "etcd_cleanup": EtcdCleanup,
    "node_removal": NodeRemoval,
    "membership": Membership,
    "retire": Retire,
    "promote": Promote,
    "carrier": Carrier,
    "answer": Answer,
    "admission": Admission,
    "join_wait": JoinWait,
    "reset": Reset,
    "by_hand": ByHand,
    "kubeadm": Kubeadm,
    "fetch": Fetch,
    "k3s": K3s,
    "ocboot_configuration": OcbootConfiguration,
    "parity": Parity,
    "keepalived": Keepalived,
    "stateful_recovery": StatefulRecovery,
    "uncordon": Uncordon,
    "verify": Verify,
    "report": Report,
    "drill_report": DrillReport,
    "volume_move": VolumeMove,
    "volume_room": Room,
    "volume_key": MakeKey,
    "volume_grant": Grant,
    "volume_reach": Reach,
    "volume_withdraw": Withdraw,
    "restoration_act": RestorationAct,
    "journal": Journal,
    "credentials": Credentials,
}


class ActionModule(HostAction):
    """A phase that fails returns its reason, and whether it had changed anything."""

    _supports_check_mode = True
    TRANSFERS_FILES = False

    def run(self, tmp: t.Any = None, task_vars: t.Any = None) -> Json:
        super().run(tmp, task_vars)
        self.task_vars = task_vars
        chosen = PHASES.get(str(self._task.args.get("name")), Phase)
        spec: Json = {name: {"type": "dict", "default": {}} for name in ("plan", "connection", "backup")}
        spec["name"] = {"type": "str", "choices": list(PHASES), "required": True}
        spec["options"] = {"type": "dict", "options": chosen.OPTIONS, "apply_defaults": True}
        _validation, given = self.validate_argument_spec(spec)  # type: ignore[no-untyped-call]
        end_with_run()
        phase = chosen(given, self, dry=self._task.check_mode)
        try:
            return phase.run()
        except HaError as exc:
            return {"failed": True, "changed": phase.changed, **exc.result()}
