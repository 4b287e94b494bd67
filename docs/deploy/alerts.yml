# Rules for Prometheus, which scrapes /metrics of each node's gateway as job "lockstep". Where it watches several clusters or
# partitions, give their targets the labels "cluster" and "partition": each rule judges each of them by itself.
groups:
  - name: lockstep
    rules:
      - alert: LockstepNodeDown
        expr: up{job="lockstep"} == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} gives no metrics"
          description: "Start the node."
      # Service discovery drops the target of a deleted pod, and then no rule above or below has a series to judge.
      - alert: LockstepTargetsMissing
        expr: >
          absent(up{job="lockstep"})
          or count by (cluster, partition) (max_over_time(up{job="lockstep"}[1d]))
          unless count by (cluster, partition) (up{job="lockstep"})
        for: 1m
        annotations:
          summary: "Prometheus has no node of this cluster to scrape"
          description: "All targets of a cluster have left Prometheus, as when its only pod is deleted. Start it, or fix the service discovery."
      - alert: LockstepNoLeader
        expr: >
          sum by (cluster, partition) (lockstep_gateway_is_leader) == 0
          or sum by (cluster, partition) (up{job="lockstep"}) == 0
        for: 30s
        annotations:
          summary: "no node leads: writes are refused"
          description: "Start a majority. If their disks are lost, recover. See docs/operating/restore.md#recover-without-a-majority"
      - alert: LockstepOneFailureLeft
        expr: >
          max by (cluster, partition) (lockstep_cluster_connected_voters) < max by (cluster, partition) (lockstep_cluster_voters)
          and max by (cluster, partition) (lockstep_cluster_connected_voters) <=
          floor(max by (cluster, partition) (lockstep_cluster_voters) / 2) + 1
        for: 1m
        annotations:
          summary: "{{ $value }} voters are connected: the loss of one more stops the cluster"
          description: "Start or replace the missing members: one more failure stops the cluster. See docs/operating/replace-a-node.md"
      - alert: LockstepCutOff
        expr: lockstep_cluster_knows_leader == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} knows no leader: it is cut off, or no node leads"
          description: "Check the network between members."
      - alert: LockstepHalted
        expr: lockstep_gateway_is_halted == 1
        for: 10s
        annotations:
          summary: "{{ $labels.instance }} applies nothing: /readyz says why"
          description: "A handler may have thrown. See docs/operating/troubleshooting.md#a-handler-that-throws"
      - alert: LockstepQuarantined
        expr: lockstep_gateway_is_quarantined == 1
        annotations:
          summary: "{{ $labels.instance }} differs from the other members and serves no clients"
          description: "The node has diverged. See docs/operating/troubleshooting.md#diverged-nodes"
      - alert: LockstepTaskFails
        expr: lockstep_task_failing == 1
        for: 5m
        annotations:
          summary: "the task {{ $labels.task }} fails on {{ $labels.instance }}: lockstep status says why"
          description: "`lockstep status` names the cause. See docs/operating/monitoring.md#background-tasks"
      - alert: LockstepOutOfSpace
        expr: lockstep_gateway_is_short_of_space == 1
        annotations:
          summary: "the disk of {{ $labels.instance }} has no room for commands"
          description: "Free space. Compare `lockstep_log_bytes`, `lockstep_archive_bytes`, `lockstep_snapshots_bytes` and `lockstep_history_bytes`."
      - alert: LockstepKeyringProblem
        expr: lockstep_keyring_has_problem == 1
        annotations:
          summary: "{{ $labels.instance }} cannot repair its keyring: lockstep status says why"
          description: "`lockstep status` names the cause, and `lockstep_keyring_lost_keys` the extent. See docs/building/personal-data.md#repair"
      - alert: LockstepKeyringRepaired
        expr: increase(lockstep_keyring_repairs_total[1h]) > 0
        annotations:
          summary: "{{ $labels.instance }} had to repair its keyring: check its disk"
          description: "`lockstep status` names the cause, and `lockstep_keyring_lost_keys` the extent. See docs/building/personal-data.md#repair"
      - alert: LockstepDiskFills
        expr: >
          lockstep_disk_free_bytes < 2 * lockstep_disk_reserve_bytes
          or predict_linear(lockstep_disk_free_bytes[6h], 86400) < lockstep_disk_reserve_bytes
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} will refuse commands when its disk has no more than the reserve left"
          description: "Free space. Compare `lockstep_log_bytes`, `lockstep_archive_bytes`, `lockstep_snapshots_bytes` and `lockstep_history_bytes`."
      - alert: LockstepLimitNear
        expr: lockstep_bound_used_ratio > 0.8
        for: 5m
        annotations:
          summary: "{{ $labels.service }}: {{ $value | humanizePercentage }} of the limit on {{ $labels.bound }} is used"
          description: "Find the limit above 80% in `lockstep_bound_used_ratio`."
      - alert: LockstepLogReplicaLost
        expr: >
          min by (cluster, partition) (lockstep_jetstream_replicas) < max by (cluster, partition) (lockstep_jetstream_replicas_wanted)
        for: 1m
        annotations:
          summary: "{{ $value }} NATS servers have the whole log: a node's log names the others"
          description: "Start or replace the NATS server named in the logs. See docs/operating/jetstream.md#watch-the-servers"
      - alert: LockstepFallsBehind
        expr: >
          max by (cluster, partition) (lockstep_gateway_commit_position)
          - on (cluster, partition) group_right lockstep_gateway_applied_position > 100000
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} commands behind"
          description: "Find the slow stage with `lockstep status --stages --seconds 10`."
      - alert: LockstepHistoryFallsBehind
        expr: lockstep_history_lag_commands > 1000000
        for: 15m
        annotations:
          summary: "the history of {{ $labels.instance }} is {{ $value }} commands behind"
          description: "The history catches up when the load drops. See docs/operating/storage-and-history.md#consistency"
      - alert: LockstepPublishingLags
        expr: min by (cluster, partition) (lockstep_publish_lag_seconds) > 60
        for: 5m
        annotations:
          summary: "--publish is {{ $value }} s behind"
          description: "`lockstep status` names the cause. Trading goes on. See docs/operating/sql-and-reports.md#operate-it"
      - alert: LockstepHistoryDamaged
        expr: lockstep_history_damaged == 1
        for: 1h
        annotations:
          summary: "the history of {{ $labels.instance }} lacks events, or has wrong ones"
          description: "A repair has failed for an hour. The node logs why. See docs/operating/storage-and-history.md#gaps-and-repair"
      - alert: LockstepSlow
        expr: >
          histogram_quantile(0.99, sum by (le, cluster, partition) (rate(lockstep_stage_seconds_bucket{stage="total"}[5m]))) > 0.1
        for: 10m
        annotations:
          summary: "one command in a hundred takes more than 100 ms"
          description: "Find the slow stage with `lockstep status --stages --seconds 10`."
      - alert: LockstepClockWrong
        expr: abs(lockstep_gateway_clock_offset_seconds) > 1
        for: 10m
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value }} seconds off"
          description: "Fix the machine's time sync. Cluster time follows the majority meanwhile."
      - alert: LockstepSnapshotsFail
        expr: increase(lockstep_snapshot_failed_total[1h]) > 0
        annotations:
          summary: "a snapshot of {{ $labels.instance }} failed: its log says why"
          description: "The node logs why. It cannot trim its log until a snapshot succeeds."
      - alert: LockstepSnapshotOld
        expr: >
          time() - lockstep_snapshot_timestamp_seconds > 6 * 3600
          and delta(lockstep_gateway_applied_position[6h]) > 100000
        for: 15m
        annotations:
          summary: "the newest snapshot of {{ $labels.instance }} is {{ $value | humanizeDuration }} old: a start takes long"
          description: "The node logs why. It cannot trim its log until a snapshot succeeds."
      - alert: LockstepArchiveWaits
        expr: lockstep_archive_waiting_segments > 0
        for: 10m
        annotations:
          summary: "the archive of {{ $labels.instance }} does not take {{ $value }} segments: its log says why"
          description: "Mount or free the archive disk. See docs/operating/storage-and-history.md#the-log"
      - alert: LockstepEffectUnknown
        expr: max by (cluster, partition, effect) (lockstep_effects_unknown) > 0
        annotations:
          summary: "the outcome of {{ $value }} {{ $labels.effect }} is unknown: see lockstep effects --unknown"
          description: "Ask the provider whether the effect happened, then retry or abandon it. See docs/building/effects-and-webhooks.md#retry-or-abandon-an-effect"
      - alert: LockstepEffectsStuck
        expr: max by (cluster, partition, effect) (lockstep_effects_oldest_seconds) > 900
        for: 5m
        annotations:
          summary: "{{ $labels.effect }} has been waiting for {{ $value | humanizeDuration }}: lockstep effects says why"
          description: "Fix the failure that `lockstep effects` shows, then retry."
      - alert: LockstepEffectsPaused
        expr: max by (cluster, partition) (lockstep_effects_paused) > 0
        for: 15m
        annotations:
          summary: "the cluster was restored, and sends no emails or refunds until lockstep effects resume"
          description: "If this restored cluster replaces the original, resume its effects. See docs/building/effects-and-webhooks.md#after-a-restore"
      - alert: LockstepMailsWait
        expr: max by (cluster, partition) (lockstep_ticketing_waiting_mails) > 0
        for: 1h
        annotations:
          summary: "mails to guests have been waiting for an hour: see /staff/mails"
          description: "Emails or card refunds have been pending for an hour. Check the provider. See docs/theatre/emails.md and docs/theatre/payments.md"
      - alert: LockstepRefundsOwed
        expr: max by (cluster, partition) (lockstep_ticketing_due_refunds) > 0
        for: 1h
        annotations:
          summary: "refunds to cards have been unpaid for an hour: see /staff/money"
          description: "Emails or card refunds have been pending for an hour. Check the provider. See docs/theatre/emails.md and docs/theatre/payments.md"
      - alert: LockstepBackupOld
        expr: >
          time() - max by (cluster, partition) (lockstep_backup_timestamp_seconds) > 2 * 86400
          and count by (cluster, partition) (lockstep_backup_timestamp_seconds offset 2d) > 0
        for: 15m
        annotations:
          summary: "no node was backed up for two days"
          description: "Turn on the backup. See docs/operating/backup.md"
      - alert: LockstepBackupLags
        expr: max by (cluster, partition) (lockstep_backup_lag_seconds) > 30
        for: 2m
        annotations:
          summary: "the backup is {{ $value }} s behind: lockstep status says why"
          description: "`lockstep status` names the cause. Nodes keep unsent log, so watch their disks."
      - alert: LockstepBackupFails
        expr: lockstep_backup_has_problem == 1
        for: 30m
        annotations:
          summary: "{{ $labels.instance }} cannot maintain the backup: lockstep status says why"
          description: "`lockstep status` names the cause. Nodes keep unsent log, so watch their disks."
      - alert: LockstepBackupUnverified
        expr: >
          time() - max by (cluster, partition) (lockstep_backup_verified_timestamp_seconds) > 2 * 86400
          and count by (cluster, partition) (lockstep_backup_verified_timestamp_seconds offset 2d) > 0
        for: 15m
        annotations:
          summary: "lockstep backup verify has not succeeded for two days"
          description: "Run `lockstep backup verify`, and check its daily job. See docs/operating/backup.md#verify"
      - alert: LockstepBackupVerificationFailed
        expr: max by (cluster, partition) (lockstep_backup_verification_failed) == 1
        annotations:
          summary: "lockstep backup verify has failed, and has not succeeded since"
          description: "Run `lockstep backup verify`, and check its daily job. See docs/operating/backup.md#verify"
      - alert: LockstepDiskRots
        expr: lockstep_gateway_repaired_batches > 0
        annotations:
          summary: "{{ $labels.instance }} got batches back that its disk had lost: look at the disk"
          description: "Replace the disk: the node has repaired a damaged log. See docs/operating/troubleshooting.md#damaged-log"
      - alert: LockstepCertificateExpires
        expr: lockstep_peer_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Replace the file in `--peer-tls`. No restart is needed."
