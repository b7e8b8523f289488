"""Copies folders into one archive, proves that it holds what they hold, and puts them back from it."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import fnmatch
import hashlib
import os
import shutil
import tarfile
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

_PIECE = 1 << 20


def size(paths: t.Sequence[str], skipped: t.Sequence[str] = ()) -> int:
    """The size of the files under these paths in bytes."""
    return sum(os.lstat(path).st_size for path in _files(paths, skipped) if not os.path.islink(path))


def archive(paths: t.Sequence[str], target: str, *, skipped: t.Sequence[str] = ()) -> Json:
    """Write everything under these paths into the archive `target`, readable by its owner only, then read it back and compare it with the files.

    It is compressed, since etcd's log is mostly zeros. `skipped` are patterns of paths that are left out. Returns {path, sha256, size_bytes}. Raises HaError.
    """
    partial = target + ".partial"
    try:
        with os.fdopen(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as stream:
            with tarfile.open(fileobj=stream, mode="w:gz", compresslevel=1, format=tarfile.PAX_FORMAT) as made:
                for path in _everything(paths, skipped):
                    # Writes a hard-linked file twice, so that each name can be compared.
                    made.inodes = {}  # type: ignore[attr-defined,unused-ignore]
                    made.add(path, arcname=path.lstrip("/"), recursive=False)
            stream.flush()
            os.fsync(stream.fileno())
        with tarfile.open(partial) as made:
            held = {"/" + item.name: _digest(t.cast(t.BinaryIO, made.extractfile(item))) for item in made if item.isreg()}
        for path in _files(paths, skipped):
            if not os.path.islink(path):
                with open(path, "rb") as found:
                    if held.get(path) != _digest(found):
                        raise HaError(f"the copy of {path} differs from it: something still writes there")
        os.rename(partial, target)
        with open(target, "rb") as stream:
            return {"path": target, "sha256": _digest(stream), "size_bytes": os.stat(target).st_size}
    except (OSError, tarfile.TarError) as exc:
        raise HaError(f"{' and '.join(paths)} can't be copied: {getattr(exc, 'strerror', None) or exc}") from exc


def snapshot(database: str, target: str) -> None:
    """Make a snapshot of a database that no etcd has open, in etcd's form: the database, then its hash. Raises HaError."""
    try:
        found = hashlib.sha256()
        with open(database, "rb") as source, os.fdopen(os.open(target, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as made:
            for piece in iter(lambda: source.read(_PIECE), b""):
                found.update(piece)
                made.write(piece)
            made.write(found.digest())
    except OSError as exc:
        raise HaError(f"{database} can't be copied: {exc.strerror or exc}") from exc


def put_back(copy: Json, cleared: t.Sequence[str]) -> None:
    """Remove the `cleared` paths and extract the archive in their place. An archive that is not whole is never extracted. Raises HaError."""
    try:
        with open(copy["path"], "rb") as stream:
            if _digest(stream) != copy["sha256"]:
                raise HaError(f"the copy {copy['path']} is damaged; nothing was removed. The controller has another one.")
        for path in cleared:
            if os.path.isdir(path) and not os.path.islink(path):
                shutil.rmtree(path)
            elif os.path.lexists(path):
                os.unlink(path)
        with tarfile.open(copy["path"]) as held:
            # This host made the archive, which has links and owners that the newer default refuses.
            held.extraction_filter = getattr(tarfile, "fully_trusted_filter", None)  # type: ignore[attr-defined,unused-ignore]
            held.extractall("/", numeric_owner=True)  # noqa: S202
    except (OSError, tarfile.TarError) as exc:
        raise HaError(f"{copy['path']} can't be put back: {getattr(exc, 'strerror', None) or exc}") from exc


def _everything(paths: t.Sequence[str], skipped: t.Sequence[str]) -> t.Iterator[str]:
    """Yield each folder, link and file; no sockets."""
    for top in paths:
        if os.path.lexists(top):
            yield top
        for folder, folders, names in os.walk(top):
            folders[:] = sorted(name for name in folders if not _is_skipped(os.path.join(folder, name), skipped))
            for name in [*folders, *sorted(names)]:
                path = os.path.join(folder, name)
                if (os.path.isdir(path) or os.path.isfile(path) or os.path.islink(path)) and not _is_skipped(path, skipped):
                    yield path


def _files(paths: t.Sequence[str], skipped: t.Sequence[str]) -> t.Iterator[str]:
    return (path for path in _everything(paths, skipped) if os.path.isfile(path))


def _is_skipped(path: str, skipped: t.Sequence[str]) -> bool:
    return any(fnmatch.fnmatch(path, pattern) for pattern in skipped)


def _digest(stream: t.BinaryIO) -> str:
    found = hashlib.sha256()
    for piece in iter(lambda: stream.read(_PIECE), b""):
        found.update(piece)
    return found.hexdigest()
