# Alerts for the hosts of quorum devices, on the metrics of `votequorum-exporter qnetd`. Load them beside
# votequorum.rules.yml. Each is a ticket after 10 minutes. alerts/README.md in the source explains the idioms.
groups:
  - name: corosync-qnetd
    interval: 70s
    rules:
      # Record how many nodes of each cluster are connected to each quorum device. While corosync-qnetd or its host does not
      # answer, record -1 for the clusters of its last answer, until the target is removed. last_over_time keeps that memory
      # across an outage of Prometheus. A cluster that is connected to another quorum device has moved, and is forgotten here.
      - record: instance:corosync_qnetd_cluster:last
        expr: |
          max by (job, instance, cluster_name) (corosync_qnetd_cluster_connected_nodes) > 0
          or (
            (
              max by (job, instance, cluster_name) (corosync_qnetd_cluster_connected_nodes)
              or -1 * group by (job, instance, cluster_name) (
                (instance:corosync_qnetd_cluster:last or on (job, instance) last_over_time(instance:corosync_qnetd_cluster:last[6h]))
                and on (job, instance) (up{} unless on (job, instance) corosync_qnetd_up == 1)
              )
            )
            unless on (cluster_name) corosync_qnetd_cluster_connected_nodes > 0
          )

      # One alert covers all clusters of a host. It replaces their CorosyncQdeviceNotVoting from votequorum.rules.yml.
      # The second text has to be true in both cases, because `query` returns nothing in Grafana-managed alerting.
      - alert: CorosyncQnetdDown
        expr: |
          count by (job, instance) (instance:corosync_qnetd_cluster:last == -1)
          or max by (job, instance) (last_over_time(corosync_qnetd_up[3m])) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A quorum device is down or unreachable.
          description: |-
            {{ if query (printf "corosync_qnetd_up{job=%q,instance=%q}" $labels.job $labels.instance) -}}
            corosync-qnetd is not responding to its exporter at {{ $labels.instance }}.
            {{- else -}}
            The quorum device at {{ $labels.instance }} does not respond. corosync-qnetd, its host, the network or only the exporter is down.
            {{- end }} Clusters that use this quorum device: {{ $value }}.
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQnetdDown.md

      # There is no ticket if the cluster has moved to another quorum device, or if all of its nodes are down, which pages.
      # One that is open goes on while the quorum device does not answer.
      - alert: CorosyncQnetdClusterDisconnected
        expr: |
          (
            instance:corosync_qnetd_cluster:last == 0
            unless on (cluster_name) instance:corosync_qnetd_cluster:last != 0
            unless on (cluster_name) ALERTS{alertname="CorosyncClusterDown", alertstate="firing"}
          )
          or (
            instance:corosync_qnetd_cluster:last <= 0
            and on (job, instance, cluster_name) ALERTS{alertname="CorosyncQnetdClusterDisconnected", alertstate="firing"}
          )
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.cluster_name }} is no longer connected to its quorum device."
          description: "No node of cluster {{ $labels.cluster_name }} is connected to the quorum device at {{ $labels.instance }}."
          runbook_url: https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks/CorosyncQnetdClusterDisconnected.md
