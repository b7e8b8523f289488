"""Finds and revokes the Secrets that kubeadm made for a join."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import ObjectChanged
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure import credentials as rules
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json


def of_join(api: KubeApi, *, description: str, revokes: bool, before: t.Sequence[Json], made: t.Sequence[Json] = (), secrets: t.Sequence[Json] = ()) -> Json:
    """The result of the module join_credentials, which documents the arguments. Raises HaError."""
    found = _listed(api)
    own = rules.made_for(found, description, before=before, made=made)
    if revokes:
        found = [item for item in found if item not in own]
        own = _revoke(api, [*own, *(rules.Credential(name=item["name"], uid=item["uid"], version="") for item in secrets)])
    return {"changed": revokes and bool(own), "all": _public(found), "made": _public(own)}


def _listed(api: KubeApi) -> t.List[rules.Credential]:
    """Every bootstrap token, and the uploaded certificates. Raises HaError."""
    found = api.items(rules.SECRETS, fieldSelector=f"type={rules.TOKEN_TYPE}")
    certificates = api.get(f"{rules.SECRETS}/{rules.CERTIFICATES}")
    return [rules.parse(item) for item in (*found, *([certificates] if certificates else []))]


def _revoke(api: KubeApi, credentials: t.Iterable[rules.Credential]) -> t.List[rules.Credential]:
    """Delete Secrets by UID and version, and return those that were still there."""
    gone = []
    for item in credentials:
        try:
            if api.delete(f"{rules.SECRETS}/{item.name}", uid=item.uid, version=item.version):
                gone.append(item)
        except ObjectChanged:
            # Another join owns it by now.
            continue
    return gone


def _public(credentials: t.Iterable[rules.Credential]) -> t.List[Json]:
    return [{"name": item.name, "uid": item.uid, "version": item.version} for item in credentials]
