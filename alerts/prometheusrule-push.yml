# Written by "npm run generate" from push.rules.yml; do not edit.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: votequorum-exporter-push
  labels:
    release: kube-prometheus-stack
spec:
  groups:
    - name: corosync-push
      interval: 30s
      rules:
        - record: instance:votequorum_last_seen:timestamp_seconds
          expr: |
            time() * group by (job, instance, cluster_name, node_name) (votequorum_up{cluster_name!=""})
            or 0 * group by (job, instance, cluster_name, node_name) (
              instance:votequorum_last_seen:timestamp_seconds offset -3m
              and on (job, instance, cluster_name, node_name) (last_over_time(votequorum_up[3m]) unless on (job, instance) up{} == 0)
            )
            or 0 * group by (job, instance, cluster_name, node_name) (
              instance:votequorum_last_seen:timestamp_seconds offset -3m
              and on (job, instance) (last_over_time(up{}[3m]) unless on (job, instance) up{})
            )
            or max by (job, instance, cluster_name, node_name) (
              last_over_time(instance:votequorum_last_seen:timestamp_seconds[6h]) > time() - 7 * 86400
            )
