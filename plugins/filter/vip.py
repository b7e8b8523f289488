# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VIP and keepalived. Each filter makes one function callable from the roles."""

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.module_utils._vip.election import by_host, carriers, holder, not_alone, unanswered


def vip_holder(results: t.Sequence[Json], address: str, promote: str = "", outranks: int = 0) -> Json:
    try:
        chosen = holder(by_host(results), address=address, promote=promote, outranks=int(outranks))
    except Unsafe as exc:
        return {"name": "", "edit": False, "priority": 0, "ok": False, "reason": str(exc)}
    return {**to_json(chosen), "ok": True, "reason": ""}


def vip_verdict(results: t.Sequence[Json], address: str, holder: str, answers: t.Optional[t.Sequence[Json]] = None) -> Json:
    reports = by_host(results)
    reason = not_alone(reports, address=address, wanted=holder)
    if not reason and answers is not None:
        asked = {result[result["ansible_loop_var"]]: result for result in answers if not result.get("skipped")}
        reason = unanswered(asked, address=address)
    found = carriers(reports)
    summary = f"The VIP {address} is carried by {', '.join(found) or 'no host'}."
    return {"ok": not reason, "reason": reason, "holders": found, "summary": summary}


class FilterModule:
    """The VIP and keepalived."""

    def filters(self) -> t.Dict[str, t.Callable[..., t.Any]]:
        return {"vip_holder": vip_holder, "vip_verdict": vip_verdict}
