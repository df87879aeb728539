// What happened in one step of a timeline or chart of a cluster. The points of a week are minutes apart, so a query for
// the current value would miss an outage between two of them. A step can also be shorter than the scrape interval.
import { current, THIS_CLUSTER } from "./queries.ts";

/** The lowest value of a gauge in the step. */
export function lowest(metric: string, matchers = THIS_CLUSTER): string {
  return `(min_over_time(${metric}{${matchers}}[$__interval]) or ${current(metric, matchers)})`;
}

/** The highest value of a gauge in the step. */
export function highest(metric: string): string {
  return `(max_over_time(${metric}{${THIS_CLUSTER}}[$__interval]) or ${current(metric, THIS_CLUSTER)})`;
}

/** How much a counter rose in the step. `increase()` would need two samples in it, and miss a rise before the first. */
export function rise(metric: string, matchers = THIS_CLUSTER): string {
  const series = `${metric}{${matchers}}`;
  return `(max_over_time(${series}[$__interval]) - (${series} offset $__interval or min_over_time(${series}[$__interval])))`;
}

/** A restart of the exporter takes less than this, and a reboot more. */
const RESTART_SECONDS = 15;

/**
 * The nodes that did not respond for a part of the step. `up` cannot tell, because it has no node_name, and a node that
 * pushes sends none when it is down. So the first part counts the times at which a node had a sample, unless the node is
 * new in this step. The second part finds an outage between two samples, which the exporter has counted.
 */
const INTERRUPTED_NODES = `(
  (
    count_over_time(group by (node_name) ${current("votequorum_up", THIS_CLUSTER)}[$__interval:15s])
    < scalar(count_over_time(vector(1)[$__interval:15s]))
    and on (node_name) present_over_time(votequorum_up{${THIS_CLUSTER}}[$__range] offset $__interval)
  )
  or ${rise("votequorum_unobserved_seconds_total")} > ${RESTART_SECONDS}
)`;

/** Keeps only what nodes say that responded throughout the step. Others cannot vouch that all was well. */
export function ofUninterruptedNodes(expr: string): string {
  return `(${expr} unless on (node_name) ${INTERRUPTED_NODES})`;
}
