# SPDX-License-Identifier: GPL-3.0-or-later
---
__volume_move_open: "{{ ha_plan.moves | rejectattr('copied') | list }}"
