# Alerts for corosync clusters, based on the metrics of votequorum-exporter. They need Prometheus 2.42 or newer and a
# scrape interval of at most 30 s. If agents on the nodes push the samples, load push.rules.yml as well.
#
# Critical alerts page someone: a node or a cluster has no quorum, or is one failure away from losing it. Warnings are
# tickets. Most of them wait 10 minutes, so that reboots and restarts do not raise one.
#
# One Prometheus must get the samples of all nodes of a cluster. cluster_name should be unique within it.
# node_name is the affected node, so one silence covers all alerts about a node.
#
# Three patterns recur:
# - `unless instance:votequorum_silence:seconds >= 60` leaves out the last samples of a dead node that pushed them.
# - `unless (OTHER_ALERT unless THIS_ALERT)` keeps an alert from starting while another one covers the same fault. If it
#   is already firing it continues, because it would otherwise be reported as resolved.
# - `increase(x) and max_over_time(x) > min_over_time(x)` requires that the counter really changed. VictoriaMetrics takes
#   the first value of a new series for an increase.
groups:
  - name: corosync
    interval: 15s
    rules:
      # A node that pushes gets no stale markers when it dies, so queries return its last samples for 5 more minutes. Their
      # age does not tell it from a node whose samples arrive late, but whether new ones arrive does. These two series
      # exist only with push.rules.yml. They are in this group so that they are in step with the `for` of its alerts.
      - record: instance:votequorum_newest_sample:timestamp_seconds
        expr: |
          floor(max by (instance, cluster_name, node_name) (timestamp(votequorum_up)))
          and on (cluster_name) instance:votequorum_last_seen:timestamp_seconds

      # For how long no sample has arrived, rounded down to 0, 45 or 60. An alert with `for: 1m` thus fires only if a
      # later sample has confirmed it.
      - record: instance:votequorum_silence:seconds
        expr: |
          45 * (instance:votequorum_newest_sample:timestamp_seconds == bool instance:votequorum_newest_sample:timestamp_seconds offset 45s)
          + 15 * (instance:votequorum_newest_sample:timestamp_seconds == bool instance:votequorum_newest_sample:timestamp_seconds offset 1m)

      # When a target last answered whose `instance` is replaced by metric_relabel_configs. That does not apply to `up`, so
      # any target of the job that is down may be this one. Kept while there is one, for at most a week.
      - record: instance:votequorum_relabelled:timestamp_seconds
        expr: |
          time() * group by (job, instance, cluster_name) (votequorum_up{cluster_name!=""} unless on (job, instance) up)
          or (
            instance:votequorum_relabelled:timestamp_seconds
            or on (job, instance) last_over_time(instance:votequorum_relabelled:timestamp_seconds[6h])
          ) > time() - 7 * 86400
          and on (job) up == 0

      # The cluster of each target. Kept from the last scrape while the target is down or names no cluster, until it is
      # removed from the configuration. last_over_time covers an outage of Prometheus itself.
      - record: instance:votequorum_cluster:last
        expr: |
          group by (job, instance, cluster_name) (
            votequorum_up{cluster_name!=""}
            or instance:votequorum_relabelled:timestamp_seconds
            or instance:votequorum_last_seen:timestamp_seconds > 0
          )
          or (instance:votequorum_cluster:last or on (job, instance) last_over_time(instance:votequorum_cluster:last[6h]))
          and on (job, instance) (up == 0 or up unless on (job, instance) votequorum_up{cluster_name!=""})

      # The nodes that a node with quorum lists as not a member.
      - record: path:votequorum_excluded:count
        expr: |
          count by (cluster_name, node_name, peer_name) (
            votequorum_node_state{cluster_name!="",state="member"} == 0
            and on (instance, cluster_name, node_name) votequorum_quorate == 1
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          )

      # Pairs of nodes that exclude each other. The second half of the expression swaps node_name and peer_name.
      - record: cluster:votequorum_split_brain_pairs:count
        expr: |
          count by (cluster_name) (
            path:votequorum_excluded:count
            and on (cluster_name, node_name, peer_name)
            label_replace(label_replace(label_replace(
              path:votequorum_excluded:count,
              "other", "$1", "node_name", "(.*)"), "node_name", "$1", "peer_name", "(.*)"), "peer_name", "$1", "other", "(.*)")
          )

      # Of clusters that share a name, those in which no node reports quorum. A single node with a configuration of its
      # own is no cluster: it was off when the others got a new one.
      - record: cluster:votequorum_namesakes_down:count
        expr: |
          count by (cluster_name) (
            count_values by (cluster_name) ("config", instance:votequorum_namesake_config:last) > 1
            unless count_values by (cluster_name) ("config",
              instance:votequorum_namesake_config:last
              and on (job, instance, cluster_name, node_name) votequorum_quorate == 1
              unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 45
            )
          )

      # No node reports quorum. Resolves as soon as one does, so that nobody is paged when a maintenance silence expires.
      # 45 s: the page for a cluster that pushed has to arrive within 3 minutes, and `for` outlasts a pause of 2 minutes.
      # The last text has to be true in every case, because `query` returns nothing in Grafana-managed alerting.
      - alert: CorosyncClusterDown
        expr: |
          group by (cluster_name) (instance:votequorum_cluster:last)
          unless on (cluster_name) (
            votequorum_quorate == 1
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 45
          )
          or cluster:votequorum_namesakes_down:count
        for: 90s
        labels: { severity: critical }
        annotations:
          summary: A whole cluster is down, or Prometheus cannot reach it.
          description: |-
            {{ $cluster := printf "{cluster_name=%q}" $labels.cluster_name -}}
            {{ $silent := "on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 45" -}}
            {{ if query (printf "cluster:votequorum_namesakes_down:count%s" $cluster) -}}
            Several clusters are named {{ $labels.cluster_name }}, and in at least one of them no node reports quorum. These nodes do not:
            {{- range query (printf "instance:votequorum_namesake_config:last%s unless on (job, instance, node_name) (votequorum_quorate%s == 1 unless %s)" $cluster $cluster $silent) | sortByLabel "node_name" }} {{ .Labels.node_name }} ({{ .Labels.instance }}){{ end }}.
            {{- else if query (printf "votequorum_up%s unless %s" $cluster $silent) -}}
            No reachable node of cluster {{ $labels.cluster_name }} has quorum, so its services are stopped. Check corosync and the network between the nodes.
            {{- else -}}
            No node of cluster {{ $labels.cluster_name }} reports quorum. Either the cluster has lost power, its network or its quorum, or only its connection to Prometheus is down.
            {{- end }}
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncClusterDown.md

      # A node that loses quorum sends this alert itself (source="node"). The rule covers nodes that boot without quorum or
      # cannot reach Alertmanager. It waits a minute because every node boots without quorum. In a cold start the first
      # nodes wait longer than that, and their last scrape can still say "no quorum" when CorosyncClusterDown resolves.
      - alert: CorosyncQuorumLost
        expr: |
          max by (cluster_name, node_name) (
            votequorum_quorate{cluster_name!=""} == 0
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          )
          unless on (cluster_name) (
            ALERTS{alertname="CorosyncClusterDown", alertstate="firing"}
            unless on (cluster_name) ALERTS{alertname="CorosyncQuorumLost", alertstate="firing"}
          )
        for: 1m
        labels: { severity: critical, source: rules }
        annotations:
          summary: A cluster node has no quorum.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} has no quorum: its services are blocked, and it may be fenced."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQuorumLost.md

      # Sent by the nodes as well (source="node"), because a cluster manager may reset all of them after a minute.
      - alert: CorosyncMembershipStuck
        expr: |
          max by (cluster_name, node_name) (
            votequorum_sync_blocked_seconds{cluster_name!=""} > 0
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          )
        labels: { severity: critical, source: rules }
        annotations:
          summary: Cluster membership is stuck.
          description: "Membership has been stuck for {{ humanizeDuration $value }} on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }}. Everything that depends on the cluster is blocked, even if corosync reports quorum, and nodes may be reset."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncMembershipStuck.md

      # All reachable nodes have quorum, but the next failure stops the cluster. One missing voter is only a ticket. Small
      # clusters that never tolerate a failure are not affected, because no voter is missing. Not while the last nodes boot
      # after the whole cluster was down, and not for the halves of a split brain, which must not be connected.
      # A node that misses no voter has no say: its sample is from before the failure, or from a cluster of the same name.
      - alert: CorosyncQuorumAtRisk
        expr: |
          min by (cluster_name) (
            votequorum_missing_voters{cluster_name!=""} > 0
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          ) >= 2
          unless on (cluster_name) (
            (votequorum_quorate == 0 or votequorum_node_failures_tolerated > 0 and votequorum_missing_voters > 0)
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          )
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

      # No node sees it as a member. A node that is cut off but still scraped sees itself: that is CorosyncQuorumLost.
      # This ticket is in the fast group so that it resolves before CorosyncPeerVanished, which inhibits it.
      - alert: CorosyncNodeLost
        expr: |
          max by (cluster_name, peer_name) (
            votequorum_node_state{state="member"}
            unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
          ) == 0
        for: 10m
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A cluster node is down.
          description: "Node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} is down or cut off, or corosync is not running on it."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncNodeLost.md

  # Tickets can wait, and evaluating them once a minute halves the load on Prometheus.
  - name: corosync-tickets
    interval: 1m
    rules:
      # The loss ended before any Alertmanager accepted the alert. Not if a rule has already reported the node.
      - alert: CorosyncQuorumLostUnnoticed
        expr: |
          max by (cluster_name, node_name) (
            increase(votequorum_alerts_missed_total[1h]) > 0
            and max_over_time(votequorum_alerts_missed_total[1h]) > min_over_time(votequorum_alerts_missed_total[1h])
          )
          unless on (cluster_name, node_name)
            last_over_time(ALERTS{alertname=~"CorosyncNodeLost|CorosyncQuorumLost", alertstate="firing"}[1h])
        labels: { severity: warning }
        annotations:
          summary: A cluster node lost quorum and could not send an alert in time.
          description: "Node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} lost quorum in the last hour, and regained it before any Alertmanager accepted its alert."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQuorumLostUnnoticed.md

      # qnetd.rules.yml, if loaded, reports the cause when no node of the cluster is connected to the quorum device.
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

      # The node is still a member over another link, but no peer is connected to it over this one. A link that came up in
      # the last 5 minutes is flapping, even if every scrape finds it down.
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

      # corosync 2 has redundant rings instead of knet links. It marks a ring as faulty on all nodes, whichever caused it.
      - alert: CorosyncRingFaulty
        expr: max by (cluster_name, ring) (corosync_rrp_ring_faulty) == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A redundant ring of a cluster is faulty.
          description: "Corosync has marked ring {{ $labels.ring }} of cluster {{ $labels.cluster_name }} as faulty. The cluster now depends on its other ring."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncRingFaulty.md

      # How many peers see a node's link flapping. A reboot takes a link down once, so 5 times is no planned work.
      - record: link:corosync_knet_flapping_peers:count
        expr: |
          count by (cluster_name, peer_name, link) (
            increase(corosync_knet_link_down_total[15m]) >= 5
            and max_over_time(corosync_knet_link_down_total[15m]) > min_over_time(corosync_knet_link_down_total[15m])
          )

      # Names the node that the most peers see flapping. With two nodes, or one bad path, that is both ends. Peers do not
      # count each flap at the same moment, so `for` waits until they agree.
      - alert: CorosyncLinkFlapping
        expr: |
          link:corosync_knet_flapping_peers:count
          == on (cluster_name, link) group_left
          max by (cluster_name, link) (link:corosync_knet_flapping_peers:count)
        for: 2m
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A link to a cluster node is flapping.
          description: "Link {{ $labels.link }} of node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} went down at least 5 times in 15 minutes, as seen by {{ $value }} of its peers."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncLinkFlapping.md

      # Clusters share a name if more nodes have quorum than any of them lists, and their configurations differ. That holds
      # until the targets of all but one are renamed or removed, whether they are up or not.
      - record: cluster:votequorum_name_shared:group
        expr: |
          group by (cluster_name) (
            count by (cluster_name) (
              votequorum_quorate{cluster_name!=""} == 1
              unless on (instance, cluster_name, node_name) instance:votequorum_silence:seconds >= 60
            )
            > max by (cluster_name) (count without (peer_name, peer_id) (votequorum_node_state{state="member"}))
            and stddev by (cluster_name) (corosync_config_hash) > 0
            or stddev by (cluster_name) (
              last_over_time(instance:votequorum_namesake_config:last[6h])
              and on (job, instance, cluster_name) instance:votequorum_cluster:last
            ) > 0
          )

      # The last configuration of each of their nodes, which tells the clusters apart.
      - record: instance:votequorum_namesake_config:last
        expr: |
          (
            max by (job, instance, cluster_name, node_name) (corosync_config_hash)
            or last_over_time(instance:votequorum_namesake_config:last[6h])
          )
          and on (cluster_name) cluster:votequorum_name_shared:group
          and on (job, instance, cluster_name) instance:votequorum_cluster:last

      - alert: CorosyncConfigMismatch
        expr: |
          max by (cluster_name) (corosync_config_hash) != min by (cluster_name) (corosync_config_hash)
          or cluster:votequorum_name_shared:group
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The nodes of a cluster are running with different configurations.
          description: "The nodes of cluster {{ $labels.cluster_name }} differ in config_version, node list or expected votes, so they may disagree about quorum. Or two clusters share the name, so that one can hide a fault of the other."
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
        expr: |
          max by (cluster_name, node_name) (
            increase(corosync_scheduling_pauses_total[1h]) >= 3
            and max_over_time(corosync_scheduling_pauses_total[1h]) > min_over_time(corosync_scheduling_pauses_total[1h])
          )
        labels: { severity: warning }
        annotations:
          summary: Corosync is repeatedly starved of CPU time.
          description: |-
            Corosync on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} got no CPU time for most of a token timeout, several times in the last hour.
            {{- with query (printf "round(100 * max_over_time(cluster:corosync_totem_token_gap:max_ratio{cluster_name=%q}[1h])) > 0" $labels.cluster_name) }} The cluster's longest stall took {{ . | first | value }}% of the timeout.{{ end }}
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncNotScheduled.md

      # ---- Early warnings --------------------------------------------------------------------------------------------
      # One bad cable flaps, loses pings, causes retransmits and delays the token. Only the most specific alert starts.
      # The nodes use the same thresholds for `status` and their status pages.

      # The share of lost pings, only for paths that lose some. A path is one link from node_name to peer_name.
      # 1%: a healthy network loses none, and every lost token stalls the cluster for a quarter of the token timeout.
      # 3 pings: one can be in flight, and with a long token timeout a single ping is more than 1%.
      - record: path:corosync_knet_lossy:ratio
        expr: |
          max by (cluster_name, node_name, peer_name, link) (
            (increase(corosync_knet_link_pings_sent_total[5m]) - increase(corosync_knet_link_pings_answered_total[5m]) >= 3)
            / increase(corosync_knet_link_pings_sent_total[5m]) >= 0.01
          )

      # The round-trip time, only for paths that are much slower than usual, so that a stretched cluster is not slow.
      # Usual is knet's long-term average 6 hours ago, before a nightly backup began, or else its recent minimum.
      # Twice the usual: more than the jitter of a long-distance link.
      # Plus 5 ms: Proxmox VE's limit for a LAN, and well above the measuring error of 2 ms.
      - record: path:corosync_knet_slow:seconds
        expr: |
          max by (cluster_name, node_name, peer_name, link) (
            corosync_knet_link_recent_latency_seconds > 0.005 + 2 * (
              corosync_knet_link_latency_seconds offset 6h > 0
              or min_over_time(corosync_knet_link_latency_seconds[30m]) > 0
            )
          )

      # Loss is random, so minutes are counted: with `for`, one good minute would restart the wait or resolve the alert.
      - record: path:corosync_knet_degraded:minutes
        expr: |
          count_over_time(
            group by (cluster_name, node_name, peer_name, link) (path:corosync_knet_lossy:ratio or path:corosync_knet_slow:seconds)[20m:1m]
          )

      # Names the node that the most degraded paths lead to. With two nodes, or one bad path, that is both ends.
      # 5 and 10 minutes: a crash or a short outage loses a few pings at once, which stay in the loss ratio for 5 minutes.
      # One such event names no node, and two raise no alert.
      - alert: CorosyncLinkDegraded
        expr: |
          count by (cluster_name, peer_name, link) (path:corosync_knet_degraded:minutes > 5)
          == on (cluster_name, link) group_left
          max by (cluster_name, link) (count by (cluster_name, peer_name, link) (path:corosync_knet_degraded:minutes > 5))
          and on (cluster_name, link) path:corosync_knet_degraded:minutes > 10
          unless on (cluster_name, link) (
            last_over_time(ALERTS{alertname="CorosyncLinkFlapping", alertstate="firing"}[20m])
            unless on (cluster_name, link) ALERTS{alertname="CorosyncLinkDegraded", alertstate="firing"}
          )
        labels: { severity: warning, node_name: "{{ $labels.peer_name }}" }
        annotations:
          summary: A link to a cluster node is losing packets or is slow.
          description: |-
            {{ $link := printf "{cluster_name=%q,peer_name=%q,link=%q}" $labels.cluster_name $labels.peer_name $labels.link -}}
            Link {{ $labels.link }} of node {{ $labels.peer_name }} of cluster {{ $labels.cluster_name }} has been degraded for 10 minutes or more.
            {{- with query (printf "round(100 * max(max_over_time(path:corosync_knet_lossy:ratio%s[20m])))" $link) }} It lost up to {{ . | first | value }}% of its pings.{{ end }}
            {{- with query (printf "round(1000 * max(max_over_time(path:corosync_knet_slow:seconds%s[20m])))" $link) }} Its round-trip time rose to {{ . | first | value }} ms.{{ end }}
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncLinkDegraded.md

      # Retransmits per message, only for clusters that have many. A node resends for others, so no node can be named.
      # 1%: as for pings. 10 a minute on one node: in a quiet cluster, a single one is more than 1%.
      # Retransmits are normal while a node joins or leaves.
      - record: cluster:corosync_totem_retransmitting:ratio
        expr: |
          max by (cluster_name) (
            (increase(corosync_totem_retransmits_total[2m]) >= 20)
            / (increase(corosync_totem_messages_received_total[2m]) > 0) >= 0.01
          )
          unless on (cluster_name) increase(votequorum_total_votes_changes_total[3m]) > 0

      # Catches what pings miss: the loss of large packets only, and transports other than knet. It waits as long as
      # CorosyncLinkDegraded, and leaves the fault to that alert if a path has been degraded for most of that time.
      - alert: CorosyncRetransmitting
        expr: |
          max_over_time(cluster:corosync_totem_retransmitting:ratio[20m])
          and count_over_time(cluster:corosync_totem_retransmitting:ratio[20m:1m]) > 10
          unless on (cluster_name) (
            (
              path:corosync_knet_degraded:minutes > 5
              or last_over_time(ALERTS{alertname="CorosyncLinkFlapping", alertstate="firing"}[20m])
            )
            unless on (cluster_name) ALERTS{alertname="CorosyncRetransmitting", alertstate="firing"}
          )
        labels: { severity: warning }
        annotations:
          summary: A cluster is constantly retransmitting messages.
          description: "Cluster {{ $labels.cluster_name }} has been retransmitting up to {{ humanizePercentage $value }} of its messages for 10 minutes or more. Packets between its nodes are being lost."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncRetransmitting.md

      # The longest wait for the token in the last 5 minutes, as a share of its timeout; 0 if it was under a quarter.
      # Not from a node that had no quorum in that time: it has paged, and its stalls are not the cluster's.
      - record: cluster:corosync_totem_token_gap:max_ratio
        expr: |
          max by (cluster_name) (
            corosync_totem_token_longest_gap_seconds / corosync_totem_token_timeout_seconds
            unless min_over_time(votequorum_quorate[6m]) == 0
          )

      # Half the timeout: an idle ring holds the token for a fifth of it, and resending a lost token takes another
      # quarter, so a single lost packet stays below. 3 times: one or two can be a live migration or a switch failover.
      # A token that timed out counts at once, because only luck kept the members together.
      # `for` gives the more specific alerts time to start. It also waits while a node has no quorum, which has paged.
      - alert: CorosyncTokenLate
        expr: |
          round(100 * (max_over_time(cluster:corosync_totem_token_gap:max_ratio[1h]) > 0.5))
          and on (cluster_name) (
            increase(corosync_totem_token_gaps_total{over="0.5"}[1h]) >= 3
            or increase(corosync_totem_token_gaps_total{over="1"}[1h]) > 0
          )
          unless on (cluster_name) (
            (
              path:corosync_knet_degraded:minutes > 5 and (path:corosync_knet_lossy:ratio or path:corosync_knet_slow:seconds)
              or last_over_time(ALERTS{alertname=~"Corosync(LinkFlapping|LinkDegraded|Retransmitting|MembershipStuck)", alertstate="firing"}[1h])
              or ALERTS{alertname=~"Corosync(LinkFlapping|NotScheduled)"}
              or min_over_time(votequorum_quorate[5m]) == 0
            )
            unless on (cluster_name) ALERTS{alertname="CorosyncTokenLate", alertstate="firing"}
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A cluster stalled and came close to losing a node.
          description: |-
            {{ if ge $value 100.0 -}}
            Cluster {{ $labels.cluster_name }} lost its token in the last hour, and re-formed with the same members.
            {{- else -}}
            The token of cluster {{ $labels.cluster_name }} was late several times in the last hour.
            {{- end }} The longest stall took {{ $value }}% of the token timeout. A longer one can get a node fenced.
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncTokenLate.md

  # Tickets about the exporter itself. By default, Mimir accepts at most 20 rules in a group.
  - name: votequorum-exporter
    interval: 1m
    rules:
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

      # A webhook is only requested when there is something to send, so this fires until the next request succeeds.
      - alert: VotequorumWebhookFailing
        expr: min by (cluster_name, node_name, kind, receiver) (votequorum_receiver_healthy{kind!="alertmanager"}) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A cluster node cannot reach a webhook or heartbeat URL.
          description: "The last request from node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} to the {{ $labels.kind }} URL at {{ $labels.receiver }} failed."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumWebhookFailing.md

      - alert: VotequorumJournalFailing
        expr: max by (cluster_name, node_name) (increase(votequorum_journal_errors_total[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: An exporter cannot write its journal.
          description: "The exporter on node {{ $labels.node_name }} of cluster {{ $labels.cluster_name }} cannot write its journal. Counters and firing alerts would not survive a restart."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/VotequorumJournalFailing.md
