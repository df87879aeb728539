// What happened in one step of a timeline or chart of a cluster. The points of a week are minutes apart, so a query for
// the current value would miss an outage between two of them. A step can also be shorter than the scrape interval.
import { current, THIS_CLUSTER } from "./queries.ts";

/** The lowest value of a gauge in the step. */
export function lowest(metric: string, matchers = THIS_CLUSTER): string {
  return `(min_over_time(${metric}{${matchers}}[$__interval]) or ${current(metric, matchers)})`;
}

/** The highest value of a gauge in the step. */
export function highest(metric: string, matchers = THIS_CLUSTER): string {
  return `(max_over_time(${metric}{${matchers}}[$__interval]) or ${current(metric, matchers)})`;
}

/** How much a counter rose in the step. `increase()` would need two samples in it, and miss a rise before the first. */
export function rise(metric: string, matchers = THIS_CLUSTER): string {
  const series = `${metric}{${matchers}}`;
  return `(max_over_time(${series}[$__interval]) - (${series} offset $__interval or min_over_time(${series}[$__interval])))`;
}

/** A restart of the exporter takes less than this, and a reboot more. */
const RESTART_SECONDS = 15;

const RESPONDS = `votequorum_up{${THIS_CLUSTER}}`;

/** Nodes that were known before the step, and did not respond at its beginning or its end. */
const ABSENT_AT_AN_END = `present_over_time(${RESPONDS}[$__range] offset $__interval)
    unless on (node_name) (${current("votequorum_up", THIS_CLUSTER)} and ${RESPONDS} offset $__interval)`;

/** Nodes with fewer samples than in the step before. One fewer is normal, because scrapes and steps are not aligned. */
const LACK_SAMPLES = `sum by (node_name) (count_over_time(${RESPONDS}[$__interval]))
    < sum by (node_name) (count_over_time(${RESPONDS}[$__interval] offset $__interval)) - 1`;

/**
 * The nodes that did not respond for a part of the step, or whose exporter counted an outage between two samples.
 * `up` cannot tell, because it has no node_name, and a node that pushes sends none when it is down. A subquery over
 * every scrape of a long range has more points than VictoriaMetrics allows.
 */
const INTERRUPTED_NODES = `(
  (${ABSENT_AT_AN_END})
  or ${LACK_SAMPLES}
  or ${rise("votequorum_unobserved_seconds_total")} > ${RESTART_SECONDS}
)`;

/** Keeps only what nodes say that responded throughout the step. Others cannot vouch that all was well. */
export function ofUninterruptedNodes(expr: string): string {
  return `(${expr} unless on (node_name) ${INTERRUPTED_NODES})`;
}

/** With two links for each of these nodes, a timeline still has room for the label of every row. */
const MAX_NODES_WITH_OWN_ROW = 8;

/** Holds for a cluster with too many nodes to draw them all. */
export const IS_LARGE = `(count(group by (node_name) (present_over_time(${RESPONDS}[$__range]))) > ${MAX_NODES_WITH_OWN_ROW})`;

/** For panel descriptions. */
export const SHARED_ROW_EXPLAINED = `With more than ${MAX_NODES_WITH_OWN_ROW} nodes, only faults get a row of their own.`;

interface SharedRow {
  /** The state of a row without a fault. */
  readonly healthy: number;
  /** The label that names a row, and its value for the shared one. */
  readonly label: string;
  readonly name: string;
  /** The state of the shared row. */
  readonly expr: string;
}

/** In a large cluster, leaves out the healthy steps of all rows, and draws one row in their place. */
export function withSharedRow(rows: string, { healthy, label, name, expr }: SharedRow): string {
  return `(${rows}
) != scalar(group${IS_LARGE} * ${healthy} or vector(-1))
or label_replace((${expr}) and on () ${IS_LARGE}, "${label}", "${name}", "", "")`;
}
