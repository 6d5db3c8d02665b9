# Run by: promtool test rules ops/alerts.test.yml
rule_files:
  - alerts.yml
evaluation_interval: 1s
tests:
  - name: nothing fires in a healthy cluster
    interval: 1s
    input_series:
      - series: 'ordeal_group_role{trial="t", node="n1", group="p0"}'
        values: "1x20"
      - series: 'ordeal_group_role{trial="t", node="n2", group="p0"}'
        values: "0x20"
      - series: 'ordeal_ready{trial="t", node="n1"}'
        values: "1x20"
      - series: 'ordeal_wal_fsync_seconds_bucket{trial="t", node="n1", le="0.001"}'
        values: "0+10x20"
      - series: 'ordeal_wal_fsync_seconds_bucket{trial="t", node="n1", le="+Inf"}'
        values: "0+10x20"
      - series: 'ordeal_group_checkpoint_slot{trial="t", node="n1", group="p0"}'
        values: "200x20"
      - series: 'ordeal_group_checkpoint_slot{trial="t", node="n2", group="p0"}'
        values: "100x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", node="n1", group="p0"}'
        values: "5x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", node="n2", group="p0"}'
        values: "6x20"
    alert_rule_test:
      - {eval_time: 15s, alertname: LeaderLost}
      - {eval_time: 15s, alertname: NodeNotReady}
      - {eval_time: 15s, alertname: DiskSlow}
      - {eval_time: 15s, alertname: ReplicasDiverged}

  - name: a group without a leader, for longer than an election takes
    interval: 1s
    input_series:
      - series: 'ordeal_group_role{trial="t", node="n1", group="p0"}'
        values: "1x4 stale"
      - series: 'ordeal_group_role{trial="t", node="n2", group="p0"}'
        values: "0x24"
    alert_rule_test:
      - {eval_time: 4s, alertname: LeaderLost}
      - eval_time: 20s
        alertname: LeaderLost
        exp_alerts:
          - exp_labels: {trial: t, group: p0}
            exp_annotations:
              summary: No node leads p0, so its keys cannot be read or written.

  - name: a node that is not ready, and one that does not answer
    interval: 1s
    input_series:
      - series: 'ordeal_ready{trial="t", node="n1", job="nodes"}'
        values: "0x20"
      - series: 'up{trial="t", node="n1", job="nodes"}'
        values: "1x20"
      - series: 'up{trial="t", node="n2", job="nodes"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 10s
        alertname: NodeNotReady
        exp_alerts:
          - exp_labels: {trial: t, node: n1}
            exp_annotations:
              summary: n1 does not answer, or lacks the leader of one of its groups.
          - exp_labels: {trial: t, node: n2}
            exp_annotations:
              summary: n2 does not answer, or lacks the leader of one of its groups.

  - name: a disk whose forces take longer than 100 ms
    interval: 1s
    input_series:
      - series: 'ordeal_wal_fsync_seconds_bucket{trial="t", node="n1", le="0.1"}'
        values: "0x20"
      - series: 'ordeal_wal_fsync_seconds_bucket{trial="t", node="n1", le="0.2"}'
        values: "0+5x20"
      - series: 'ordeal_wal_fsync_seconds_bucket{trial="t", node="n1", le="+Inf"}'
        values: "0+5x20"
    alert_rule_test:
      - eval_time: 15s
        alertname: DiskSlow
        exp_alerts:
          - exp_labels: {trial: t, node: n1}
            exp_annotations:
              summary: n1 needs 199ms to force its log to disk.

  - name: two replicas with different states at the same slot
    interval: 1s
    input_series:
      - series: 'ordeal_group_checkpoint_slot{trial="t", node="n1", group="p0"}'
        values: "100x20"
      - series: 'ordeal_group_checkpoint_slot{trial="t", node="n2", group="p0"}'
        values: "100x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", node="n1", group="p0"}'
        values: "5x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", node="n2", group="p0"}'
        values: "6x20"
    alert_rule_test:
      - eval_time: 5s
        alertname: ReplicasDiverged
        exp_alerts:
          - exp_labels: {trial: t, group: p0}
            exp_annotations:
              summary: The replicas of p0 have different states at the same slot.

  - name: two runs of one name have states of their own
    interval: 1s
    input_series:
      - series: 'ordeal_group_checkpoint_slot{trial="t", run="a", node="n1", group="p0"}'
        values: "100x20"
      - series: 'ordeal_group_checkpoint_slot{trial="t", run="b", node="n1", group="p0"}'
        values: "100x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", run="a", node="n1", group="p0"}'
        values: "5x20"
      - series: 'ordeal_group_checkpoint_hash{trial="t", run="b", node="n1", group="p0"}'
        values: "6x20"
    alert_rule_test:
      - eval_time: 5s
        alertname: ReplicasDiverged
        exp_alerts: []
