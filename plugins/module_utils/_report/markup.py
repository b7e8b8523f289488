"""HTML elements as text. Escapes everything but elements. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import html
import typing as t


class Markup(str):
    """Text that is HTML already."""


def escape(text: t.Any) -> Markup:
    """Escape text, and show control characters as U+FFFD: names and messages of a cluster are data."""
    if isinstance(text, Markup):
        return text
    plain = "".join(char if char.isprintable() else "\N{REPLACEMENT CHARACTER}" for char in str(text))
    return Markup(html.escape(plain))


def element(tag: str, *content: t.Any, **attributes: t.Any) -> Markup:
    """One element. `cls` is its class; other attributes keep their names, with '-' for '_'."""
    names = {"cls": "class"}
    given = "".join(f' {names.get(name, name.replace("_", "-"))}="{escape(value)}"' for name, value in attributes.items() if value not in ("", None))
    return Markup(f"<{tag}{given}>{join(content)}</{tag}>")


def join(parts: t.Iterable[t.Any], between: str = "") -> Markup:
    """Several parts, one after the other."""
    return Markup(escape(between).join(escape(part) for part in parts))
