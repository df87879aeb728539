# This example needs Alertmanager 0.22 or newer, alone or in a cluster of up to three. Every exporter and every Prometheus
# must send to each of them, without a load balancer.
#
# To merge it into your configuration, copy the first entry of `routes` before your own routes, and the inhibit_rules. Then
# replace the receivers `pager` and `tickets` with yours, and `critical` if you relabel the severities.
route:
  receiver: tickets
  routes:
    # Everything is set here, so that it does not depend on the rest of your configuration.
    - matchers: ['alertname=~"(Corosync|Votequorum).+"']
      receiver: tickets
      group_by: [cluster_name, alertname]
      # Nodes are scraped at different times, so their alerts for one fault can begin an evaluation apart, which is 70s.
      group_wait: 80s
      group_interval: 5m
      # Alertmanager sends no "resolved" for an alert that ends under a silence. It then takes the next such alert for the
      # old one, and sends it only when a repeat is due. So this interval is the longest time for which one can be hidden.
      repeat_interval: 1d
      routes:
        # Send one page per cluster and alert, for any number of nodes. Different alerts are separate pages, because an
        # update of an acknowledged page alerts nobody.
        - matchers: ['severity="critical"']
          receiver: pager
          group_by: [cluster_name, alertname, source]
          group_wait: 15s
          group_interval: 1m
          repeat_interval: 1h
          routes:
            # A fault that hides many clusters at once is one page. They are scraped at different times, so a second
            # notification can add the rest.
            - matchers: ['alertname="CorosyncManyClustersDown"']
              group_by: [alertname]
            # The rules have an alert for each node. Wait for two more evaluations, so that the first page lists all nodes.
            # Do not wait longer: with scrapes every 60 s, each check of the group has to come soon after a scrape.
            - matchers: ['source="rules"']
              group_wait: 22s
            # The nodes send their own alerts within milliseconds. group_interval delays the next page of a cluster that
            # already has one. It must be longer than the last Alertmanager waits for the others, which is 15s
            # (--cluster.peer-timeout) for each of them. Otherwise that one sends a resolved page again.
            - matchers: ['source="node"']
              group_wait: 5s
              group_interval: 35s
        # Wait so that a power failure is one ticket, even if some nodes boot minutes later than others.
        - matchers: ['alertname="CorosyncNodeReset"']
          group_wait: 5m
        # With two_node this may be a split brain, so it waits only long enough to include the other node's alert.
        - matchers: ['alertname="CorosyncPeerVanished"']
          group_wait: 10s
          group_interval: 1m
        # Each finding is a ticket of its own, so that an open one does not hide the next.
        - matchers: ['alertname="CorosyncHealthWarning"']
          group_by: [cluster_name, alertname, code]
        # A fault of the monitoring that affects many clusters is one ticket, not one per cluster.
        - matchers: ['alertname="VotequorumScrapesTooRare"']
          group_by: [alertname]
          # The alerts of different clusters can begin a whole scrape interval apart.
          group_wait: 5m
        - matchers: ['alertname="VotequorumAlertsNotDelivered"']
          group_by: [alertname, alertmanager]
        - matchers: ['alertname="VotequorumWebhookFailing"']
          group_by: [alertname, kind, receiver]

# Each rule requires an equal severity, so that an alert that goes to the tickets never suppresses one that would page.
inhibit_rules:
  # Prometheus' alert is not needed if the node has sent the same one itself.
  - source_matchers: ['alertname=~"CorosyncQuorumLost|CorosyncMembershipStuck"', 'source="node"']
    target_matchers: ['alertname=~"CorosyncQuorumLost|CorosyncMembershipStuck"', 'source="rules"']
    equal: [alertname, cluster_name, node_name, severity]
  # A node that has paged for its quorum loss does not page again when membership gets stuck, and neither does the rule.
  - source_matchers: ['alertname="CorosyncQuorumLost"', 'source="node"']
    target_matchers: ['alertname="CorosyncMembershipStuck"', 'source="rules"']
    equal: [cluster_name, node_name, severity]
  # Clusters that went down together are on one page.
  - source_matchers: ['alertname="CorosyncManyClustersDown"']
    target_matchers: ['alertname="CorosyncClusterDown"']
    equal: [cluster_name, severity]
  # A node that its peer reported at once gets no second ticket after 10 minutes.
  - source_matchers: ['alertname="CorosyncPeerVanished"']
    target_matchers: ['alertname="CorosyncNodeLost"']
    equal: [cluster_name, peer_name, severity]
  # A link that flaps only every few minutes is reported as degraded first. That ticket stays the only one.
  - source_matchers: ['alertname="CorosyncLinkDegraded"']
    target_matchers: ['alertname="CorosyncLinkFlapping"']
    equal: [cluster_name, peer_name, link, severity]

receivers:
  - name: pager
    webhook_configs:
      - url: http://127.0.0.1:5001/pager
  - name: tickets
    webhook_configs:
      - url: http://127.0.0.1:5001/tickets
