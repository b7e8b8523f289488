#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: host_files
short_description: Write several files and links on a host, secrets among them
description:
  - Writes each file whole and with its final mode, and creates missing folders. Neither logs nor returns a content.
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.no_diff
options:
  files:
    description: The files to write.
    type: list
    elements: dict
    required: true
    suboptions:
      path: {description: Path of the file., type: path, required: true}
      content: {description: Its content., type: str, required: true}
      mode: {description: Its mode., type: str, default: "0600"}
      keep: {description: Whether an existing file stays as it is., type: bool, default: false}
  links: {description: The C(path) and C(target) of each symbolic link. What exists at the path is kept., type: list, elements: dict, default: []}
  folder_mode: {description: The mode of folders that are missing., type: str, default: "0755"}
"""

EXAMPLES = r"""
---
- name: Write a file for root alone
  cloudpods.ha.host_files:
    files:
      - {path: /etc/example/token, content: "{{ vault_token }}"}
"""

RETURN = r"""
written: {description: The paths of the files and links that were written., type: list, elements: str, returned: success, sample: [/etc/example/token]}
"""

import os
import stat
import typing as t

from ansible.module_utils.basic import AnsibleModule

_FILE = {
    "path": {"type": "path", "required": True},
    "content": {"type": "str", "required": True, "no_log": True},
    "mode": {"type": "str", "default": "0600"},
    "keep": {"type": "bool", "default": False},
}


def differs(item: t.Mapping[str, t.Any]) -> bool:
    """Whether a file must be written, since its content or mode differs."""
    path, content = item["path"], item["content"].encode()
    if item["keep"] and os.path.lexists(path):
        return False
    if os.path.islink(path) or not os.path.isfile(path) or stat.S_IMODE(os.stat(path).st_mode) != int(item["mode"], 8):
        return True
    with open(path, "rb") as stream:
        return bool(stream.read() != content)


def write(item: t.Mapping[str, t.Any]) -> None:
    """Write a file beside its path, and move it there."""
    partial = f"{item['path']}.{os.getpid()}.partial"
    try:
        with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, 0o600), "wb") as stream:
            stream.write(item["content"].encode())
        os.chmod(partial, int(item["mode"], 8))
        os.replace(partial, item["path"])
    except BaseException:
        if os.path.lexists(partial):
            os.unlink(partial)
        raise


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "files": {"type": "list", "elements": "dict", "required": True, "options": _FILE},
            "links": {"type": "list", "elements": "dict", "default": []},
            "folder_mode": {"type": "str", "default": "0755"},
        },
        supports_check_mode=True,
    )
    files = [item for item in module.params["files"] if differs(item)]
    links = [item for item in module.params["links"] if not os.path.lexists(item["path"])]
    try:
        for item in [] if module.check_mode else [*files, *links]:
            os.makedirs(os.path.dirname(item["path"]), mode=int(module.params["folder_mode"], 8), exist_ok=True)
            if "target" in item:
                os.symlink(item["target"], item["path"])
            else:
                write(item)
    except OSError as exc:
        module.fail_json(msg=f"{exc.filename2 or exc.filename} can't be written: {exc.strerror}")
    module.exit_json(changed=bool(files or links), written=[item["path"] for item in [*files, *links]])


if __name__ == "__main__":
    main()
