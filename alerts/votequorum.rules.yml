# Alerts for corosync clusters, on the metrics of votequorum-exporter. Prometheus >= 2.42, scraping every 30 s or more often.
#
# Critical pages somebody: a node or a cluster has no quorum, or loses it with the next failure. Warning is a ticket,
# after 10 minutes, so that reboots and restarts do not raise one.
#
# cluster_name must be unique within one Prometheus, and all nodes of a cluster must be targets of the same one.
# node_name is the affected node, so one silence covers all alerts of a node.
groups:
  - name: corosync
    interval: 15s
    rules:
      # The cluster of each target. Kept from the last scrape while the target is down, until it is removed from the
      # configuration. last_over_time covers a downtime of Prometheus itself.
      - record: instance:votequorum_cluster:last
        expr: |
          (
            group by (job, instance, cluster_name) (votequorum_up{cluster_name!=""})
            or on (job, instance) instance:votequorum_cluster:last
            or on (job, instance) last_over_time(instance:votequorum_cluster:last[6h])
          )
          and on (job, instance) up

      # Pairs of nodes that both have quorum, and list each other as not a member. Clusters with the same name have
      # different nodes. The other half of the expression is the same with node_name and peer_name swapped.
      - record: cluster:votequorum_split_brain_pairs:count
        expr: |
          count by (cluster_name) (
            (votequorum_node_state{cluster_name!="",state="member"} == 0 and on (cluster_name, node_name) votequorum_quorate == 1)
            and on (cluster_name, node_name, peer_name)
            label_replace(label_replace(label_replace(
              votequorum_node_state{state="member"} == 0 and on (cluster_name, node_name) votequorum_quorate == 1,
              "other", "$1", "node_name", "(.*)"), "node_name", "$1", "peer_name", "(.*)"), "peer_name", "$1", "other", "(.*)")
          )

      # No node reports quorum. Ends as soon as one does, so that it pages nobody when a silence for planned work ends.
      - alert: CorosyncClusterDown
        expr: |
          group by (cluster_name) (instance:votequorum_cluster:last)
          unless max by (cluster_name) (votequorum_quorate) == 1
        for: 90s
        labels: { severity: critical }
        annotations:
          summary: A whole cluster is down, or Prometheus cannot reach it.
          description: |-
            {{ if query (printf "votequorum_up{cluster_name=%q}" $labels.cluster_name) -}}
            No reachable node of cluster {{ $labels.cluster_name }} has quorum, so its services are stopped. Check corosync and the network between the nodes.
            {{- else -}}
            Prometheus cannot reach any node of cluster {{ $labels.cluster_name }}. Either the cluster has lost power or its network, or only the connection from Prometheus is down.
            {{- end }}
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncClusterDown.md

      # A node that loses quorum sends this alert itself (source="node"). The rule covers nodes that boot without quorum or
      # cannot reach Alertmanager. 1m, because every node boots without quorum.
      - alert: CorosyncQuorumLost
        expr: max by (cluster_name, node_name) (votequorum_quorate{cluster_name!=""}) == 0
        for: 1m
        labels: { severity: critical, source: rules }
        annotations:
          summary: A cluster node has no quorum.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} has no quorum: its services are blocked, and it may be fenced."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQuorumLost.md

      # Sent by the nodes as well (source="node"), because a cluster manager may reset all of them after a minute.
      - alert: CorosyncMembershipStuck
        expr: max by (cluster_name, node_name) (votequorum_sync_blocked_seconds{cluster_name!=""}) > 0
        labels: { severity: critical, source: rules }
        annotations:
          summary: Cluster membership is stuck.
          description: "Membership has been stuck for {{ humanizeDuration $value }} on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }}. Everything that depends on the cluster is blocked, even if corosync reports quorum, and nodes may be reset."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncMembershipStuck.md

      # All nodes that answer have quorum, but the next failure stops the cluster. One missing voter is only a ticket. Small
      # clusters that never tolerate a failure are not affected, because no voter is missing. Not while the last nodes boot
      # after the whole cluster was down, and not for the halves of a split brain, which must not be connected.
      - alert: CorosyncQuorumAtRisk
        expr: |
          min by (cluster_name) (votequorum_missing_voters{cluster_name!=""}) >= 2
          and max by (cluster_name) (votequorum_node_failures_tolerated) == 0
          and min by (cluster_name) (votequorum_quorate) == 1
          unless on (cluster_name) last_over_time(ALERTS{alertname="CorosyncClusterDown",alertstate="firing"}[5m])
          unless on (cluster_name) cluster:votequorum_split_brain_pairs:count
        for: 90s
        labels: { severity: critical }
        annotations:
          summary: A cluster is one failure away from losing quorum.
          description: "Cluster {{ $labels.cluster_name }} has quorum, but {{ $value }} of its voters (nodes or the quorum device) are missing. One more failure stops the cluster."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQuorumAtRisk.md

      - alert: CorosyncSplitBrain
        expr: cluster:votequorum_split_brain_pairs:count > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Two partitions of one cluster have quorum.
          description: "Two partitions of cluster {{ $labels.cluster_name }} have quorum at the same time. Both may be running the same services and writing to the same data."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncSplitBrain.md

  # Evaluated every minute, which halves the load of Prometheus. Tickets can wait.
  - name: corosync-tickets
    interval: 1m
    rules:
      # No node sees it as a member. A node that is cut off but answers sees itself: that is CorosyncQuorumLost.
      - alert: CorosyncNodeLost
        expr: max by (cluster_name, peer_name) (votequorum_node_state{state="member"}) == 0
        for: 10m
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A cluster node is down.
          description: "Node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} is down or cut off, or corosync is not running on it."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncNodeLost.md

      # The loss ended before any Alertmanager accepted the alert. Not if a rule has already reported the node.
      - alert: CorosyncQuorumLostUnnoticed
        expr: |
          max by (cluster_name, node_name) (increase(votequorum_alerts_missed_total[1h])) > 0
          unless on (cluster_name, node_name)
            last_over_time(ALERTS{alertname=~"CorosyncNodeLost|CorosyncQuorumLost", alertstate="firing"}[1h])
        labels: { severity: warning }
        annotations:
          summary: A cluster node lost quorum and could not send an alert in time.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} lost quorum in the last hour, and regained it before any Alertmanager accepted its alert."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQuorumLostUnnoticed.md

      # qnetd.rules.yml, if loaded, has the cause when no node of the cluster is connected to the quorum device.
      - alert: CorosyncQdeviceNotVoting
        expr: |
          count by (cluster_name) (corosync_qdevice_configured == 1 and votequorum_qdevice_cast_vote == 0)
          unless on (cluster_name) instance:corosync_qnetd_cluster:last <= 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A cluster's quorum device is not voting.
          description: "The quorum device of cluster {{ $labels.cluster_name }} is not voting for {{ $value }} of its nodes."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQdeviceNotVoting.md

      # Disconnected for a node that sees the other one as a member, over another link, and connected for none. A link that
      # came up within 5 minutes is flapping, even if each scrape finds it down.
      - alert: CorosyncLinkDown
        expr: |
          min by (cluster_name, peer_name, link) (
            corosync_knet_link_connected == 0
            and on (cluster_name, node_name, peer_name) votequorum_node_state{state="member"} == 1
          )
          unless on (cluster_name, peer_name, link) corosync_knet_link_connected == 1
          unless on (cluster_name, peer_name, link) increase(corosync_knet_link_up_total[5m]) > 0
        for: 10m
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A link to a cluster node is down.
          description: "No other node can reach node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} over link {{ $labels.link }}."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncLinkDown.md

      # The node whose link most other nodes see flapping. With two nodes, or one bad path, it is both. They do not count
      # all flaps at the same time: `for` waits until they agree.
      - alert: CorosyncLinkFlapping
        expr: |
          count by (cluster_name, peer_name, link) (increase(corosync_knet_link_down_total[15m]) >= 5)
          == on (cluster_name, link) group_left
          max by (cluster_name, link) (count by (cluster_name, peer_name, link) (increase(corosync_knet_link_down_total[15m]) >= 5))
        for: 2m
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A link to a cluster node is flapping.
          description: "Link {{ $labels.link }} of node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} went down at least 5 times in 15 minutes, as seen by {{ $value }} of its peers."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncLinkFlapping.md

      - alert: CorosyncConfigMismatch
        expr: max by (cluster_name) (corosync_config_hash) != min by (cluster_name) (corosync_config_hash)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The nodes of a cluster are running with different configurations.
          description: "The nodes of cluster {{ $labels.cluster_name }} differ in config_version, node list or expected votes, so they may disagree about quorum. This also fires if two clusters share the name."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncConfigMismatch.md

      - alert: CorosyncReloadFailed
        expr: max by (cluster_name, node_name) (corosync_reload_failed) == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A cluster node rejected its new configuration.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} is still running with its old configuration, and corosync may fail to start with the new one."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncReloadFailed.md

      # Each pause took most of a token timeout. After a full one, the other nodes exclude this node.
      - alert: CorosyncNotScheduled
        expr: max by (cluster_name, node_name) (increase(corosync_scheduling_pauses_total[1h])) >= 3
        labels: { severity: warning }
        annotations:
          summary: Corosync is repeatedly starved of CPU time.
          description: "Corosync on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} got no CPU time for most of a token timeout, several times in the last hour."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncNotScheduled.md

      # ---- The exporter itself ---------------------------------------------------------------------------------------

      # Other nodes see it as a member, so corosync runs there, but there is no data from its exporter.
      - alert: VotequorumExporterDown
        expr: |
          label_replace(
            max by (cluster_name, peer_name) (votequorum_node_state{state="member"}) == 1,
            "node_name", "$1", "peer_name", "(.+)"
          )
          unless on (cluster_name, node_name) votequorum_up == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A cluster node is not monitored.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} is running, but there is no data from its exporter. A quorum loss there may go unnoticed."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumExporterDown.md

      # The other alerts need the name to distinguish clusters.
      - alert: VotequorumClusterUnknown
        expr: max by (instance) (votequorum_up{cluster_name=""}) >= 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: An exporter does not know its cluster's name.
          description: "The exporter at {{ $labels.instance }} has never reached corosync, or totem.cluster_name is not set. The alerting rules do not cover this node."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumClusterUnknown.md

      - alert: VotequorumAlertsNotDelivered
        expr: max by (cluster_name, node_name, alertmanager) (votequorum_alerts_pending) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A cluster node cannot reach an Alertmanager.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} cannot send alerts to {{ $labels.alertmanager }}. A quorum loss may not page anyone."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumAlertsNotDelivered.md

      - alert: VotequorumJournalFailing
        expr: max by (cluster_name, node_name) (increase(votequorum_journal_errors_total[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: An exporter cannot write its journal.
          description: "The exporter on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} cannot write its journal. Counters and firing alerts would not survive a restart."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumJournalFailing.md
