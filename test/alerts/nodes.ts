// Plays the series of some nodes to the shipped rules in promtool. By default all series have a value every 15 s, and
// faults begin after 2 minutes.
import type { FindingCode } from "../../src/state/health/table.ts";
import { assertRuleTests, type InputSeries, type QueryTest, WITH_PUSH_RULES } from "./promtool.ts";

export const HEALTHY = "1x80";
/** The value of `up`, and of all else, when a node loses power. */
export const SCRAPED_DEATH = { up: "1x8 0x71", exporter: "1x8 stale" };
export const PUSHED_DEATH = { up: "1x8", exporter: "1x8" };
export const REMOVAL = { up: "1x8 stale", exporter: "1x8 stale" };

export interface Node {
  readonly cluster: string;
  readonly name?: string;
  /** Default: the name and the cluster. */
  readonly instance?: string;
  /** The labels of `up`, if not just the same instance. */
  readonly target?: string;
  /** Further labels of the target, which all its series have. */
  readonly labels?: string;
  readonly up?: string;
  /** The values of `votequorum_up`, and by default of `votequorum_quorate`. */
  readonly exporter?: string;
  /** Values by the name of the metric, with any further labels. */
  readonly metrics?: Readonly<Record<string, string>>;
}

export function seriesOf(node: Node): readonly InputSeries[] {
  const { cluster, name = "n1", instance = `${name}.${cluster}`, up = HEALTHY, exporter = HEALTHY } = node;
  const { target = `instance="${instance}"` } = node;
  const common = node.labels === undefined ? 'job="v"' : `job="v",${node.labels}`;
  const labels = `${common},instance="${instance}",cluster_name="${cluster}",node_name="${name}"`;
  const metrics = { votequorum_up: exporter, votequorum_quorate: exporter, ...node.metrics };
  return [
    { series: `up{${common},${target}}`, values: up },
    ...Object.entries(metrics).map(([metric, values]) => ({
      series: metric.includes("{") ? metric.replace("{", `{${labels},`) : `${metric}{${labels}}`,
      values,
    })),
  ];
}

/** Alerts, each as its name and its cluster. */
export type Alerts = readonly `${string} ${string}`[];

export function expecting(expr: string, time: string, alerts: Alerts): QueryTest {
  return {
    expr: `group by (alertname, cluster_name) (${expr})`,
    eval_time: time,
    exp_samples: alerts.map((alert) => {
      const [name, cluster] = alert.split(" ");
      return { labels: `{alertname="${name}",cluster_name="${cluster}"}`, value: 1 };
    }),
  };
}

export function firingAt(time: string, alerts: Alerts): QueryTest {
  return expecting('ALERTS{alertstate="firing"}', time, alerts);
}

export function firedUntil(time: string, alerts: Alerts): QueryTest {
  return expecting('last_over_time(ALERTS{alertstate="firing"}[1h])', time, alerts);
}

export function valueAt(time: string, expr: string, value: number): QueryTest {
  return { expr, eval_time: time, exp_samples: [{ labels: "{}", value }] };
}

/** The name of the series of a finding. */
export function finding(code: FindingCode, severity = "warning"): string {
  return `votequorum_finding{code="${code}",severity="${severity}"}`;
}

/** The name of the series that says for how long a node has had quorum under this leader, without some voters. */
export function age(leaderId: number): string {
  return `votequorum_partition_age_seconds{leader_id="${leaderId}"}`;
}

/** The name of the series that says whether a node sees this peer as a member. */
export function sees(peer: string): string {
  return `votequorum_node_state{peer_name="${peer}",state="member"}`;
}

export function margin(missing: string, tolerated: string): Readonly<Record<string, string>> {
  return { votequorum_missing_voters: missing, votequorum_node_failures_tolerated: tolerated };
}

interface PlayOptions {
  readonly files?: readonly string[];
  readonly scrapeInterval?: string;
  readonly evaluationInterval?: string;
}

export function play(
  nodes: readonly Node[],
  expected: readonly QueryTest[],
  { files = WITH_PUSH_RULES, scrapeInterval = "15s", evaluationInterval = "10s" }: PlayOptions = {},
): void {
  const test = { interval: scrapeInterval, input_series: nodes.flatMap(seriesOf), promql_expr_test: expected };
  assertRuleTests([test], evaluationInterval, files);
}
