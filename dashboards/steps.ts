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

/** Counted at the end of the time range, so that all steps are drawn alike. */
const NODE_COUNT = `count(group by (node_name) (present_over_time(${RESPONDS}[$__range] @ end())))`;

/** Holds for a cluster with too many nodes to draw them all. */
export const IS_LARGE = `(${NODE_COUNT} > ${MAX_NODES_WITH_OWN_ROW})`;

/** 1 in the steps in which most nodes of a large cluster did not respond, but not before any was scraped. */
const MOST_ARE_SILENT = `group(
  ${IS_LARGE} > 2 * (count(group by (node_name) ${ofUninterruptedNodes(RESPONDS)}) or vector(0))
  and on () present_over_time(${RESPONDS}[$__range])
)`;

/** For panel descriptions. */
export const SHARED_ROW_EXPLAINED = `With more than ${MAX_NODES_WITH_OWN_ROW} nodes, only faults get a row of their own.`;

interface SharedRow {
  /** The state of a row without a fault. */
  readonly healthy: number;
  /** The states of nodes that do not respond. The first is that of the shared row, if most nodes are silent. */
  readonly silent?: readonly number[];
  /** The label that names a row, and its value for the shared one. */
  readonly label: string;
  readonly name: string;
  /** The state of the shared row. */
  readonly expr: string;
}

/**
 * In a large cluster, leaves out the healthy steps of all rows, and draws one row in their place. It also stands for the
 * silent nodes while they are the majority, or a single outage of the monitoring would give every node a row.
 */
export function withSharedRow(rows: string, { healthy, silent = [], label, name, expr }: SharedRow): string {
  const except = (state: number, condition: string) => `!= scalar(${condition} * ${state} or vector(-1))`;
  const filters = [except(healthy, `group${IS_LARGE}`), ...silent.map((state) => except(state, MOST_ARE_SILENT))];
  const shared = [...silent.slice(0, 1).map((state) => `${MOST_ARE_SILENT} * ${state}`), expr].join(" or ");
  return `(${rows}
) ${filters.join("\n")}
or label_replace((${shared}) and on () ${IS_LARGE}, "${label}", "${name}", "", "")`;
}
