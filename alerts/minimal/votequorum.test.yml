# Run these with: promtool test rules votequorum.test.yml
# The nodes are scraped every 60 s. All belong to one team, and each is in a rack of its own.
rule_files: [votequorum.rules.yml]
evaluation_interval: 20s
tests:
  - name: A node without quorum pages through a failed scrape, and neither its rack nor a booting node pages
    interval: 1m
    input_series:
      - series: votequorum_up{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x10
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1 0 0 0 stale 0 1x4
      - series: votequorum_quorate{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 1x10
      - series: votequorum_quorate{cluster_name="shop", node_name="n3", instance="n3", team="db", rack="r3"}
        values: 1 stale _ 0 1x6
    promql_expr_test:
      - expr: &firing group by (alertname, node_name, team) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="CorosyncQuorumLost", node_name="n1", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 4m40s
        exp_samples:
          - { labels: '{alertname="CorosyncQuorumLost", node_name="n1", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 6m
        exp_samples: []

  - name: Stuck membership pages at once, and through a failed scrape
    interval: 1m
    input_series:
      - series: votequorum_sync_blocked_seconds{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 0 30 stale 0
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="CorosyncMembershipStuck", node_name="n1", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="CorosyncMembershipStuck", node_name="n1", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 3m
        exp_samples: []

  - name: A dead cluster pages until it is back, and one failed scrape does not
    interval: 1m
    input_series:
      - series: votequorum_up{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1 stale 1 stale _x60 1
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1 stale 1 stale _x60 1
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 3m
        exp_samples: []
      - expr: *firing
        eval_time: 63m
        exp_samples:
          - { labels: '{alertname="CorosyncClusterDown", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 64m
        exp_samples: []

  - name: The end of Debian's default cluster pages nobody, but that of a real cluster "debian" does
    interval: 1m
    input_series:
      - series: votequorum_up{cluster_name="debian", node_name="node1", instance="n3", team="db", rack="r3"}
        values: 1 stale
      - series: votequorum_quorate{cluster_name="debian", node_name="node1", instance="n3", team="db", rack="r3"}
        values: 1 stale
      - series: votequorum_up{cluster_name="debian", node_name="node2", instance="n9", team="db", rack="r9"}
        values: _x8 1 stale
      - series: votequorum_quorate{cluster_name="debian", node_name="node2", instance="n9", team="db", rack="r9"}
        values: _x8 1 stale
    promql_expr_test:
      - expr: &fired group by (alertname, cluster_name) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 8m
        exp_samples: []
      - expr: *fired
        eval_time: 10m40s
        exp_samples:
          - { labels: '{alertname="CorosyncClusterDown", cluster_name="debian"}', value: 1 }

  - name: Two partitions with quorum page through a failed scrape, although they are in different racks
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x10
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", leader_id="1"}
        values: _ 30+60x4 stale
      - series: votequorum_quorate{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 1x10
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", leader_id="2"}
        values: _ 30 90 150 stale 270 stale
    promql_expr_test:
      - expr: *firing
        eval_time: 1m40s
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="CorosyncSplitBrain", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 4m40s
        exp_samples:
          - { labels: '{alertname="CorosyncSplitBrain", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 9m20s
        exp_samples: []

  - name: A split brain pages if Prometheus reaches only a side that has found the other
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x3
      - series: votequorum_finding{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", code="split-brain", severity="critical"}
        values: 1x3
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="CorosyncSplitBrain", team="db"}', value: 1 }

  - name: The last samples of a leader that stopped while Prometheus was restarting are no split brain
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", leader_id="1"}
        values: 3600
      - series: votequorum_quorate{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 1x6
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", leader_id="1"}
        values: 3600
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", leader_id="2"}
        values: _ 50+60x5
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: []

  - name: Nodes that miss a voter under the same leader are no split brain
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x6
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", leader_id="1"}
        values: 0+60x6
      - series: votequorum_partition_age_seconds{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", leader_id="1"}
        values: 0+60x6
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: []

  - name: A loss is a ticket only if its node says that the page did not get out, and stays one through a failed scrape
    interval: 1m
    input_series:
      - series: votequorum_quorum_changes_total{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", to="inquorate"}
        values: 3 4 5x20
      - series: votequorum_quorum_lost_unnoticed{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", losses="4"}
        values: _ 1 stale 1x15 stale
      - series: votequorum_quorum_changes_total{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", to="inquorate"}
        values: 3 4x20
    promql_expr_test:
      - expr: &losses group by (node_name, team, losses) (ALERTS{alertname="CorosyncQuorumLostUnnoticed", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{node_name="n1", team="db", losses="4"}', value: 1 }
      - expr: *losses
        eval_time: 22m
        exp_samples: []

  - name: A missing node is a ticket, but not one that reboots, or that a node in another rack sees
    interval: 1m
    input_series:
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n2", state="member"}
        values: 0x10 stale 0 1
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n3", state="member"}
        values: 1x2 0x8 1 1
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n4", state="member"}
        values: 0x13
      - series: votequorum_node_state{cluster_name="shop", node_name="n4", instance="n4", team="db", rack="r4", peer_name="n4", state="member"}
        values: 1x13
    promql_expr_test:
      - expr: &lost group by (node_name, team) (ALERTS{alertname="CorosyncNodeLost", alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - { labels: '{node_name="n2", team="db"}', value: 1 }
      - expr: *lost
        eval_time: 13m
        exp_samples: []

  - name: A missing node is one ticket with its own rack, or with none if it was never scraped
    interval: 1m
    input_series:
      - series: votequorum_up{cluster_name="shop", node_name="n3", instance="n3", team="db", rack="r3"}
        values: 1 stale
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n3", peer_id="3", state="member"}
        values: 1 0x11
      - series: votequorum_node_state{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", peer_name="n3", peer_id="3", state="member"}
        values: 1 0x11
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n4", peer_id="4", state="member"}
        values: 0x12
      - series: votequorum_node_state{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", peer_name="n4", peer_id="4", state="member"}
        values: 0x12
    promql_expr_test:
      - expr: count by (node_name, peer_name, team, rack) (ALERTS{alertname="CorosyncNodeLost", alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - { labels: '{node_name="n3", peer_name="n3", team="db", rack="r3"}', value: 1 }
          - { labels: '{node_name="n4", peer_name="n4", team="db"}', value: 1 }

  - name: A quorum device that does not vote is a ticket, but only where one is configured
    interval: 1m
    input_series:
      - series: corosync_qdevice_configured{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x16
      - series: votequorum_qdevice_cast_vote{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 0x10 stale 0 1x3
      - series: corosync_qdevice_configured{cluster_name="mail", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 0x16
      - series: votequorum_qdevice_cast_vote{cluster_name="mail", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 0x16
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="CorosyncQdeviceNotVoting", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 16m
        exp_samples: []

  - name: Forced and raised expected votes are tickets, through a failed scrape
    interval: 1m
    input_series:
      - series: votequorum_expected_votes{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x12 3x3
      - series: votequorum_finding{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", code="expected-votes-lowered", severity="warning"}
        values: 1x10 stale 1 stale
      - series: votequorum_quorum_votes{cluster_name="mail", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 3x12 2x3
      - series: votequorum_finding{cluster_name="mail", node_name="n2", instance="n2", team="db", rack="r2", code="expected-votes-raised", severity="warning"}
        values: 1x10 stale 1 stale
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="CorosyncQuorumForced", team="db"}', value: 1 }
          - { labels: '{alertname="CorosyncExpectedVotesTooHigh", team="db"}', value: 1 }
      - expr: *firing
        eval_time: 16m
        exp_samples: []

  - name: A target that is down, cannot read corosync or was never scraped is a ticket, but not a removed or a foreign one
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop", node_name="n4", instance="n4", team="db", rack="r4"}
        values: 1x13
      - series: votequorum_up{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1 stale _x10 1
      - series: up{instance="n1"}
        values: 1 0x10 1
      - series: votequorum_up{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 0x11 1
      - series: up{instance="n2"}
        values: 1x12
      - series: votequorum_up{cluster_name="shop", node_name="n3", instance="n3", team="db", rack="r3"}
        values: 1 stale
      - series: up{instance="n3"}
        values: 1 stale
      - series: up{instance="new:10064", team="db"}
        values: 0x11 1
      - series: up{job="votequorum", instance="new:443", team="mail"}
        values: 0x11 1
      - series: up{instance="n1:9100"}
        values: 0x12
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="VotequorumExporterDown", node_name="n1", team="db"}', value: 1 }
          - { labels: '{alertname="VotequorumExporterDown", node_name="n2", team="db"}', value: 1 }
          - { labels: '{alertname="VotequorumExporterDown", team="db"}', value: 1 }
          - { labels: '{alertname="VotequorumExporterDown", team="mail"}', value: 1 }
      - expr: *firing
        eval_time: 14m
        exp_samples: []

  - name: A member without a target is one ticket, also if its target was dropped, but not beside that of a dead exporter
    interval: 1m
    input_series:
      - series: votequorum_up{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x13
      - series: up{instance="n1"}
        values: 1x13
      - series: votequorum_up{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2"}
        values: 1x13
      - series: up{instance="n2"}
        values: 1x13
      - series: votequorum_quorate{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1"}
        values: 1x13
      - series: votequorum_up{cluster_name="shop", node_name="n4", instance="n4", team="db", rack="r4"}
        values: 1 stale
      - series: up{instance="n4"}
        values: 1 stale
      - series: votequorum_up{cluster_name="shop", node_name="n5", instance="n5", team="db", rack="r5"}
        values: 1 stale
      - series: up{instance="n5"}
        values: 1 0x12
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n2", peer_id="2", state="member"}
        values: 1x13
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n3", peer_id="3", state="member"}
        values: 1x13
      - series: votequorum_node_state{cluster_name="shop", node_name="n2", instance="n2", team="db", rack="r2", peer_name="n3", peer_id="3", state="member"}
        values: 1x13
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n4", peer_id="4", state="member"}
        values: 1x13
      - series: votequorum_node_state{cluster_name="shop", node_name="n1", instance="n1", team="db", rack="r1", peer_name="n5", peer_id="5", state="member"}
        values: 1x13
    promql_expr_test:
      - expr: count by (node_name, team, reason) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - { labels: '{node_name="n3", team="db", reason="member-not-scraped"}', value: 1 }
          - { labels: '{node_name="n4", team="db", reason="member-not-scraped"}', value: 1 }
          - { labels: '{node_name="n5", team="db"}', value: 1 }

  - name: A target label that replaces the name of a cluster or node is a ticket, until it is dropped
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop"}
        values: 1x14
      - series: votequorum_up{cluster_name="shop", node_name="n1.example.com", exported_node_name="n1", instance="n1"}
        values: 1x10 stale
      - series: votequorum_up{cluster_name="shop", node_name="n1", instance="n1"}
        values: _x11 1x3
      - series: up{instance="n1"}
        values: 1x14
      - series: votequorum_up{cluster_name="shop", node_name="n2", exported_cluster_name="mail", instance="n2"}
        values: 1x14
      - series: up{instance="n2"}
        values: 1x14
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="VotequorumExporterDown", node_name="n1.example.com"}', value: 1 }
          - { labels: '{alertname="VotequorumExporterDown", node_name="n2"}', value: 1 }
      - expr: *firing
        eval_time: 14m
        exp_samples:
          - { labels: '{alertname="VotequorumExporterDown", node_name="n2"}', value: 1 }

  - name: The ticket about a target label does not hide an exporter that dies later
    interval: 1m
    input_series:
      - series: votequorum_quorate{cluster_name="shop"}
        values: 1x32
      - series: votequorum_up{cluster_name="shop", node_name="n1", exported_node_name="n1", instance="n1"}
        values: 1x20 stale
      - series: up{instance="n1"}
        values: 1x20 0x11
    promql_expr_test:
      - expr: &clashes count by (clash) (ALERTS{alertname="VotequorumExporterDown", alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - { labels: '{clash="true"}', value: 1 }
      - expr: *clashes
        eval_time: 32m
        exp_samples:
          - { labels: "{}", value: 1 }
