# For each alert about a quorum device: what fires it, and beside it what looks alike and must not.
# `npm test -- test/alerts/qnetd.slow.test.ts` puts the address before each runbook_url, and runs this file in promtool.
rule_files: [../../alerts/qnetd.rules.yml, ../../alerts/votequorum.rules.yml]
evaluation_interval: 15s
tests:
  - name: CorosyncQnetdDown fires for a dead qnetd and a host that is off, but not for a restart or a removed target
    interval: 15s
    input_series:
      - series: 'up{job="q",instance="dead"}'
        values: "1x2000"
      - series: 'corosync_qnetd_up{job="q",instance="dead"}'
        values: "1x10 0x2000"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="dead",cluster_name="north"}'
        values: "2x10 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="dead",cluster_name="south"}'
        values: "2x10 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="dead",cluster_name="east"}'
        values: "0x10 stale"
      - series: 'up{job="q",instance="off"}'
        values: "1x10 0x2000"
      - series: 'corosync_qnetd_up{job="q",instance="off"}'
        values: "1x10 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="off",cluster_name="west"}'
        values: "2x10 stale"
      - series: 'up{job="q",instance="restarted"}'
        values: "1x10 0x30 1x2000"
      - series: 'corosync_qnetd_up{job="q",instance="restarted"}'
        values: "1x10 stale _x29 1x2000"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="restarted",cluster_name="up"}'
        values: "2x10 stale _x29 0x4 2x2000"
      - series: 'up{job="q",instance="removed"}'
        values: "1x10 stale"
      - series: 'corosync_qnetd_up{job="q",instance="removed"}'
        values: "1x10 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="removed",cluster_name="removed"}'
        values: "2x10 stale"
      # Their nodes have no vote either.
      - series: 'corosync_qdevice_configured{cluster_name="north",node_name="n1"}'
        values: "1x2000"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="north",node_name="n1"}'
        values: "1x10 0x2000"
      - series: 'corosync_qdevice_configured{cluster_name="west",node_name="n1"}'
        values: "1x2000"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="west",node_name="n1"}'
        values: "1x10 0x2000"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncQnetdDown, exp_alerts: [] }
      - &down
        eval_time: 15m
        alertname: CorosyncQnetdDown
        exp_alerts:
          - exp_labels: { severity: warning, job: q, instance: dead }
            exp_annotations:
              summary: A quorum device is down or unreachable.
              description: "corosync-qnetd is not responding to its exporter at dead. Clusters that use this quorum device: 3."
              runbook_url: CorosyncQnetdDown.md
          - exp_labels: { severity: warning, job: q, instance: "off" }
            exp_annotations:
              summary: A quorum device is down or unreachable.
              description: "The quorum device at off does not respond. corosync-qnetd, its host, the network or only the exporter is down. Clusters that use this quorum device: 1."
              runbook_url: CorosyncQnetdDown.md
      - { <<: *down, eval_time: 8h }
      - eval_time: 15m
        alertname: CorosyncQnetdClusterDisconnected
        exp_alerts: []
      - eval_time: 8h
        alertname: CorosyncQdeviceNotVoting
        exp_alerts: []

  - name: CorosyncQnetdClusterDisconnected fires for a cluster that is cut off, but not if it moved, is off or was forgotten
    interval: 15s
    input_series:
      - series: 'up{job="q",instance="d1"}'
        values: "1x200"
      - series: 'up{job="q",instance="d2"}'
        values: "1x200"
      - series: 'corosync_qnetd_up{job="q",instance="d1"}'
        values: "1x200"
      - series: 'corosync_qnetd_up{job="q",instance="d2"}'
        values: "1x200"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d1",cluster_name="cut"}'
        values: "2x10 0x200"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d1",cluster_name="moved"}'
        values: "2x10 0x200"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d2",cluster_name="moved"}'
        values: "_x12 2x200"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d1",cluster_name="off"}'
        values: "2x10 0x200"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d1",cluster_name="forgotten"}'
        values: "2x10 0x20 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="d1",cluster_name="half"}'
        values: "2x10 1x200"
      - series: 'up{job="v",instance="off"}'
        values: "1x10 0x200"
      - series: 'votequorum_up{job="v",instance="off",cluster_name="off"}'
        values: "1x10 stale"
      - series: 'votequorum_quorate{job="v",instance="off",cluster_name="off"}'
        values: "1x10 stale"
      - series: 'corosync_qdevice_configured{cluster_name="cut",node_name="n1"}'
        values: "1x200"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="cut",node_name="n1"}'
        values: "1x10 0x200"
      - series: 'corosync_qdevice_configured{cluster_name="moved",node_name="n1"}'
        values: "1x200"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="moved",node_name="n1"}'
        values: "1x10 0x200"
      - series: 'corosync_qdevice_configured{cluster_name="half",node_name="n1"}'
        values: "1x200"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="half",node_name="n1"}'
        values: "1x10 0x200"
    alert_rule_test:
      - eval_time: 11m
        alertname: CorosyncQnetdClusterDisconnected
        exp_alerts: []
      - eval_time: 20m
        alertname: CorosyncQnetdClusterDisconnected
        exp_alerts:
          - exp_labels:
              severity: warning
              job: q
              instance: d1
              cluster_name: cut
            exp_annotations:
              summary: Cluster cut is no longer connected to its quorum device.
              description: "No node of cluster cut is connected to the quorum device at d1."
              runbook_url: CorosyncQnetdClusterDisconnected.md
      - { eval_time: 20m, alertname: CorosyncQnetdDown, exp_alerts: [] }
      # The quorum device cannot know why a single node has no vote: that one is for its cluster.
      - eval_time: 20m
        alertname: CorosyncQdeviceNotVoting
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: half }
            exp_annotations:
              summary: The quorum device of cluster half is not voting.
              description: "The quorum device of cluster half is not voting for 1 of its nodes."
              runbook_url: CorosyncQdeviceNotVoting.md
          - exp_labels: { severity: warning, cluster_name: moved }
            exp_annotations:
              summary: The quorum device of cluster moved is not voting.
              description: "The quorum device of cluster moved is not voting for 1 of its nodes."
              runbook_url: CorosyncQdeviceNotVoting.md

  - name: the exporter has never reached corosync-qnetd, and that of another host is down
    interval: 15s
    input_series:
      - series: 'up{job="q",instance="refused"}'
        values: "1x100"
      - series: 'corosync_qnetd_up{job="q",instance="refused"}'
        values: "0x100"
      - series: 'up{job="q",instance="blind"}'
        values: "1x10 0x100"
      - series: 'corosync_qnetd_up{job="q",instance="blind"}'
        values: "1x10 stale"
      - series: 'corosync_qnetd_cluster_connected_nodes{job="q",instance="blind",cluster_name="c"}'
        values: "2x10 stale"
    promql_expr_test:
      - expr: count by (alertname, instance, cluster_name) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="CorosyncQnetdDown",instance="refused"}'
            value: 1
          - labels: '{alertname="CorosyncQnetdDown",instance="blind"}'
            value: 1
