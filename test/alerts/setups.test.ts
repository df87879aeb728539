// The paging rules where samples are pushed, `instance` is relabelled, or clusters share a name. `npm run incidents --
// --setup=…` plays the same with real programs. All series have a value every 15 s, and faults begin after 2 minutes.
import { test } from "node:test";
import { needs } from "../needs.ts";
import {
  assertRuleTests,
  type InputSeries,
  type QueryTest,
  WITH_PUSH_RULES,
  WITHOUT_PUSH_RULES,
} from "./promtool.ts";

const HEALTHY = "1x80";
/** The value of `up`, and of all else, when a node loses power. */
const SCRAPED_DEATH = { up: "1x8 0x71", exporter: "1x8 stale" };
const PUSHED_DEATH = { up: "1x8", exporter: "1x8" };
const REMOVAL = { up: "1x8 stale", exporter: "1x8 stale" };

interface Node {
  readonly cluster: string;
  readonly name?: string;
  /** Default: the name and the cluster. */
  readonly instance?: string;
  /** The labels of `up`, if not just the same instance. */
  readonly target?: string;
  readonly up?: string;
  /** Of `votequorum_up`, and by default of `votequorum_quorate`. */
  readonly exporter?: string;
  /** Values by the name of the metric, with any further labels. */
  readonly metrics?: Readonly<Record<string, string>>;
}

function seriesOf(node: Node): readonly InputSeries[] {
  const {
    cluster,
    name = "n1",
    instance = `${name}.${cluster}`,
    up = HEALTHY,
    exporter = HEALTHY,
  } = node;
  const { target = `instance="${instance}"` } = node;
  const labels = `job="v",instance="${instance}",cluster_name="${cluster}",node_name="${name}"`;
  const metrics = {
    votequorum_up: exporter,
    votequorum_quorate: exporter,
    ...node.metrics,
  };
  return [
    { series: `up{job="v",${target}}`, values: up },
    ...Object.entries(metrics).map(([metric, values]) => ({
      series: metric.includes("{")
        ? metric.replace("{", `{${labels},`)
        : `${metric}{${labels}}`,
      values,
    })),
  ];
}

/** Alerts, each as its name and its cluster. */
type Alerts = readonly `${string} ${string}`[];

function expecting(expr: string, time: string, alerts: Alerts): QueryTest {
  return {
    expr: `group by (alertname, cluster_name) (${expr})`,
    eval_time: time,
    exp_samples: alerts.map((alert) => {
      const [name, cluster] = alert.split(" ");
      return {
        labels: `{alertname="${name}",cluster_name="${cluster}"}`,
        value: 1,
      };
    }),
  };
}

function firingAt(time: string, alerts: Alerts): QueryTest {
  return expecting('ALERTS{alertstate="firing"}', time, alerts);
}

function firedUntil(time: string, alerts: Alerts): QueryTest {
  return expecting(
    'last_over_time(ALERTS{alertstate="firing"}[1h])',
    time,
    alerts,
  );
}

function play(
  nodes: readonly Node[],
  expected: readonly QueryTest[],
  files = WITH_PUSH_RULES,
): void {
  assertRuleTests(
    [
      {
        interval: "15s",
        input_series: nodes.flatMap(seriesOf),
        promql_expr_test: expected,
      },
    ],
    "15s",
    files,
  );
}

/** 150 s after the fault, which leaves the time of group_wait and of one evaluation to 3 minutes. */
const IN_TIME = "4m30s";

const withPrometheus = needs("prometheus");

test(
  "a cluster that stops pushing pages in time and until it is back, also if all agents scrape localhost",
  withPrometheus,
  () => {
    const onLocalhost = (cluster: string) => ({
      cluster,
      instance: "localhost",
      target: `instance="localhost",host="${cluster}"`,
    });
    const comesBack = "1x8 _x32 1x40";
    const dead = ["off", "shutdown", "local"].map(
      (cluster) => `CorosyncClusterDown ${cluster}` as const,
    );
    play(
      [
        { cluster: "off", ...PUSHED_DEATH },
        { cluster: "shutdown", up: "1x7 0", exporter: "1x7 stale" },
        { cluster: "back", up: comesBack, exporter: comesBack },
        { ...onLocalhost("local"), ...PUSHED_DEATH },
        onLocalhost("healthy"),
      ],
      [
        firingAt(IN_TIME, [...dead, "CorosyncClusterDown back"]),
        firingAt("10m30s", dead),
      ],
    );
  },
);

test(
  "samples that pause or come once a minute page nobody, and hide no fault",
  withPrometheus,
  () => {
    const everyMinute = (...values: readonly number[]) => values.join(" _x3 ");
    const sparse = everyMinute(1, 1, 1, 1, 1, 1, 1, 1);
    const paused = "1x8 _x6 1x40";
    play(
      [
        { cluster: "paused", up: paused, exporter: paused },
        {
          cluster: "booted",
          up: sparse,
          exporter: sparse,
          metrics: { votequorum_quorate: everyMinute(1, 1, 0, 1, 1, 1, 1, 1) },
        },
        {
          cluster: "cut",
          up: sparse,
          exporter: sparse,
          metrics: { votequorum_quorate: everyMinute(1, 1, 0, 0, 0, 0, 0, 0) },
        },
        { cluster: "cut", name: "n2" },
      ],
      [firedUntil("7m", ["CorosyncQuorumLost cut"])],
    );
  },
);

test(
  "the last samples of a dead node raise no page, and hold none back",
  withPrometheus,
  () => {
    const excludes = (peer: string) =>
      `votequorum_node_state{peer_name="${peer}",state="member"}`;
    const margin = (missing: string, tolerated: string) => ({
      votequorum_missing_voters: missing,
      votequorum_node_failures_tolerated: tolerated,
    });
    play(
      [
        {
          cluster: "fenced",
          ...PUSHED_DEATH,
          metrics: { votequorum_quorate: "1x7 0" },
        },
        { cluster: "fenced", name: "n2" },
        {
          cluster: "race",
          ...PUSHED_DEATH,
          metrics: { [excludes("n2")]: "1x7 0" },
        },
        {
          cluster: "race",
          name: "n2",
          metrics: { [excludes("n1")]: "1x7 0x40" },
        },
        {
          cluster: "recovered",
          ...PUSHED_DEATH,
          metrics: margin("0x7 2", "2x7 0"),
        },
        {
          cluster: "recovered",
          name: "n2",
          metrics: margin("0x7 2 0x40", "2x7 0 2x40"),
        },
        {
          cluster: "stuck",
          ...PUSHED_DEATH,
          metrics: { votequorum_sync_blocked_seconds: "0x7 40" },
        },
        { cluster: "stuck", name: "n2" },
        { cluster: "risk", ...PUSHED_DEATH, metrics: margin("0x8", "2x8") },
        {
          cluster: "risk",
          name: "n2",
          metrics: margin("0x8 2x40", "2x8 0x40"),
        },
      ],
      [
        firingAt(IN_TIME, ["CorosyncQuorumAtRisk risk"]),
        firedUntil("8m", [
          "CorosyncQuorumAtRisk risk",
          "CorosyncMembershipStuck stuck",
        ]),
      ],
    );
  },
);

test(
  "a cluster whose targets are removed pages nobody, while another one of the job is down",
  withPrometheus,
  () => {
    for (const files of [WITH_PUSH_RULES, WITHOUT_PUSH_RULES]) {
      play(
        [
          { cluster: "removed", ...REMOVAL },
          {
            cluster: "off-then-removed",
            up: "1x8 0 stale",
            exporter: "1x8 stale",
          },
          { cluster: "old-name", instance: "renamed", exporter: "1x8 stale" },
          {
            cluster: "new-name",
            instance: "renamed",
            target: 'instance="unused"',
            exporter: "_x9 1x40",
          },
          { cluster: "off", ...SCRAPED_DEATH },
        ],
        [firedUntil("8m", ["CorosyncClusterDown off"])],
        files,
      );
    }
  },
);

test(
  "without the push rules, neither does one that is removed without stale markers",
  withPrometheus,
  () => {
    play(
      [{ cluster: "removed", ...PUSHED_DEATH }],
      [firedUntil("10m", [])],
      WITHOUT_PUSH_RULES,
    );
  },
);

test(
  "a dead cluster pages whatever became of its label instance",
  withPrometheus,
  () => {
    const relabelled = (cluster: string, instance: string) => ({
      cluster,
      instance,
      target: `instance="address.${cluster}"`,
    });
    const inSite = (cluster: string) => ({
      cluster,
      instance: "node1",
      target: `instance="node1",site="${cluster}"`,
    });
    const dead = ["own", "shared", "north"].map(
      (cluster) => `CorosyncClusterDown ${cluster}` as const,
    );
    play(
      [
        { ...relabelled("own", "own"), ...SCRAPED_DEATH },
        { ...relabelled("shared", "proxmox"), ...SCRAPED_DEATH },
        relabelled("healthy", "proxmox"),
        { ...inSite("north"), ...SCRAPED_DEATH },
        inSite("south"),
      ],
      [firingAt(IN_TIME, dead), firingAt("10m", dead)],
      WITHOUT_PUSH_RULES,
    );
    play(
      [{ ...relabelled("removed", "shop"), ...REMOVAL }],
      [firedUntil("8m", [])],
    );
  },
);

test(
  "a cluster that stopped pushing is remembered across outages of Prometheus, for a week",
  withPrometheus,
  () => {
    const expr = "count(instance:votequorum_last_seen:timestamp_seconds > 0)";
    const input_series = seriesOf({
      cluster: "off",
      up: "1 1",
      exporter: "1 1",
    });
    const promql_expr_test = [
      { expr, eval_time: "165h", exp_samples: [{ labels: "{}", value: 1 }] },
      { expr, eval_time: "175h", exp_samples: [] },
    ];
    assertRuleTests(
      [{ interval: "5h", input_series, promql_expr_test }],
      "5h",
      ["alerts/push.rules.yml"],
    );
  },
);

/** Two nodes, called n1 and n2 in every pair. `fate` says when their series end. */
function pair(
  cluster: string,
  hash: number,
  fate: Pick<Node, "up" | "exporter"> = {},
): readonly Node[] {
  const { exporter = HEALTHY } = fate;
  return ["n1", "n2"].map((name) => ({
    cluster,
    name,
    instance: `${name}.${cluster}.${hash}`,
    ...fate,
    metrics: {
      corosync_config_hash: exporter.replace(/^1/, `${hash}`),
      'votequorum_node_state{peer_name="n1",state="member"}': exporter,
      'votequorum_node_state{peer_name="n2",state="member"}': exporter,
    },
  }));
}

test(
  "one of two clusters with the same name pages when it dies, and the ticket stays until it is removed",
  withPrometheus,
  () => {
    const pages: Alerts = [
      "CorosyncClusterDown scraped",
      "CorosyncClusterDown pushed",
    ];
    play(
      [
        ...["scraped", "pushed", "removed", "healthy"].flatMap((cluster) =>
          pair(cluster, 100),
        ),
        ...pair("scraped", 200, SCRAPED_DEATH),
        ...pair("pushed", 200, PUSHED_DEATH),
        ...pair("removed", 200, REMOVAL),
        ...pair("healthy", 200),
      ],
      [
        firingAt(IN_TIME, pages),
        firingAt("11m", [
          ...pages,
          ...["scraped", "pushed", "healthy"].map(
            (cluster) => `CorosyncConfigMismatch ${cluster}` as const,
          ),
        ]),
      ],
    );
  },
);

test(
  "nodes that are off while the configuration changes are no second cluster",
  withPrometheus,
  () => {
    const node = (
      cluster: string,
      name: string,
      hash: string,
      fate = {},
    ): Node => ({
      cluster,
      name,
      ...fate,
      metrics: {
        corosync_config_hash: hash,
        ...Object.fromEntries(
          ["n1", "n2", "n3"].map((peer) => [
            `votequorum_node_state{peer_name="${peer}",state="member"}`,
            "1x8 stale",
          ]),
        ),
      },
    });
    const reloaded = "5x7 6x40";
    play(
      [
        node("forced", "n1", reloaded),
        node("forced", "n2", "5x8 stale", SCRAPED_DEATH),
        node("forced", "n3", "5x8 stale", SCRAPED_DEATH),
        ...pair("namesake", 100).map((each) => ({
          ...each,
          metrics: { corosync_config_hash: "100x40" },
        })),
        node("namesake", "n1", reloaded),
        node("namesake", "n2", reloaded),
        node("namesake", "n3", "5x8 stale", SCRAPED_DEATH),
      ],
      [firedUntil("8m", [])],
    );
  },
);
