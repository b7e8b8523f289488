---
release_summary: >-
  Replaces a dead master of a highly available Cloudpods cluster, on kubeadm or on K3s. Programs written for 0.1.0 work with this release, and it reads
  everything that 0.1.0 stored.
major_changes:
  - inspect_master playbook - shows what was lost, the plan and every reason to refuse it, and rehearses the join. It changes nothing.
  - replace_master playbook - replaces the master and its local volumes, verifies the result and writes a report. The next run continues an interrupted one.
  - retire_node playbook - makes a replaced machine harmless after it is powered on again.
  - replace_master playbook - replaces a master that still lives, given as ``replace_master_leaving``. The new one joins first, and its volumes keep their data.
  - restore_quorum playbook - brings etcd's quorum back from one surviving master. replace_master then replaces the dead ones in turn.
  - inspect_master playbook - without a lost node it thinks through the loss of each master, and fails if something stands in the way of a replacement.
  - backup_masters playbook - brings a verified snapshot of etcd from a master to the controller, with what a restore needs.
minor_changes:
  - control_plane_info module - without ``lost`` it returns the losses of each control-plane node.
  - etcd_member module - ``living`` removes a healthy member, and ``state=follower`` prepares one for its stop.
  - >-
    replace_master playbook - asks once before it acts. Without a terminal it acts unasked, as 0.1.0 does; ``replace_master_plan`` carries out one
    reviewed plan and no other.
  - >-
    replace_master playbook - a loss of data needs an approval by name in ``replace_master_discard``; ``replace_master_claim_policies`` decides about
    further claims.
  - replace_master playbook - refuses a misspelt or mistyped setting, ``--limit``, and a second run beside the first.
  - replace_master playbook - checks before the first change what would make the join fail later. ``docs/refusals.md`` lists all codes of refusals.
  - replace_master playbook - a new K3s server joins at the VIP from its next start on. Servers that joined at a single survivor are corrected.
  - The controller needs the Python package ``msgpack``, which ``pip install -r requirements.txt`` installs.
  - minio_health_info module - ``scan`` counts the parts of each object on the drives, on every release of MinIO, so ``scan_any_release`` has no effect.
  - minio_health, minio_health_info modules - take several MinIOs in ``deployments``. ``namespace`` and ``name`` still select a single one.
  - >-
    workload_claims, lost_volume_leftovers modules - succeed statefulset_claim, deployment_claim, lost_volumes_info and lost_volume_leftovers_info, which
    remain available.
bugfixes:
  - Modules and roles on the controller - with a kubeconfig that holds its keys inline, no copy of a key stays in the temporary folder.
  - >-
    replace_master playbook, minio_health_info module - the parts on the remaining drives alone prove an object readable. Reads through S3, as where
    ``exec`` is forbidden, missed objects that S3 does not list; such a proof is negative now.
  - replace_master playbook - a journal of 0.1.0 no longer blocks replacements of other masters, and the replacement that it describes can be finished.
  - replace_master playbook - a kubeadm join that was interrupted after its etcd had started can be repeated.
  - report role - keeps a copy of the former report before it writes a new one.
