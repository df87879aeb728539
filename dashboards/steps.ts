// What happened in one step of a timeline or chart of a cluster. The points of a week are minutes apart, so a query for
// the current value would miss an outage between two of them.
import { THIS_CLUSTER } from "./queries.ts";

/**
 * The step after a point, because that is where Grafana draws its value. Grafana also rounds the last point down, so
 * the step before it would lack an incident that has just begun.
 */
export const IN_STEP = "[$__interval] offset -$__interval";

export const AT_END_OF_STEP = "offset -$__interval";

/** Where to find the last value of a counter. The fault that it counts can also fail the scrapes, which ends its series. */
export const UP_TO_POINT = "[$__range]";

/** Absent in a step without a scrape. */
export function lowestInStep(metric: string, matchers = THIS_CLUSTER): string {
  return `min_over_time(${metric}{${matchers}}${IN_STEP})`;
}

/** Absent in a step without a scrape. */
export function highestInStep(metric: string, matchers = THIS_CLUSTER): string {
  return `max_over_time(${metric}{${matchers}}${IN_STEP})`;
}

/** The lowest value of a gauge, also in a step that is shorter than the scrape interval. */
export function lowest(metric: string): string {
  return `(${lowestInStep(metric)} or ${metric}{${THIS_CLUSTER}})`;
}

/** The highest value of a gauge, also in a step that is shorter than the scrape interval. */
export function highest(metric: string): string {
  return `(${highestInStep(metric)} or ${metric}{${THIS_CLUSTER}})`;
}

const SCRAPES = `count_over_time(votequorum_total_votes{${THIS_CLUSTER}}${IN_STEP})`;

/** The nodes that reported less often than another. They are scraped at different times, so a difference of one is normal. */
export const MISSED_SCRAPES = `${SCRAPES}\n  < scalar(max(${SCRAPES})) - 1`;

/** The name of the hidden variable that lists the jobs which do not scrape this cluster. */
export const OTHER_JOBS = "other_jobs";

/** The targets of which most scrapes in the step failed. */
export const MOSTLY_FAILED = `avg_over_time(up{job!~"$${OTHER_JOBS}"}${IN_STEP}) < 0.5`;

/**
 * Leaves out the nodes that reported nothing for most of the step.
 * @param matching is needed if the series have more labels than votequorum_up, such as "on (node_name) "
 */
export function unlessMostlySilent(expr: string, matching = ""): string {
  return `${expr}
# Leave out a node if most of its scrapes failed, or if it mostly could not read corosync.
unless on (job, instance) ${MOSTLY_FAILED}
unless ${matching}avg_over_time(votequorum_up{${THIS_CLUSTER}}${IN_STEP}) < 0.5`;
}

/** The counters that rose in the step. `increase()` would need two samples in it, and miss a rise before the first. */
export function rose(metric: string, matchers = THIS_CLUSTER): string {
  return `${highestInStep(metric, matchers)} > last_over_time(${metric}{${matchers}}${UP_TO_POINT})`;
}
