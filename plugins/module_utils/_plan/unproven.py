"""Reads which losses of a MinIO the operator approved: objects by name, and what is not proven readable. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Request

_NAME = re.compile(r"[a-z0-9.-]+/[a-z0-9.-]+")


def check_groups(names: t.Sequence[str]) -> None:
    """Raise HaError unless each name is an exact NAMESPACE/NAME of a MinIO."""
    for name in names:
        if not isinstance(name, str) or not _NAME.fullmatch(name):
            raise HaError(f"replace_master_accept_unproven is a list of exact names NAMESPACE/STATEFULSET; {name!r} is not one")


def check_objects(names: t.Sequence[str]) -> None:
    """Raise HaError unless each name is that of one object, NAMESPACE/NAME/BUCKET/KEY."""
    for name in names:
        parts = name.split("/", 3) if isinstance(name, str) else []
        if len(parts) != 4 or not all(parts) or not _NAME.fullmatch("/".join(parts[:2])):
            raise HaError(f"replace_master_give_up_objects is a list of exact names NAMESPACE/STATEFULSET/BUCKET/KEY; {name!r} is not one")


def approved_for(group: str, request: Request) -> Json:
    """The approved losses of a MinIO: {given_up, accept_unproven}."""
    return {"given_up": [name for name in request.give_up_objects if name.startswith(group + "/")], "accept_unproven": group in request.accept_unproven}


def with_losses(found: t.Sequence[ClaimPlan], minio: t.Sequence[Json]) -> t.List[ClaimPlan]:
    """The claims; those of a MinIO name its approved losses."""
    losses = {"{namespace}/{name}".format(**item): _approved(item["proof"]) for item in minio if item.get("proof")}
    return [dataclasses.replace(item, loses=losses.get(item.group, "")) if item.policy == "heal" else item for item in found]


def _approved(proof: Json) -> str:
    """The approved losses of a MinIO in words; empty without any."""
    given = [f"the objects that were given up: {', '.join(proof['given_up'])}"] if proof["given_up"] else []
    if proof["error"] and proof["permitted"]["ok"]:
        given.append("of the other objects any that the remaining drives can't provide: accepted without proof")
    return "; ".join(given)


def proofs(found: t.Sequence[ClaimPlan], minio: t.Sequence[Json]) -> t.Iterator[str]:
    """One sentence for each MinIO that heals: how its objects were checked, and the result."""
    for group in dict.fromkeys(item.group for item in found if item.policy == "heal"):
        asked = next((item for item in minio if "{namespace}/{name}".format(**item) == group), None)
        proof = asked.get("proof") if asked else None
        state = proof["permitted"]["reason"] if proof else "its objects are checked before its first drive is replaced"
        yield f"{group}: {state}"
