# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planning, permission, proof and report. Each filter makes one function callable from the roles."""

from __future__ import annotations

import typing as t

from ansible.errors import AnsibleFilterError
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._former import facts as former
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Phase
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import leaving, phases
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.composition import compose, host_reports
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.connection import connection
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.executor import api_source
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.failure import reason, refusals, unreachable
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.healers import answers as answers_of_minio
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.healers import healers as healers_of
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.machines import leaver
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.settings import request as request_of
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json


def replacement_plan(api: Json, reports: t.Sequence[Json], settings: Json, table: t.Sequence[Json], minio: t.Optional[Json] = None) -> Json:
    try:
        request = request_of(settings, table)
        cluster = compose(api=api, hosts=reports, wanted=request.lost, leaving=request.leaving)
        lives = leaver(cluster) is not None
        answers = answers_of_minio(minio or {}, leaving.minios(cluster, request) if lives else healers_of(cluster, request))
        made = leaving.planned(cluster, request, answers)
        heal = [] if lives else former.healers(healers_of(cluster, request, answers))
    except HaError as exc:
        raise AnsibleFilterError(str(exc)) from None
    return {"cluster": to_json(cluster), "plan": former.plan(to_json(made)), "connection": connection(cluster), "healers": heal}


def phases_to_run(plan: Json, run_tags: t.Sequence[str], skip_tags: t.Sequence[str], check_mode: bool = False) -> Json:
    held = [from_json(Phase, item) for item in plan["phases"]]
    choice = phases.choose(plan["state"], held, plan["refused_text"], run_tags=run_tags, skip_tags=skip_tags, check_mode=check_mode)
    return t.cast(Json, to_json(choice))


def permit(plan: Json, phase: str, backup: Json) -> Json:
    reason = phases.permit(plan or {}, phase, backup or {})
    return {"ok": not reason, "reason": reason}


def failure(result: Json, task: str) -> str:
    text = reason(result)
    # A refusal says by itself what it is about.
    return text if text.startswith("[") else f"{task}: {text}"


def cut_short(answers: t.Sequence[Json], phase: str) -> str:
    return unreachable(answers, phase)


class FilterModule:
    """Planning, permission, proof and report."""

    def filters(self) -> t.Dict[str, t.Callable[..., t.Any]]:
        return {
            "api_source": api_source,
            "host_reports": host_reports,
            "replacement_plan": replacement_plan,
            "phases_to_run": phases_to_run,
            "permit": permit,
            "failure": failure,
            "refusals": refusals,
            "cut_short": cut_short,
        }
