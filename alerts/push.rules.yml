# For agents on the nodes that push their samples by remote write. Load it beside votequorum.rules.yml.
#
# A scraped node that dies has `up == 0`. One that pushes just stops, and after 5 minutes queries no longer know it. With
# this file, a node counts as down when its samples stop without stale markers. A target that is removed with a reload gets
# such markers, and is forgotten. One that is removed with a restart gets none, even if it was scraped.
groups:
  - name: corosync-push
    interval: 30s
    rules:
      # When each node was last seen, kept for a week; 0 once its target was removed. last_over_time covers an outage of
      # Prometheus itself.
      #
      # A series has a stale marker if it has recent samples but no current value. That holds only where queries look back
      # further than "recent", which `offset -3m` tests: older versions of vmalert look back one interval.
      - record: instance:votequorum_last_seen:timestamp_seconds
        expr: |
          time() * group by (job, instance, cluster_name, node_name) (votequorum_up{cluster_name!=""})
          or 0 * (
            instance:votequorum_last_seen:timestamp_seconds offset -3m
            and on (job, instance, cluster_name, node_name) last_over_time(votequorum_up[3m])
            unless on (job, instance) up == 0
          )
          or 0 * (
            instance:votequorum_last_seen:timestamp_seconds offset -3m
            and on (job, instance) last_over_time(up[3m])
            unless on (job, instance) up
          )
          or last_over_time(instance:votequorum_last_seen:timestamp_seconds[6h]) > time() - 7 * 86400
