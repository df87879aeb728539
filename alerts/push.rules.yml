# Load this file beside votequorum.rules.yml if agents on the nodes push their samples by remote write.
#
# A scraped node that dies has `up == 0`. One that pushes just stops, and after 5 minutes queries no longer know it. With
# this file, a node counts as down when its samples stop without stale markers. A target that is removed with a reload gets
# such markers, and is forgotten. One that is removed with a restart gets none, even if it was scraped.
groups:
  - name: corosync-push
    interval: 30s
    rules:
      # Remember for a week when each node was last seen, or record 0 once its target was removed. The last line also keeps
      # that memory across an outage of Prometheus.
      #
      # A series has a stale marker if it has recent samples but no current value. A target was removed if votequorum_up has
      # one although no scrape fails, or if `up` has one. That holds only where queries look back more than 3 minutes, which
      # older versions of vmalert do not. `offset -3m` returns nothing there, so they never take a dead node for removed.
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
