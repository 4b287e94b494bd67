# Rules for Prometheus, which scrapes /metrics of each node's gateway as job "lockstep". Where it watches several clusters or
# partitions, give their targets the labels "cluster" and "partition": each rule judges each of them by itself.
groups:
  - name: lockstep
    rules:
      - alert: LockstepNodeDown
        expr: up{job="lockstep"} == 0
        for: 1m
        annotations: { summary: "{{ $labels.instance }} gives no metrics" }
      # Service discovery drops the target of a deleted pod, and then no rule above or below has a series to judge.
      - alert: LockstepTargetsMissing
        expr: >
          absent(up{job="lockstep"})
          or count by (cluster, partition) (max_over_time(up{job="lockstep"}[1d]))
          unless count by (cluster, partition) (up{job="lockstep"})
        for: 1m
        annotations: { summary: "Prometheus has no node of this cluster to scrape" }
      - alert: LockstepNoLeader
        expr: >
          sum by (cluster, partition) (lockstep_gateway_is_leader) == 0
          or sum by (cluster, partition) (up{job="lockstep"}) == 0
        for: 30s
        annotations: { summary: "no node leads: writes are refused" }
      - alert: LockstepOneFailureLeft
        expr: >
          max by (cluster, partition) (lockstep_cluster_connected_voters) < max by (cluster, partition) (lockstep_cluster_voters)
          and max by (cluster, partition) (lockstep_cluster_connected_voters) <=
          floor(max by (cluster, partition) (lockstep_cluster_voters) / 2) + 1
        for: 1m
        annotations: { summary: "{{ $value }} voters are connected: the loss of one more stops the cluster" }
      - alert: LockstepCutOff
        expr: lockstep_cluster_knows_leader == 0
        for: 1m
        annotations: { summary: "{{ $labels.instance }} knows no leader: it is cut off, or no node leads" }
      - alert: LockstepHalted
        expr: lockstep_gateway_is_halted == 1
        for: 10s
        annotations: { summary: "{{ $labels.instance }} applies nothing: /readyz says why" }
      - alert: LockstepQuarantined
        expr: lockstep_gateway_is_quarantined == 1
        annotations:
          { summary: "{{ $labels.instance }} differs from the other members and serves no clients" }
      - alert: LockstepTaskFails
        expr: lockstep_task_failing == 1
        for: 5m
        annotations:
          { summary: "the task {{ $labels.task }} fails on {{ $labels.instance }}: lockstep status says why" }
      - alert: LockstepOutOfSpace
        expr: lockstep_gateway_is_short_of_space == 1
        annotations: { summary: "the disk of {{ $labels.instance }} has no room for commands" }
      - alert: LockstepKeyringProblem
        expr: lockstep_keyring_has_problem == 1
        annotations: { summary: "{{ $labels.instance }} cannot repair its keyring: lockstep status says why" }
      - alert: LockstepKeyringRepaired
        expr: increase(lockstep_keyring_repairs_total[1h]) > 0
        annotations: { summary: "{{ $labels.instance }} had to repair its keyring: check its disk" }
      - alert: LockstepDiskFills
        expr: >
          lockstep_disk_free_bytes < 2 * lockstep_disk_reserve_bytes
          or predict_linear(lockstep_disk_free_bytes[6h], 86400) < lockstep_disk_reserve_bytes
        for: 15m
        annotations:
          {
            summary: "{{ $labels.instance }} will refuse commands when its disk has no more than the reserve left",
          }
      - alert: LockstepLimitNear
        expr: lockstep_bound_used_ratio > 0.8
        for: 5m
        annotations:
          {
            summary: "{{ $labels.service }}: {{ $value | humanizePercentage }} of the limit on {{ $labels.bound }} is used",
          }
      - alert: LockstepLogReplicaLost
        expr: >
          min by (cluster, partition) (lockstep_jetstream_replicas) < max by (cluster, partition) (lockstep_jetstream_replicas_wanted)
        for: 1m
        annotations:
          { summary: "{{ $value }} NATS servers have the whole log: a node's log names the others" }
      - alert: LockstepFallsBehind
        expr: >
          max by (cluster, partition) (lockstep_gateway_commit_position)
          - on (cluster, partition) group_right lockstep_gateway_applied_position > 100000
        for: 5m
        annotations: { summary: "{{ $labels.instance }} is {{ $value }} commands behind" }
      - alert: LockstepHistoryFallsBehind
        expr: lockstep_history_lag_commands > 1000000
        for: 15m
        annotations: { summary: "the history of {{ $labels.instance }} is {{ $value }} commands behind" }
      - alert: LockstepHistoryDamaged
        expr: lockstep_history_damaged == 1
        for: 1h
        annotations: { summary: "the history of {{ $labels.instance }} lacks events, or has wrong ones" }
      - alert: LockstepSlow
        expr: >
          histogram_quantile(0.99, sum by (le, cluster, partition) (rate(lockstep_stage_seconds_bucket{stage="total"}[5m]))) > 0.1
        for: 10m
        annotations: { summary: "one command in a hundred takes more than 100 ms" }
      - alert: LockstepClockWrong
        expr: abs(lockstep_gateway_clock_offset_seconds) > 1
        for: 10m
        annotations: { summary: "the clock of {{ $labels.instance }} is {{ $value }} seconds off" }
      - alert: LockstepSnapshotsFail
        expr: increase(lockstep_snapshot_failed_total[1h]) > 0
        annotations: { summary: "a snapshot of {{ $labels.instance }} failed: its log says why" }
      - alert: LockstepSnapshotOld
        expr: >
          time() - lockstep_snapshot_timestamp_seconds > 6 * 3600
          and delta(lockstep_gateway_applied_position[6h]) > 100000
        for: 15m
        annotations:
          {
            summary: "the newest snapshot of {{ $labels.instance }} is {{ $value | humanizeDuration }} old: a start takes long",
          }
      - alert: LockstepArchiveWaits
        expr: lockstep_archive_waiting_segments > 0
        for: 10m
        annotations:
          {
            summary: "the archive of {{ $labels.instance }} does not take {{ $value }} segments: its log says why",
          }
      - alert: LockstepEffectUnknown
        expr: max by (cluster, partition, effect) (lockstep_effects_unknown) > 0
        annotations:
          {
            summary: "the outcome of {{ $value }} {{ $labels.effect }} is unknown: see lockstep effects --unknown",
          }
      - alert: LockstepEffectsStuck
        expr: max by (cluster, partition, effect) (lockstep_effects_oldest_seconds) > 900
        for: 5m
        annotations:
          {
            summary: "{{ $labels.effect }} has been waiting for {{ $value | humanizeDuration }}: lockstep effects says why",
          }
      - alert: LockstepEffectsPaused
        expr: max by (cluster, partition) (lockstep_effects_paused) > 0
        for: 15m
        annotations:
          {
            summary: "the cluster was restored, and sends no emails or refunds until lockstep effects resume",
          }
      - alert: LockstepMailsWait
        expr: max by (cluster, partition) (lockstep_ticketing_waiting_mails) > 0
        for: 1h
        annotations: { summary: "mails to guests have been waiting for an hour: see /staff/mails" }
      - alert: LockstepRefundsOwed
        expr: max by (cluster, partition) (lockstep_ticketing_due_refunds) > 0
        for: 1h
        annotations: { summary: "refunds to cards have been unpaid for an hour: see /staff/money" }
      - alert: LockstepBackupOld
        expr: >
          time() - max by (cluster, partition) (lockstep_backup_timestamp_seconds) > 2 * 86400
          and count by (cluster, partition) (lockstep_backup_timestamp_seconds offset 2d) > 0
        for: 15m
        annotations: { summary: "no node was backed up for two days" }
      - alert: LockstepBackupLags
        expr: max by (cluster, partition) (lockstep_backup_lag_seconds) > 30
        for: 2m
        annotations: { summary: "the backup is {{ $value }} s behind: lockstep status says why" }
      - alert: LockstepBackupFails
        expr: lockstep_backup_has_problem == 1
        for: 30m
        annotations:
          { summary: "{{ $labels.instance }} cannot maintain the backup: lockstep status says why" }
      - alert: LockstepBackupUnverified
        expr: >
          time() - max by (cluster, partition) (lockstep_backup_verified_timestamp_seconds) > 2 * 86400
          and count by (cluster, partition) (lockstep_backup_verified_timestamp_seconds offset 2d) > 0
        for: 15m
        annotations: { summary: "lockstep backup verify has not succeeded for two days" }
      - alert: LockstepBackupVerificationFailed
        expr: max by (cluster, partition) (lockstep_backup_verification_failed) == 1
        annotations: { summary: "lockstep backup verify has failed, and has not succeeded since" }
      - alert: LockstepDiskRots
        expr: lockstep_gateway_repaired_batches > 0
        annotations:
          { summary: "{{ $labels.instance }} got batches back that its disk had lost: look at the disk" }
      - alert: LockstepCertificateExpires
        expr: lockstep_peer_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        annotations:
          { summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}" }
