"""The lock of a cluster that takes no writes: a file on each host that names the run holding it."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import contextlib
import json
import os
import typing as t
import uuid

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json


def holder(folder: str) -> Json:
    """The lock's holder as {holder, process}; empty if it is free. An unreadable file has an unknown holder."""
    try:
        with open(_path(folder), encoding="utf-8") as stream:
            found = json.load(stream)
        return {"holder": str(found["holder"]), "process": str(found["process"])}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, TypeError, KeyError):
        return {"holder": "an unknown run", "process": ""}


def take(folder: str, mine: Json, *, instead_of: t.Optional[Json] = None) -> t.Tuple[bool, Json]:
    """Take the lock. Returns whether it was taken now, and its holder. `instead_of` is a dead holder, whose lock is removed. Raises HaError."""
    with _writing(folder):
        os.makedirs(folder, mode=0o700, exist_ok=True)
        os.chmod(folder, 0o700)
        if instead_of:
            _remove(folder, instead_of)
        own = _path(folder) + "." + uuid.uuid4().hex
        try:
            with os.fdopen(os.open(own, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w") as stream:
                json.dump(mine, stream)
            # Atomic, and never replaces another lock.
            os.link(own, _path(folder))
            return True, mine
        except FileExistsError:
            return False, holder(folder)
        finally:
            with contextlib.suppress(FileNotFoundError):
                os.unlink(own)


def release(folder: str, mine: Json) -> bool:
    """Release the lock if it is this run's. Raises HaError."""
    with _writing(folder):
        return holder(folder) == mine and _remove(folder, mine)


def require(folder: str, mine: str) -> None:
    """Raise Unsafe unless the run `mine` holds the lock."""
    found = holder(folder)
    if found.get("holder") != mine:
        raise held(found.get("holder") or "no run")


def held(name: str) -> Unsafe:
    """The refusal to act beside the run with this name."""
    return Unsafe(
        "LOCK_HELD",
        f"{name} holds the lock for the restoration of the quorum.",
        "Wait until that run ends, then run again. If it is certainly dead, set restore_quorum_take_over_lock=true.",
    )


def _remove(folder: str, known: Json) -> bool:
    """Remove the lock of this holder and no other's: move it away first, then check its content."""
    aside = _path(folder) + "." + uuid.uuid4().hex
    try:
        os.rename(_path(folder), aside)
    except FileNotFoundError:
        return False
    try:
        with open(aside, encoding="utf-8") as stream:
            text = stream.read()
        try:
            found = json.loads(text)
        except ValueError:
            found = {"holder": "an unknown run", "process": ""}
        if found != known:
            with contextlib.suppress(FileExistsError):
                os.link(aside, _path(folder))
            return False
        return True
    finally:
        os.unlink(aside)


def _path(folder: str) -> str:
    return folder + "/lock"


@contextlib.contextmanager
def _writing(folder: str) -> t.Iterator[None]:
    try:
        yield
    except OSError as exc:
        raise HaError(f"the lock in {folder} can't be written: {exc.strerror or exc}") from exc
