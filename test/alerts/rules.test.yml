# For each alert: what fires it, and beside it what looks alike and must not.
# `npm test -- test/alerts/rules.thorough.test.ts` puts the address before each runbook_url, and runs this file in promtool.
rule_files: [../../alerts/votequorum.rules.yml]
evaluation_interval: 15s
tests:
  - name: CorosyncClusterDown fires if all nodes are off or cut off from each other, but not for removed targets
    interval: 15s
    input_series:
      - series: 'up{job="v",instance="off"}'
        values: "1x4 0x2000"
      - series: 'votequorum_up{job="v",instance="off",cluster_name="off"}'
        values: "1x4 stale"
      - series: 'votequorum_quorate{job="v",instance="off",cluster_name="off"}'
        values: "1x4 stale"
      - series: 'up{job="v",instance="cut"}'
        values: "1x2000"
      - series: 'votequorum_up{job="v",instance="cut",cluster_name="cut"}'
        values: "1x2000"
      - series: 'votequorum_quorate{job="v",instance="cut",cluster_name="cut"}'
        values: "1x4 0x2000"
      - series: 'up{job="v",instance="removed"}'
        values: "1x4 stale"
      - series: 'votequorum_up{job="v",instance="removed",cluster_name="removed"}'
        values: "1x4 stale"
      - series: 'votequorum_quorate{job="v",instance="removed",cluster_name="removed"}'
        values: "1x4 stale"
    alert_rule_test:
      - { eval_time: 2m, alertname: CorosyncClusterDown, exp_alerts: [] }
      - &clusterDown
        eval_time: 3m
        alertname: CorosyncClusterDown
        exp_alerts:
          - exp_labels:
              severity: critical
              cluster_name: "off"
            exp_annotations:
              summary: Cluster off is down, or Prometheus cannot reach it.
              description: "No node of cluster off reports quorum. Either the cluster has lost power, its network or its quorum, or only its connection to Prometheus is down. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncClusterDown.md
          - exp_labels:
              severity: critical
              cluster_name: cut
            exp_annotations:
              summary: Cluster cut is down, or Prometheus cannot reach it.
              description: "No reachable node of cluster cut reports quorum. Any node that Prometheus cannot reach may still have it. Check corosync and the network between the nodes. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncClusterDown.md
      - { <<: *clusterDown, eval_time: 20m }

  - name: after planned downtime, a node that boots minutes later fires neither CorosyncClusterDown nor CorosyncQuorumAtRisk
    interval: 15s
    input_series:
      - series: 'up{job="v",instance="n1"}'
        values: "1x4 0x40 1x100"
      - series: 'votequorum_up{job="v",instance="n1",cluster_name="c"}'
        values: "1x4 _x40 1x100"
      - series: 'votequorum_quorate{job="v",instance="n1",cluster_name="c"}'
        values: "1x4 _x40 1x100"
      - series: 'votequorum_missing_voters{job="v",instance="n1",cluster_name="c"}'
        values: "0x4 _x40 2x16 0x84"
      - series: 'votequorum_node_failures_tolerated{job="v",instance="n1",cluster_name="c"}'
        values: "2x4 _x40 0x16 2x84"
    alert_rule_test:
      # Half a minute after a node has quorum, so that a silence can end.
      - { eval_time: 12m, alertname: CorosyncClusterDown, exp_alerts: [] }
      - { eval_time: 14m, alertname: CorosyncQuorumAtRisk, exp_alerts: [] }

  - name: CorosyncQuorumLost fires for a node that stays without quorum, but not for one that boots
    interval: 15s
    input_series:
      - series: 'votequorum_quorate{cluster_name="c",node_name="alone"}'
        values: "1x4 0x40"
      - series: 'votequorum_quorate{cluster_name="c",node_name="boots"}'
        values: "_x4 0x2 1x40"
      - series: 'votequorum_quorate{cluster_name="",node_name="nameless"}'
        values: "0x40"
    alert_rule_test:
      - { eval_time: 2m, alertname: CorosyncQuorumLost, exp_alerts: [] }
      - eval_time: 3m
        alertname: CorosyncQuorumLost
        exp_alerts:
          - exp_labels:
              severity: critical
              source: rules
              cluster_name: c
              node_name: alone
            exp_annotations:
              summary: A node of cluster c has no quorum.
              description: "Node alone of cluster c has no quorum: its services are blocked, and it may be fenced. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncQuorumLost.md

  - name: CorosyncQuorumAtRisk fires if two of five nodes die, but not for one of three or for a two-node cluster
    interval: 15s
    input_series:
      - series: 'votequorum_missing_voters{cluster_name="five"}'
        values: "0x4 2x40"
      - series: 'votequorum_node_failures_tolerated{cluster_name="five"}'
        values: "2x4 0x40"
      - series: 'votequorum_quorate{cluster_name="five"}'
        values: "1x44"
      - series: 'votequorum_missing_voters{cluster_name="three"}'
        values: "0x4 1x40"
      - series: 'votequorum_node_failures_tolerated{cluster_name="three"}'
        values: "1x4 0x40"
      - series: 'votequorum_quorate{cluster_name="three"}'
        values: "1x44"
      - series: 'votequorum_missing_voters{cluster_name="two"}'
        values: "0x44"
      - series: 'votequorum_node_failures_tolerated{cluster_name="two"}'
        values: "0x44"
      - series: 'votequorum_quorate{cluster_name="two"}'
        values: "1x44"
    alert_rule_test:
      - { eval_time: 2m, alertname: CorosyncQuorumAtRisk, exp_alerts: [] }
      - eval_time: 3m
        alertname: CorosyncQuorumAtRisk
        exp_alerts:
          - exp_labels:
              severity: critical
              cluster_name: five
            exp_annotations:
              summary: Cluster five is one failure away from losing quorum.
              description: "Cluster five has quorum, but 2 of its voters (nodes or the quorum device) are missing. One more failure stops the cluster. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncQuorumAtRisk.md

  - name: CorosyncSplitBrain fires if both halves have quorum, but not if one has none or two clusters share a name
    interval: 15s
    input_series:
      - series: 'votequorum_quorate{cluster_name="split",node_name="n1"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="split",node_name="n1",peer_name="n1",state="member"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="split",node_name="n1",peer_name="n2",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_quorate{cluster_name="split",node_name="n2"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="split",node_name="n2",peer_name="n1",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_node_state{cluster_name="split",node_name="n2",peer_name="n2",state="member"}'
        values: "1x44"
      - series: 'votequorum_quorate{cluster_name="cut",node_name="n1"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="cut",node_name="n1",peer_name="n1",state="member"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="cut",node_name="n1",peer_name="n2",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_quorate{cluster_name="cut",node_name="n2"}'
        values: "1x4 0x40"
      - series: 'votequorum_node_state{cluster_name="cut",node_name="n2",peer_name="n1",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_node_state{cluster_name="cut",node_name="n2",peer_name="n2",state="member"}'
        values: "1x44"
      - series: 'votequorum_quorate{cluster_name="twice",node_name="a1"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="twice",node_name="a1",peer_name="a1",state="member"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="twice",node_name="a1",peer_name="a2",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_quorate{cluster_name="twice",node_name="b1"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="twice",node_name="b1",peer_name="b1",state="member"}'
        values: "1x44"
      - series: 'votequorum_node_state{cluster_name="twice",node_name="b1",peer_name="b2",state="member"}'
        values: "1x4 0x40"
      - series: 'votequorum_missing_voters{cluster_name="split",node_name="n1"}'
        values: "0x4 2x40"
      - series: 'votequorum_node_failures_tolerated{cluster_name="split",node_name="n1"}'
        values: "1x4 0x40"
    alert_rule_test:
      - { eval_time: 2m, alertname: CorosyncSplitBrain, exp_alerts: [] }
      # Its halves must not be connected again.
      - { eval_time: 10m, alertname: CorosyncQuorumAtRisk, exp_alerts: [] }
      - eval_time: 4m
        alertname: CorosyncSplitBrain
        exp_alerts:
          - exp_labels:
              severity: critical
              cluster_name: split
            exp_annotations:
              summary: Two partitions of cluster split have quorum.
              description: "Do not reconnect the partitions yet. Two partitions of cluster split have quorum at the same time. Both may be running the same services and writing to the same data. With two_node, fencing may have settled it since. First run 'votequorum-exporter status --cluster' on each side to see whether both still have quorum."
              runbook_url: CorosyncSplitBrain.md

  - name: CorosyncMembershipStuck fires for stuck membership, but not for a slow membership change
    interval: 15s
    input_series:
      - series: 'votequorum_sync_blocked_seconds{cluster_name="c",node_name="n1"}'
        values: "0x4 30+15x8"
      - series: 'votequorum_sync_blocked_seconds{cluster_name="c",node_name="n2"}'
        values: "0x12"
    alert_rule_test:
      - { eval_time: 1m, alertname: CorosyncMembershipStuck, exp_alerts: [] }
      - eval_time: 90s
        alertname: CorosyncMembershipStuck
        exp_alerts:
          - exp_labels:
              severity: critical
              source: rules
              cluster_name: c
              node_name: n1
            exp_annotations:
              summary: The membership of cluster c is stuck.
              description: "Membership has been stuck for 45s on node n1 of cluster c. Everything that depends on the cluster is blocked, even if corosync reports quorum, and nodes may be reset. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncMembershipStuck.md

  - name: CorosyncNodeLost fires for a node that is off, but not for one that is cut off and still runs
    interval: 15s
    input_series:
      - series: 'votequorum_quorate{cluster_name="c",node_name="n1"}'
        values: "1x64"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n2",state="member"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n2",peer_name="n2",state="member"}'
        values: "1x4 stale"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n3",state="member"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n3",peer_name="n3",state="member"}'
        values: "1x64"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncNodeLost, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncNodeLost
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
              peer_name: n2
            exp_annotations:
              summary: A node of cluster c is down.
              description: "Node n2 of cluster c is down or cut off, or corosync is not running on it."
              runbook_url: CorosyncNodeLost.md

  - name: CorosyncQuorumLostUnnoticed fires for a node that was fenced before it could alert, even if another rule has fired for it
    interval: 15s
    input_series:
      - series: 'votequorum_alerts_missed_total{cluster_name="c",node_name="n1"}'
        values: "0x4 _x20 0x2 1x400"
      - series: 'votequorum_alerts_missed_total{cluster_name="c",node_name="n2"}'
        values: "0x4 _x60 0x2 1x360"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n2",state="member"}'
        values: "1x4 0x60 1x360"
      - series: 'votequorum_alerts_missed_total{cluster_name="c",node_name="n3"}'
        values: "0x26 1x400"
      - series: 'votequorum_quorate{cluster_name="c",node_name="n3"}'
        values: "1x4 0x20 1x400"
    alert_rule_test:
      - { eval_time: 6m, alertname: CorosyncQuorumLostUnnoticed, exp_alerts: [] }
      - eval_time: 20m
        alertname: CorosyncQuorumLostUnnoticed
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: n1 }
            exp_annotations:
              summary: A node of cluster c lost quorum, and no Alertmanager accepted its alert in time.
              description: "Node n1 of cluster c lost quorum in the last hour, and regained it before any Alertmanager accepted its alert."
              runbook_url: CorosyncQuorumLostUnnoticed.md
          - exp_labels: { severity: warning, cluster_name: c, node_name: n2 }
            exp_annotations:
              summary: A node of cluster c lost quorum, and no Alertmanager accepted its alert in time.
              description: "Node n2 of cluster c lost quorum in the last hour, and regained it before any Alertmanager accepted its alert."
              runbook_url: CorosyncQuorumLostUnnoticed.md
          - exp_labels: { severity: warning, cluster_name: c, node_name: n3 }
            exp_annotations:
              summary: A node of cluster c lost quorum, and no Alertmanager accepted its alert in time.
              description: "Node n3 of cluster c lost quorum in the last hour, and regained it before any Alertmanager accepted its alert."
              runbook_url: CorosyncQuorumLostUnnoticed.md
      - { eval_time: 90m, alertname: CorosyncQuorumLostUnnoticed, exp_alerts: [] }

  - name: CorosyncQdeviceNotVoting fires if qnetd dies, but not without a device or if qnetd.rules.yml reports the cause
    interval: 15s
    input_series:
      - series: 'corosync_qdevice_configured{cluster_name="known",node_name="n1"}'
        values: "1x64"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="known",node_name="n1"}'
        values: "1x4 0x60"
      - series: 'instance:corosync_qnetd_cluster:last{instance="qnetd",cluster_name="known"}'
        values: "3x4 -1x60"
      - series: 'corosync_qdevice_configured{cluster_name="c",node_name="n1"}'
        values: "1x64"
      - series: 'corosync_qdevice_configured{cluster_name="c",node_name="n2"}'
        values: "1x64"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="c",node_name="n1"}'
        values: "1x4 0x60"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="c",node_name="n2"}'
        values: "1x4 0x60"
      - series: 'corosync_qdevice_configured{cluster_name="without",node_name="n1"}'
        values: "0x64"
      - series: 'votequorum_qdevice_cast_vote{cluster_name="without",node_name="n1"}'
        values: "0x64"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncQdeviceNotVoting, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncQdeviceNotVoting
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
            exp_annotations:
              summary: The quorum device of cluster c is not voting.
              description: "The quorum device of cluster c is not voting for 2 of its nodes."
              runbook_url: CorosyncQdeviceNotVoting.md

  - name: CorosyncLinkDown fires for one dead link, but not for a node that is off or cut off, or a link that flaps
    interval: 15s
    input_series:
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n5",link="0"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n5",state="member"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n5",peer_name="n5",state="member"}'
        values: "1x64"
      # Only a node that lost n7 tells about its links.
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n7",link="0"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n7",state="member"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n2",peer_name="n7",state="member"}'
        values: "1x64"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n6",link="0"}'
        values: "1x4 0x60"
      - series: 'corosync_knet_link_up_total{cluster_name="c",node_name="n1",peer_name="n6",link="0"}'
        values: "1x4 1+1x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n6",state="member"}'
        values: "1x64"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n2",link="0"}'
        values: "1x64"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n2",link="1"}'
        values: "1x4 0x60"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n2",peer_name="n1",link="1"}'
        values: "1x4 0x60"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n4",peer_name="n1",link="1"}'
        values: "1x64"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n3",link="0"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n1",state="member"}'
        values: "1x64"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n2",state="member"}'
        values: "1x64"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n3",state="member"}'
        values: "1x4 0x60"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncLinkDown, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncLinkDown
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
              peer_name: n2
              link: "1"
            exp_annotations:
              summary: A link to a node of cluster c is down.
              description: "No other node can reach node n2 of cluster c over link 1."
              runbook_url: CorosyncLinkDown.md

  - name: CorosyncLinkFlapping fires once for a flapping link, and not for a node that was rebooted three times
    interval: 15s
    input_series:
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n1",peer_name="n2",link="0"}'
        values: "0x4 0+1x10 10x60"
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n3",peer_name="n2",link="0"}'
        values: "0x5 0+1x10 10x59"
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n2",peer_name="n1",link="0"}'
        values: "0x4 0+1x10 10x60"
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n2",peer_name="n3",link="0"}'
        values: "0x5 0+1x10 10x59"
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n1",peer_name="n3",link="0"}'
        values: "0x4 1x10 2x10 3x50"
      - series: 'corosync_knet_link_down_total{cluster_name="c",node_name="n1",peer_name="n2",link="1"}'
        values: "0x74"
    alert_rule_test:
      - { eval_time: 3m, alertname: CorosyncLinkFlapping, exp_alerts: [] }
      - eval_time: 6m
        alertname: CorosyncLinkFlapping
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
              peer_name: n2
              link: "0"
            exp_annotations:
              summary: A link to a node of cluster c is flapping.
              description: "Link 0 of node n2 of cluster c went down at least 5 times in 15 minutes, as seen by 2 of its peers."
              runbook_url: CorosyncLinkFlapping.md

  - name: CorosyncConfigMismatch fires if a configuration reached only one node, but not if all reload within a minute
    interval: 15s
    input_series:
      - series: 'corosync_config_hash{cluster_name="c",node_name="n1"}'
        values: "111x4 222x60"
      - series: 'corosync_config_hash{cluster_name="c",node_name="n2"}'
        values: "111x64"
      - series: 'corosync_config_hash{cluster_name="reloads",node_name="n1"}'
        values: "111x4 222x60"
      - series: 'corosync_config_hash{cluster_name="reloads",node_name="n2"}'
        values: "111x8 222x56"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncConfigMismatch, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncConfigMismatch
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
            exp_annotations:
              summary: The nodes of cluster c are running with different configurations.
              description: "The nodes of cluster c differ in config_version, node list or expected votes, so they may disagree about quorum. Or two clusters share the name, so that one can hide a fault of the other."
              runbook_url: CorosyncConfigMismatch.md

  - name: CorosyncReloadFailed fires for a node that refuses its new configuration
    interval: 15s
    input_series:
      - series: 'corosync_reload_failed{cluster_name="c",node_name="n1"}'
        values: "0x4 1x60"
      - series: 'corosync_reload_failed{cluster_name="c",node_name="n2"}'
        values: "0x64"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncReloadFailed, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncReloadFailed
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
            exp_annotations:
              summary: A node of cluster c rejected its new configuration.
              description: "Node n1 of cluster c is still running with its old configuration, and corosync may fail to start with the new one."
              runbook_url: CorosyncReloadFailed.md

  - name: CorosyncCrashed fires for an hour after a crash, also if the node is fenced before a scrape, but not for an old count
    interval: 1m
    input_series:
      - series: 'corosync_crashes_total{cluster_name="c",node_name="restarted"}'
        values: "0x4 1x90"
      - series: 'corosync_crashes_total{cluster_name="c",node_name="fenced"}'
        values: "2x4 stale _x20 3x70"
      - series: 'corosync_crashes_total{cluster_name="c",node_name="new-target"}'
        values: "_x4 5x90"
      - series: 'corosync_crashes_total{cluster_name="c",node_name="new-journal"}'
        values: "5x4 0x90"
    alert_rule_test:
      - { eval_time: 4m, alertname: CorosyncCrashed, exp_alerts: [] }
      - eval_time: 30m
        alertname: CorosyncCrashed
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: restarted }
            exp_annotations:
              summary: Corosync crashed on a node of cluster c.
              description: Corosync on node restarted of cluster c crashed or was killed. It may be running again.
              runbook_url: CorosyncCrashed.md
          - exp_labels: { severity: warning, cluster_name: c, node_name: fenced }
            exp_annotations:
              summary: Corosync crashed on a node of cluster c.
              description: Corosync on node fenced of cluster c crashed or was killed. It may be running again.
              runbook_url: CorosyncCrashed.md
      - { eval_time: 67m, alertname: CorosyncCrashed, exp_alerts: [] }

  - name: CorosyncNotScheduled fires for three scheduling pauses within an hour, but not for one
    interval: 15s
    input_series:
      - series: 'corosync_scheduling_pauses_total{cluster_name="c",node_name="n1"}'
        values: "0x10 1x10 2x10 3x300"
      - series: 'corosync_scheduling_pauses_total{cluster_name="c",node_name="n2"}'
        values: "0x10 1x320"
    alert_rule_test:
      - { eval_time: 5m, alertname: CorosyncNotScheduled, exp_alerts: [] }
      - eval_time: 10m
        alertname: CorosyncNotScheduled
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
            exp_annotations:
              summary: Corosync is repeatedly starved of CPU time on a node of cluster c.
              description: "Corosync on node n1 of cluster c got no CPU time for most of a token timeout, several times in the last hour."
              runbook_url: CorosyncNotScheduled.md

  - name: VotequorumExporterDown fires for a member whose exporter is missing or refused, but not for a node that is off
    interval: 15s
    input_series:
      - series: 'votequorum_up{cluster_name="c",node_name="n1"}'
        values: "1x64"
      - series: 'votequorum_up{cluster_name="c",node_name="refused"}'
        values: "1x4 0x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n1",state="member"}'
        values: "1x64"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="refused",state="member"}'
        values: "1x64"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="without",state="member"}'
        values: "_x4 1x60"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="off",state="member"}'
        values: "0x64"
    alert_rule_test:
      - { eval_time: 10m, alertname: VotequorumExporterDown, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumExporterDown
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: refused
              peer_name: refused
            exp_annotations:
              summary: A node of cluster c is not monitored.
              description: "Node refused of cluster c is running, but there is no data from its exporter. A quorum loss there may go unnoticed."
              runbook_url: VotequorumExporterDown.md
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: without
              peer_name: without
            exp_annotations:
              summary: A node of cluster c is not monitored.
              description: "Node without of cluster c is running, but there is no data from its exporter. A quorum loss there may go unnoticed."
              runbook_url: VotequorumExporterDown.md

  - name: VotequorumLabelsClash names each job whose targets replace a name, and their exporters do not count as down
    interval: 1m
    input_series:
      - series: 'votequorum_up{job="nodes",cluster_name="c",node_name="n1.example.com",exported_node_name="n1"}'
        values: "1x10 stale 1"
      - series: 'votequorum_node_state{job="nodes",cluster_name="c",node_name="n1.example.com",exported_node_name="n1",peer_name="n1",state="member"}'
        values: "1x10 stale 1"
      - series: 'votequorum_up{job="clusters",cluster_name="prod",node_name="n1",exported_cluster_name="d"}'
        values: "1x10 stale 1"
      - series: 'votequorum_up{job="plain",cluster_name="e",node_name="n1"}'
        values: "1x12"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumLabelsClash, exp_alerts: [] }
      - { eval_time: 11m, alertname: VotequorumExporterDown, exp_alerts: [] }
      - eval_time: 11m
        alertname: VotequorumLabelsClash
        exp_alerts:
          - exp_labels: { severity: warning, job: nodes }
            exp_annotations:
              summary: A target label replaces the name of a cluster or node.
              description: "Targets of job nodes have a label cluster_name or node_name, which replaces the one from corosync. The rules can then miss a split brain or a dead cluster. Drop that label from the targets."
              runbook_url: VotequorumLabelsClash.md
          - exp_labels: { severity: warning, job: clusters }
            exp_annotations:
              summary: A target label replaces the name of a cluster or node.
              description: "Targets of job clusters have a label cluster_name or node_name, which replaces the one from corosync. The rules can then miss a split brain or a dead cluster. Drop that label from the targets."
              runbook_url: VotequorumLabelsClash.md

  - name: VotequorumTargetsNeverScraped has an alert for each target, so that an open one hides no other
    interval: 15s
    input_series:
      - { series: 'up{job="votequorum",instance="a"}', values: "0x64" }
      - series: 'up{job="ha",instance="n1:10064"}'
        values: "0x64"
      - series: 'up{job="ha",instance="n2:10064"}'
        values: "0x64"
      - series: 'up{job="ha",instance="late:10064"}'
        values: "0x20 1x44"
      - series: 'up{job="node",instance="n1:9100"}'
        values: "0x64"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumTargetsNeverScraped, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumTargetsNeverScraped
        exp_alerts:
          - exp_labels: { severity: warning, job: ha, instance: "n1:10064" }
            exp_annotations:
              summary: Prometheus has never reached some exporters.
              description: "Prometheus cannot scrape n1:10064 of job ha, and does not know its cluster. A cluster of which no node is scraped can die without a page. Prometheus' Targets page shows the error."
              runbook_url: VotequorumTargetsNeverScraped.md
          - exp_labels: { severity: warning, job: ha, instance: "n2:10064" }
            exp_annotations:
              summary: Prometheus has never reached some exporters.
              description: "Prometheus cannot scrape n2:10064 of job ha, and does not know its cluster. A cluster of which no node is scraped can die without a page. Prometheus' Targets page shows the error."
              runbook_url: VotequorumTargetsNeverScraped.md
          - exp_labels: { severity: warning, job: votequorum, instance: "a" }
            exp_annotations:
              summary: Prometheus has never reached some exporters.
              description: "Prometheus cannot scrape a of job votequorum, and does not know its cluster. A cluster of which no node is scraped can die without a page. Prometheus' Targets page shows the error."
              runbook_url: VotequorumTargetsNeverScraped.md

  - name: VotequorumAlertmanagerMissing names a node without one, unless it gets one in 10 minutes or no node has any
    interval: 1m
    input_series:
      - { series: 'votequorum_up{cluster_name="c",node_name="n1"}', values: "1x15" }
      - { series: 'votequorum_alerts_pending{cluster_name="c",node_name="n1",alertmanager="am1"}', values: "0x15" }
      - { series: 'votequorum_up{cluster_name="c",node_name="n2"}', values: "1x15" }
      - { series: 'votequorum_up{cluster_name="c",node_name="late"}', values: "1x15" }
      - {
          series: 'votequorum_alerts_pending{cluster_name="c",node_name="late",alertmanager="am1"}',
          values: "_x10 0x5",
        }
      - { series: 'votequorum_up{cluster_name="none",node_name="n1"}', values: "1x15" }
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumAlertmanagerMissing, exp_alerts: [] }
      - eval_time: 10m
        alertname: VotequorumAlertmanagerMissing
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: n2 }
            exp_annotations:
              summary: A node of cluster c has no Alertmanager.
              description: "Node n2 of cluster c sends to no Alertmanager, although other nodes do. If it loses quorum and is fenced, that may not page anyone."
              runbook_url: VotequorumAlertmanagerMissing.md

  - name: VotequorumClusterUnknown fires if corosync has always refused an exporter, but not just after its start
    interval: 15s
    input_series:
      - series: 'votequorum_up{instance="refused:10064",cluster_name="",node_name=""}'
        values: "0x64"
      - series: 'votequorum_up{instance="new:10064",cluster_name="",node_name=""}'
        values: "0x2 stale"
      - series: 'votequorum_up{instance="new:10064",cluster_name="c",node_name="n1"}'
        values: "_x2 1x60"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumClusterUnknown, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumClusterUnknown
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: "refused:10064"
            exp_annotations:
              summary: An exporter does not know its cluster's name.
              description: "The exporter at refused:10064 has never reached corosync, or totem.cluster_name is not set. The alerting rules do not cover this node."
              runbook_url: VotequorumClusterUnknown.md

  - name: VotequorumAlertsNotDelivered fires if Alertmanager keeps refusing an alert, but not if a retry succeeds
    interval: 15s
    input_series:
      - series: 'votequorum_alerts_pending{cluster_name="c",node_name="n1",alertmanager="http://am1:9093"}'
        values: "0x4 1x60"
      - series: 'votequorum_alerts_pending{cluster_name="c",node_name="n1",alertmanager="http://am2:9093"}'
        values: "0x4 1 0x60"
    alert_rule_test:
      - { eval_time: 11m, alertname: VotequorumAlertsNotDelivered, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumAlertsNotDelivered
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
              alertmanager: "http://am1:9093"
            exp_annotations:
              summary: A node of cluster c cannot reach an Alertmanager.
              description: "Node n1 of cluster c cannot send alerts to http://am1:9093. A quorum loss may not page anyone."
              runbook_url: VotequorumAlertsNotDelivered.md

  - name: VotequorumJournalFailing fires for a full disk, but not for one failed write
    interval: 15s
    input_series:
      - series: 'votequorum_journal_errors_total{cluster_name="c",node_name="n1"}'
        values: "0x4 1+1x60"
      - series: 'votequorum_journal_errors_total{cluster_name="c",node_name="n2"}'
        values: "0x4 1x60"
    alert_rule_test:
      - { eval_time: 11m, alertname: VotequorumJournalFailing, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumJournalFailing
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
            exp_annotations:
              summary: An exporter in cluster c cannot write its journal.
              description: "The exporter on node n1 of cluster c cannot write its journal. Counters and firing alerts would not survive a restart."
              runbook_url: VotequorumJournalFailing.md

  - name: CorosyncLinkDegraded fires for a link that loses pings, and for one that becomes slow
    interval: 15s
    input_series:
      - series: 'corosync_knet_link_pings_sent_total{cluster_name="c",node_name="n1",peer_name="n2",link="0"}'
        values: "0+20x80"
      - series: 'corosync_knet_link_pings_answered_total{cluster_name="c",node_name="n1",peer_name="n2",link="0"}'
        values: "0+18x80"
      - series: 'corosync_knet_link_latency_seconds{cluster_name="c",node_name="n1",peer_name="n2",link="1"}'
        values: "0.0002+0.0001x80"
      - series: 'corosync_knet_link_recent_latency_seconds{cluster_name="c",node_name="n1",peer_name="n2",link="1"}'
        values: "0.0002 0.02x80"
    alert_rule_test:
      - { eval_time: 10m, alertname: CorosyncLinkDegraded, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncLinkDegraded
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
              peer_name: n2
              link: "0"
            exp_annotations:
              summary: A link to a node of cluster c is losing packets or is slow.
              description: "Link 0 of node n2 of cluster c has been degraded for 10 minutes or more. It lost up to 10% of its pings."
              runbook_url: CorosyncLinkDegraded.md
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
              peer_name: n2
              link: "1"
            exp_annotations:
              summary: A link to a node of cluster c is losing packets or is slow.
              description: "Link 1 of node n2 of cluster c has been degraded for 10 minutes or more. Its round-trip time rose to 20 ms."
              runbook_url: CorosyncLinkDegraded.md

  - name: CorosyncRetransmitting fires for constant retransmits, but not without a count of the messages
    interval: 15s
    input_series:
      - series: 'corosync_totem_retransmits_total{cluster_name="c"}'
        values: "0+30x80"
      - series: 'corosync_totem_messages_received_total{cluster_name="c"}'
        values: "0+300x80"
      - series: 'corosync_totem_retransmits_total{cluster_name="uncounted"}'
        values: "0+30x80"
    alert_rule_test:
      - { eval_time: 10m, alertname: CorosyncRetransmitting, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncRetransmitting
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
            exp_annotations:
              summary: Cluster c is constantly retransmitting messages.
              description: "Cluster c has been retransmitting up to 10% of its messages for 10 minutes or more. Packets between its nodes are being lost."
              runbook_url: CorosyncRetransmitting.md

  - name: CorosyncTokenLate fires if the token is late three times, or lost once
    interval: 15s
    input_series:
      - series: 'corosync_totem_token_timeout_seconds{cluster_name="late"}'
        values: "4x80"
      - series: 'corosync_totem_token_longest_gap_seconds{cluster_name="late"}'
        values: "0x4 3x30 0x50"
      - series: 'corosync_totem_token_gaps_total{cluster_name="late",over="0.5"}'
        values: "0x4 1x4 2x4 3x70"
      - series: 'corosync_totem_token_timeout_seconds{cluster_name="lost"}'
        values: "4x80"
      - series: 'corosync_totem_token_longest_gap_seconds{cluster_name="lost"}'
        values: "0x4 5x20 0x60"
      - series: 'corosync_totem_token_gaps_total{cluster_name="lost",over="1"}'
        values: "0x4 1x80"
    alert_rule_test:
      - { eval_time: 10m, alertname: CorosyncTokenLate, exp_alerts: [] }
      - eval_time: 15m
        alertname: CorosyncTokenLate
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: late
            exp_annotations:
              summary: Cluster late stalled and came close to losing a node.
              description: "The token of cluster late was late several times in the last hour. The longest stall took 75% of the token timeout. A longer one can get a node fenced."
              runbook_url: CorosyncTokenLate.md
          - exp_labels:
              severity: warning
              cluster_name: lost
            exp_annotations:
              summary: Cluster lost stalled and came close to losing a node.
              description: "Cluster lost lost its token in the last hour, and re-formed with the same members. The longest stall took 125% of the token timeout. A longer one can get a node fenced."
              runbook_url: CorosyncTokenLate.md

  - name: CorosyncRingFaulty fires for a ring of corosync 2 that stays faulty, but not for one that recovers
    interval: 15s
    input_series:
      - series: 'corosync_rrp_ring_faulty{cluster_name="c",node_name="n1",ring="0"}'
        values: "1x4 0x60"
      - series: 'corosync_rrp_ring_faulty{cluster_name="c",node_name="n1",ring="1"}'
        values: "0x4 1x60"
      - series: 'corosync_rrp_ring_faulty{cluster_name="c",node_name="n2",ring="1"}'
        values: "0x4 1x60"
    alert_rule_test:
      - { eval_time: 11m, alertname: CorosyncRingFaulty, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncRingFaulty
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              ring: "1"
            exp_annotations:
              summary: A redundant ring of cluster c is faulty.
              description: "Corosync has marked ring 1 of cluster c as faulty. The cluster now depends on its other ring."
              runbook_url: CorosyncRingFaulty.md

  - name: VotequorumWebhookFailing fires for a webhook that keeps failing, but not for one failure or an Alertmanager
    interval: 15s
    input_series:
      - series: 'votequorum_receiver_healthy{cluster_name="c",node_name="n1",kind="webhook",receiver="https://ntfy"}'
        values: "1x4 0x60"
      - series: 'votequorum_receiver_healthy{cluster_name="c",node_name="n1",kind="heartbeat",receiver="https://ping"}'
        values: "1x4 0x4 1x60"
      - series: 'votequorum_receiver_healthy{cluster_name="c",node_name="n1",kind="alertmanager",receiver="http://am1"}'
        values: "0x64"
    alert_rule_test:
      - { eval_time: 11m, alertname: VotequorumWebhookFailing, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumWebhookFailing
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
              kind: webhook
              receiver: "https://ntfy"
            exp_annotations:
              summary: A node of cluster c cannot reach a webhook or heartbeat URL.
              description: "The last request from node n1 of cluster c to the webhook URL at https://ntfy failed."
              runbook_url: VotequorumWebhookFailing.md

  - name: VotequorumScrapesTooRare fires for scrapes every 2 minutes, but not every minute
    interval: 1m
    input_series:
      - series: 'votequorum_up{cluster_name="rare",node_name="n1"}'
        values: "1 _ 1 _ 1 _ 1 _ 1 _ 1 _ 1 _ 1 _ 1 _ 1 _ 1"
      - series: 'votequorum_up{cluster_name="default",node_name="n1"}'
        values: "1x20"
    alert_rule_test:
      - { eval_time: 19m, alertname: VotequorumScrapesTooRare, exp_alerts: [] }
      - eval_time: 20m
        alertname: VotequorumScrapesTooRare
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: rare
            exp_annotations:
              summary: Cluster rare is scraped too rarely for its alerts to work.
              description: "The nodes of cluster rare are scraped less than once a minute, so the rules can page falsely or miss a quorum loss. Set scrape_interval to 60s or less."
              runbook_url: VotequorumScrapesTooRare.md

  - name: VotequorumConfigInvalid fires for an invalid receiver or web configuration, but not if fixed after 5 minutes
    interval: 15s
    input_series:
      - series: 'votequorum_exporter_config_last_reload_successful{cluster_name="c",node_name="n1"}'
        values: "0x60"
      - series: 'votequorum_exporter_config_last_reload_successful{cluster_name="c",node_name="n2"}'
        values: "1x60"
      - series: 'votequorum_exporter_web_config_last_reload_successful{cluster_name="c",node_name="n2"}'
        values: "0x60"
      - series: 'votequorum_exporter_config_last_reload_successful{cluster_name="c",node_name="n3"}'
        values: "0x20 1x40"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumConfigInvalid, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumConfigInvalid
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
            exp_annotations:
              summary: An exporter in cluster c cannot load its configuration.
              description: "A configuration file of the exporter on node n1 of cluster c is invalid or unreadable. The exporter runs on an older one, or lacks receivers."
              runbook_url: VotequorumConfigInvalid.md
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n2
            exp_annotations:
              summary: An exporter in cluster c cannot load its configuration.
              description: "A configuration file of the exporter on node n2 of cluster c is invalid or unreadable. The exporter runs on an older one, or lacks receivers."
              runbook_url: VotequorumConfigInvalid.md

  - name: VotequorumCertificateExpiring fires with 13 days of a year or 1 of 6 days left, but not with 15 or 2
    interval: 15s
    input_series:
      - series: 'votequorum_exporter_certificate_not_before_timestamp_seconds{cluster_name="c",node_name="n1",certificate="server certificate"}'
        values: "-30412800x60"
      - series: 'votequorum_exporter_certificate_not_after_timestamp_seconds{cluster_name="c",node_name="n1",certificate="server certificate"}'
        values: "1123200x60"
      - series: 'votequorum_exporter_certificate_not_before_timestamp_seconds{cluster_name="c",node_name="n2",certificate="server certificate"}'
        values: "-30240000x60"
      - series: 'votequorum_exporter_certificate_not_after_timestamp_seconds{cluster_name="c",node_name="n2",certificate="server certificate"}'
        values: "1296000x60"
      - series: 'votequorum_exporter_certificate_not_before_timestamp_seconds{cluster_name="c",node_name="n3",certificate="server certificate"}'
        values: "-432000x60"
      - series: 'votequorum_exporter_certificate_not_after_timestamp_seconds{cluster_name="c",node_name="n3",certificate="server certificate"}'
        values: "86400x60"
      - series: 'votequorum_exporter_certificate_not_before_timestamp_seconds{cluster_name="c",node_name="n4",certificate="server certificate"}'
        values: "-345600x60"
      - series: 'votequorum_exporter_certificate_not_after_timestamp_seconds{cluster_name="c",node_name="n4",certificate="server certificate"}'
        values: "172800x60"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumCertificateExpiring, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumCertificateExpiring
        exp_alerts:
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n1
              certificate: server certificate
            exp_annotations:
              summary: A certificate of an exporter in cluster c needs to be renewed.
              description: "The server certificate on node n1 of cluster c expires within two weeks, or has expired."
              runbook_url: VotequorumCertificateExpiring.md
          - exp_labels:
              severity: warning
              cluster_name: c
              node_name: n3
              certificate: server certificate
            exp_annotations:
              summary: A certificate of an exporter in cluster c needs to be renewed.
              description: "The server certificate on node n3 of cluster c expires within two weeks, or has expired."
              runbook_url: VotequorumCertificateExpiring.md

  - name: CorosyncQuorumForced fires once for a cluster, but not if the nodes are back after 5 minutes
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="c",node_name="n1",code="expected-votes-lowered",severity="warning"}'
        values: "1x15"
      - series: 'votequorum_finding{cluster_name="c",node_name="n2",code="expected-votes-lowered",severity="warning"}'
        values: "1x15"
      - { series: 'votequorum_highest_expected_votes{cluster_name="c",node_name="n1"}', values: "3x15" }
      - { series: 'votequorum_configured_votes{cluster_name="c",node_name="n1"}', values: "5x15" }
      - { series: 'votequorum_quorum_votes{cluster_name="c",node_name="n1"}', values: "2x15" }
      - series: 'votequorum_finding{cluster_name="back",node_name="n1",code="expected-votes-lowered",severity="warning"}'
        values: "1x5 stale"
    alert_rule_test:
      - { eval_time: 9m, alertname: CorosyncQuorumForced, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncQuorumForced
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c }
            exp_annotations:
              summary: The quorum of cluster c was forced by hand.
              description: "The votes or expected votes of cluster c were changed by hand, so a minority can have quorum. Expected votes: 3. Configured votes: 5. Votes needed for quorum: 2. If the missing nodes run without a connection to the others, both sides can run the services. Run 'votequorum-exporter status --cluster' on a node to see the current state."
              runbook_url: CorosyncQuorumForced.md

  - name: CorosyncExpectedVotesTooHigh fires for raised votes, but not for a missing node that is known
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="c",node_name="n1",code="expected-votes-raised",severity="warning"}'
        values: "1x15"
      - { series: 'votequorum_highest_expected_votes{cluster_name="c",node_name="n1"}', values: "7x15" }
      - { series: 'votequorum_configured_votes{cluster_name="c",node_name="n1"}', values: "3x15" }
      - { series: 'votequorum_quorum_votes{cluster_name="c",node_name="n1"}', values: "4x15" }
      - series: 'votequorum_finding{cluster_name="off",node_name="n1",code="node-missing",severity="warning"}'
        values: "1x15"
      - series: 'votequorum_node_state{cluster_name="off",node_name="n1",peer_name="n2",state="member"}'
        values: "0x15"
    alert_rule_test:
      - { eval_time: 9m, alertname: CorosyncExpectedVotesTooHigh, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncExpectedVotesTooHigh
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c }
            exp_annotations:
              summary: Cluster c expects more votes than its nodes have.
              description: "Cluster c expects votes that belong to none of its known nodes, so it can lose quorum sooner than it should, possibly with the next reboot. Expected votes: 7. Configured votes: 3. Votes needed for quorum: 4."
              runbook_url: CorosyncExpectedVotesTooHigh.md

  - name: CorosyncSplitBrainPossible names the setting, and ignores an expected_votes that is harmless
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="low",node_name="n1",code="expected-votes-overridden",severity="warning"}'
        values: "1x15"
      - { series: 'votequorum_highest_expected_votes{cluster_name="low",node_name="n1"}', values: "3x15" }
      - { series: 'votequorum_configured_votes{cluster_name="low",node_name="n1"}', values: "4x15" }
      - { series: 'votequorum_quorum_votes{cluster_name="low",node_name="n1"}', values: "2x15" }
      - series: 'votequorum_finding{cluster_name="grown",node_name="n1",code="two-node-misused",severity="warning"}'
        values: "1x15"
      - series: 'votequorum_finding{cluster_name="harmless",node_name="n1",code="expected-votes-overridden",severity="info"}'
        values: "1x15"
    alert_rule_test:
      - { eval_time: 9m, alertname: CorosyncSplitBrainPossible, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncSplitBrainPossible
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: low, code: expected-votes-overridden }
            exp_annotations:
              summary: The configuration of cluster low allows a split brain.
              description: "In corosync.conf of cluster low, expected_votes is too low for the node list. Two partitions can have quorum at the same time. Expected votes: 3. Configured votes: 4. Votes needed for quorum: 2."
              runbook_url: CorosyncSplitBrainPossible.md
          - exp_labels: { severity: warning, cluster_name: grown, code: two-node-misused }
            exp_annotations:
              summary: The configuration of cluster grown allows a split brain.
              description: "In corosync.conf of cluster grown, two_node is set for more than two nodes. Two partitions can have quorum at the same time."
              runbook_url: CorosyncSplitBrainPossible.md

  - name: CorosyncPathDown fires for a link that stays down, but not if it is back after 5 minutes
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="c",node_name="n1",code="link-down",severity="warning"}'
        values: "1x15"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n1",peer_name="n2",link="1"}'
        values: "0x15"
      - series: 'corosync_knet_link_connected{cluster_name="c",node_name="n3",peer_name="n2",link="1"}'
        values: "1x15"
      - series: 'votequorum_node_state{cluster_name="c",node_name="n1",peer_name="n2",state="member"}'
        values: "1x15"
      - series: 'corosync_knet_link_connected{cluster_name="back",node_name="n1",peer_name="n2",link="1"}'
        values: "0x5 1x10"
      - series: 'votequorum_node_state{cluster_name="back",node_name="n1",peer_name="n2",state="member"}'
        values: "1x15"
      - series: 'votequorum_finding{cluster_name="back",node_name="n1",code="link-down",severity="warning"}'
        values: "1x5 stale"
    alert_rule_test:
      - { eval_time: 9m, alertname: CorosyncPathDown, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncPathDown
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: n1 }
            exp_annotations:
              summary: A link is down between some nodes of cluster c.
              description: "Node n1 of cluster c cannot reach another member over a link that works between other nodes."
              runbook_url: CorosyncPathDown.md

  - name: VotequorumAlertingFailing fires for errors that go on, but not for a single one
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="c",node_name="n1",code="alerting-failed",severity="warning"}'
        values: "1x15"
      - series: 'votequorum_finding{cluster_name="once",node_name="n1",code="alerting-failed",severity="warning"}'
        values: "1x5 stale"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumAlertingFailing, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumAlertingFailing
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: n1 }
            exp_annotations:
              summary: The alerting of an exporter in cluster c keeps failing.
              description: "Alerting in the exporter on node n1 of cluster c keeps failing with an internal error. The node may not report a quorum loss itself."
              runbook_url: VotequorumAlertingFailing.md

  - name: VotequorumListenAddressMissing fires for an address that stays away, but not for one that comes late
    interval: 1m
    input_series:
      - series: 'votequorum_finding{cluster_name="c",node_name="n1",code="listen-address-missing",severity="warning"}'
        values: "1x15"
      - series: 'votequorum_finding{cluster_name="late",node_name="n1",code="listen-address-missing",severity="warning"}'
        values: "1x2 stale"
    alert_rule_test:
      - { eval_time: 9m, alertname: VotequorumListenAddressMissing, exp_alerts: [] }
      - eval_time: 12m
        alertname: VotequorumListenAddressMissing
        exp_alerts:
          - exp_labels: { severity: warning, cluster_name: c, node_name: n1 }
            exp_annotations:
              summary: An exporter in cluster c cannot listen on one of its addresses.
              description: "The exporter on node n1 of cluster c is configured to listen on an address that the host does not have."
              runbook_url: VotequorumListenAddressMissing.md

  - name: CorosyncManyClustersDown fires for five clusters that go down together, but not for one that follows later
    interval: 1m
    input_series:
      - series: 'votequorum_up{instance="a",cluster_name="a"}'
        values: "1x15"
      - series: 'votequorum_up{instance="b",cluster_name="b"}'
        values: "1x15"
      - series: 'votequorum_up{instance="c",cluster_name="c"}'
        values: "1x15"
      - series: 'votequorum_up{instance="d",cluster_name="d"}'
        values: "1x15"
      - series: 'votequorum_up{instance="e",cluster_name="e"}'
        values: "1x15"
      - series: 'votequorum_up{instance="later",cluster_name="later"}'
        values: "1x15"
      - series: 'votequorum_quorate{instance="later",cluster_name="later"}'
        values: "1x5 0x10"
    alert_rule_test:
      - { eval_time: 1m, alertname: CorosyncManyClustersDown, exp_alerts: [] }
      - eval_time: 12m
        alertname: CorosyncManyClustersDown
        exp_alerts:
          - exp_labels: { severity: critical, cluster_name: a }
            exp_annotations:
              summary: Many clusters are down at once, or Prometheus cannot reach them.
              description: "Cluster a is one of five or more that stopped reporting quorum at the same time."
              runbook_url: CorosyncManyClustersDown.md
          - exp_labels: { severity: critical, cluster_name: b }
            exp_annotations:
              summary: Many clusters are down at once, or Prometheus cannot reach them.
              description: "Cluster b is one of five or more that stopped reporting quorum at the same time."
              runbook_url: CorosyncManyClustersDown.md
          - exp_labels: { severity: critical, cluster_name: c }
            exp_annotations:
              summary: Many clusters are down at once, or Prometheus cannot reach them.
              description: "Cluster c is one of five or more that stopped reporting quorum at the same time."
              runbook_url: CorosyncManyClustersDown.md
          - exp_labels: { severity: critical, cluster_name: d }
            exp_annotations:
              summary: Many clusters are down at once, or Prometheus cannot reach them.
              description: "Cluster d is one of five or more that stopped reporting quorum at the same time."
              runbook_url: CorosyncManyClustersDown.md
          - exp_labels: { severity: critical, cluster_name: e }
            exp_annotations:
              summary: Many clusters are down at once, or Prometheus cannot reach them.
              description: "Cluster e is one of five or more that stopped reporting quorum at the same time."
              runbook_url: CorosyncManyClustersDown.md
