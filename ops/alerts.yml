# Alerts for the Paxos node. The waiting times suit trials, where a fault lasts for seconds.
groups:
  - name: ordeal
    rules:
      - alert: LeaderLost
        expr: max by (trial, run, group) (ordeal_group_role) == 0
        for: 3s
        annotations:
          summary: "No node leads {{ $labels.group }}, so its keys cannot be read or written."

      - alert: NodeNotReady
        expr: min by (trial, run, node) (ordeal_ready or up{job="nodes"}) == 0
        for: 3s
        annotations:
          summary: "{{ $labels.node }} does not answer, or lacks the leader of one of its groups."

      - alert: DiskSlow
        expr: >
          histogram_quantile(0.99, sum by (trial, run, node, le) (rate(ordeal_wal_fsync_seconds_bucket[10s]))) > 0.1
        annotations:
          summary: "{{ $labels.node }} needs {{ $value | humanizeDuration }} to force its log to disk."

      # Replicas that have applied the same slots must have the same state.
      - alert: ReplicasDiverged
        expr: >
          max by (trial, run, group) (ordeal_group_checkpoint_hash)
            != min by (trial, run, group) (ordeal_group_checkpoint_hash)
          and max by (trial, run, group) (ordeal_group_checkpoint_slot)
            == min by (trial, run, group) (ordeal_group_checkpoint_slot)
        annotations:
          summary: "The replicas of {{ $labels.group }} have different states at the same slot."
