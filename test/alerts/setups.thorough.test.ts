// The paging rules where samples are pushed, `instance` is relabelled, or clusters share a name. `npm run incidents --
// --setup=…` plays the same with real programs.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import {
  type Alerts,
  firedUntil,
  firingAt,
  HEALTHY,
  margin,
  type Node,
  play,
  PUSHED_DEATH,
  REMOVAL,
  SCRAPED_DEATH,
  sees,
  seriesOf,
  valueAt,
} from "./nodes.ts";
import { assertRuleTests, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";

/** 150 s after the fault, which leaves the time of group_wait and of one evaluation to 3 minutes. */
const IN_TIME = "4m30s";

const withPrometheus = needs("prometheus");

test(
  "a cluster that stops pushing samples pages within 150 s and until it is back, even if all agents scrape localhost",
  withPrometheus,
  () => {
    const onLocalhost = (cluster: string) => ({
      cluster,
      instance: "localhost",
      target: `instance="localhost",host="${cluster}"`,
    });
    const comesBack = "1x8 _x32 1x40";
    const dead = ["off", "shutdown", "local"].map((cluster) => `CorosyncClusterDown ${cluster}` as const);
    play(
      [
        { cluster: "off", ...PUSHED_DEATH },
        { cluster: "shutdown", up: "1x7 0", exporter: "1x7 stale" },
        { cluster: "back", up: comesBack, exporter: comesBack },
        { ...onLocalhost("local"), ...PUSHED_DEATH },
        onLocalhost("healthy"),
      ],
      [firingAt(IN_TIME, [...dead, "CorosyncClusterDown back"]), firingAt("10m30s", dead)],
    );
  },
);

test(
  "pushed samples that pause briefly or come once a minute cause no false page, and a real quorum loss still pages",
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

test("the last samples of a dead node neither raise a page nor suppress one", withPrometheus, () => {
  play(
    [
      { cluster: "fenced", ...PUSHED_DEATH, metrics: { votequorum_quorate: "1x7 0" } },
      { cluster: "fenced", name: "n2" },
      { cluster: "race", ...PUSHED_DEATH, metrics: { [sees("n2")]: "1x7 0" } },
      { cluster: "race", name: "n2", metrics: { [sees("n1")]: "1x7 0x40" } },
      { cluster: "recovered", ...PUSHED_DEATH, metrics: margin("0x7 2", "2x7 0") },
      { cluster: "recovered", name: "n2", metrics: margin("0x7 2 0x40", "2x7 0 2x40") },
      { cluster: "stuck", ...PUSHED_DEATH, metrics: { votequorum_sync_blocked_seconds: "0x7 40" } },
      { cluster: "stuck", name: "n2" },
      { cluster: "risk", ...PUSHED_DEATH, metrics: margin("0x8", "2x8") },
      { cluster: "risk", name: "n2", metrics: margin("0x8 2x40", "2x8 0x40") },
    ],
    [
      firingAt(IN_TIME, ["CorosyncQuorumAtRisk risk", "CorosyncMembershipStuck stuck"]),
      firingAt("6m", ["CorosyncQuorumAtRisk risk"]),
      firedUntil("8m", ["CorosyncQuorumAtRisk risk", "CorosyncMembershipStuck stuck"]),
    ],
  );
});

test("a cluster whose targets are removed pages nobody, while another one of the job is down", withPrometheus, () => {
  for (const files of [WITH_PUSH_RULES, WITHOUT_PUSH_RULES]) {
    play(
      [
        { cluster: "removed", ...REMOVAL },
        { cluster: "off-then-removed", up: "1x8 0 stale", exporter: "1x8 stale" },
        { cluster: "old-name", instance: "renamed", exporter: "1x8 stale" },
        { cluster: "new-name", instance: "renamed", target: 'instance="unused"', exporter: "_x9 1x40" },
        { cluster: "off", ...SCRAPED_DEATH },
      ],
      [firedUntil("8m", ["CorosyncClusterDown off"])],
      { files },
    );
  }
});

test("without the push rules, a cluster that is removed without stale markers pages nobody", withPrometheus, () => {
  play([{ cluster: "removed", ...PUSHED_DEATH }], [firedUntil("10m", [])], { files: WITHOUT_PUSH_RULES });
});

test("a dead cluster pages however its instance label was relabelled", withPrometheus, () => {
  const relabelled = (cluster: string, instance: string) => ({
    cluster,
    instance,
    target: `instance="address.${cluster}"`,
  });
  const inSite = (cluster: string) => ({ cluster, instance: "node1", target: `instance="node1",site="${cluster}"` });
  const dead = ["own", "shared", "north"].map((cluster) => `CorosyncClusterDown ${cluster}` as const);
  play(
    [
      { ...relabelled("own", "own"), ...SCRAPED_DEATH },
      { ...relabelled("shared", "proxmox"), ...SCRAPED_DEATH },
      relabelled("healthy", "proxmox"),
      { ...inSite("north"), ...SCRAPED_DEATH },
      inSite("south"),
    ],
    [firingAt(IN_TIME, dead), firingAt("10m", dead)],
    { files: WITHOUT_PUSH_RULES },
  );
  play([{ ...relabelled("removed", "shop"), ...REMOVAL }], [firedUntil("8m", [])]);
});

test("a cluster that stopped pushing is remembered across outages of Prometheus, for a week", withPrometheus, () => {
  const expr = "count(instance:votequorum_last_seen:timestamp_seconds > 0)";
  const input_series = seriesOf({ cluster: "off", up: "1 1", exporter: "1 1" });
  const promql_expr_test = [
    { expr, eval_time: "165h", exp_samples: [{ labels: "{}", value: 1 }] },
    { expr, eval_time: "175h", exp_samples: [] },
  ];
  assertRuleTests([{ interval: "5h", input_series, promql_expr_test }], "5h", ["alerts/push.rules.yml"]);
});

/** Two nodes, called n1 and n2 in every pair. `fate` says when their series end. */
function pair(cluster: string, hash: number, fate: Pick<Node, "up" | "exporter"> = {}): readonly Node[] {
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
  "if one of two clusters with the same name dies, it pages, and CorosyncConfigMismatch fires unless its targets are removed",
  withPrometheus,
  () => {
    const pages: Alerts = ["CorosyncClusterDown scraped", "CorosyncClusterDown pushed"];
    play(
      [
        ...["scraped", "pushed", "removed", "healthy"].flatMap((cluster) => pair(cluster, 100)),
        ...pair("scraped", 200, SCRAPED_DEATH),
        ...pair("pushed", 200, PUSHED_DEATH),
        ...pair("removed", 200, REMOVAL),
        ...pair("healthy", 200),
      ],
      [
        firingAt(IN_TIME, pages),
        firingAt("11m", [
          ...pages,
          ...["scraped", "pushed", "healthy"].map((cluster) => `CorosyncConfigMismatch ${cluster}` as const),
        ]),
      ],
    );
  },
);

test("nodes that are off while the configuration changes are not taken for a second cluster", withPrometheus, () => {
  const node = (cluster: string, name: string, hash: string, fate = {}): Node => ({
    cluster,
    name,
    ...fate,
    metrics: {
      corosync_config_hash: hash,
      ...Object.fromEntries(
        ["n1", "n2", "n3"].map((peer) => [`votequorum_node_state{peer_name="${peer}",state="member"}`, "1x8 stale"]),
      ),
    },
  });
  const reloaded = "5x7 6x40";
  play(
    [
      node("forced", "n1", reloaded),
      node("forced", "n2", "5x8 stale", SCRAPED_DEATH),
      node("forced", "n3", "5x8 stale", SCRAPED_DEATH),
      ...pair("namesake", 100).map((each) => ({ ...each, metrics: { corosync_config_hash: "100x40" } })),
      node("namesake", "n1", reloaded),
      node("namesake", "n2", reloaded),
      node("namesake", "n3", "5x8 stale", SCRAPED_DEATH),
    ],
    [firedUntil("8m", [])],
  );
});

test(
  "the last pushed samples of a dead node do not suppress CorosyncQuorumAtRisk, whatever quorum or margin they show",
  withPrometheus,
  () => {
    const atRisk = { name: "n2", metrics: margin("1x8 2x40", "1x8 0x40") };
    play(
      [
        { cluster: "fenced", ...PUSHED_DEATH, metrics: { votequorum_quorate: "1x7 0" } },
        { cluster: "fenced", ...atRisk },
        { cluster: "margin", ...PUSHED_DEATH, metrics: margin("1x8", "1x8") },
        { cluster: "margin", ...atRisk },
      ],
      [firingAt(IN_TIME, ["CorosyncQuorumAtRisk fenced", "CorosyncQuorumAtRisk margin"])],
    );
  },
);

test(
  "a node that stops pushing is recorded as silent after a minute, and fires CorosyncNodeLost 10 minutes later",
  withPrometheus,
  () => {
    const silence = 'max(instance:votequorum_silence:seconds{node_name="n1"})';
    play(
      [
        { cluster: "c", ...PUSHED_DEATH, metrics: { [sees("n1")]: "1x8" } },
        { cluster: "c", name: "n2", metrics: { [sees("n1")]: "1x8 0x71" } },
      ],
      [
        valueAt("2m50s", silence, 0),
        valueAt("3m", silence, 60),
        valueAt("4m", silence, 120),
        firingAt("13m", ["CorosyncNodeLost c"]),
      ],
    );
  },
);

test(
  "a relabelled cluster pages when it dies as the only one of its job, and only under its latest name",
  withPrometheus,
  () => {
    play(
      [
        { cluster: "old", instance: "shop", target: 'instance="a"', up: "1x8 0x71", exporter: "1x3 stale" },
        { cluster: "new", instance: "shop", target: 'instance="b"', up: "1x8 0x71", exporter: "_x4 1x4 stale" },
      ],
      [firedUntil(IN_TIME, ["CorosyncClusterDown new"])],
      { files: WITHOUT_PUSH_RULES },
    );
  },
);

// Evaluations 5 hours apart are like outages of Prometheus: no rule finds its previous result by an instant query.
test(
  "a dead cluster is remembered across outages of Prometheus: for a week if it is relabelled, and otherwise for good",
  withPrometheus,
  () => {
    const relabelled = "count(instance:votequorum_relabelled:timestamp_seconds) or vector(0)";
    const dies = { up: "1 1 0x40", exporter: "1 1 stale" };
    play(
      [
        { cluster: "plain", ...dies },
        { cluster: "relabelled", target: 'instance="address"', ...dies },
      ],
      [valueAt("165h", relabelled, 1), valueAt("175h", relabelled, 0), firingAt("180h", ["CorosyncClusterDown plain"])],
      { files: WITHOUT_PUSH_RULES, scrapeInterval: "5h", evaluationInterval: "5h" },
    );
  },
);

test("a cluster that is removed after it was down for minutes stops paging", withPrometheus, () => {
  play(
    [{ cluster: "c", up: "1x8 0x15 stale", exporter: "1x8 stale" }],
    [firingAt("6m", ["CorosyncClusterDown c"]), firingAt("7m", [])],
  );
});

test("a cluster that is scraped twice does not count as two of the same name", withPrometheus, () => {
  const again = pair("c", 100).map((node) => ({ ...node, instance: `again.${node.name ?? ""}` }));
  play([...pair("c", 100), ...again], [firedUntil("12m", [])], { evaluationInterval: "1m" });
});

test("removing the targets of one of three clusters with the same name fires no alert", withPrometheus, () => {
  play([...pair("c", 100), ...pair("c", 200), ...pair("c", 300, REMOVAL)], [firedUntil("5m", [])]);
});

test(
  "a node that boots in one cluster does not end the page for another cluster of the same name",
  withPrometheus,
  () => {
    const cutOff = { cluster: "c", name: "n3", metrics: { votequorum_quorate: "1 0x20" } };
    const boots = {
      cluster: "c",
      name: "n4",
      metrics: { votequorum_quorate: "_x8 0 1x12", votequorum_missing_voters: "_x8 2 0x12" },
    };
    play([...pair("c", 100), ...pair("c", 200), cutOff, boots], [firingAt("3m10s", ["CorosyncQuorumLost c"])]);
  },
);

test(
  "hosts that ran a default configuration under another node name are forgotten once they join",
  withPrometheus,
  () => {
    const joining = (cluster: string, name: string): readonly Node[] => [
      {
        cluster,
        name: "default",
        instance: `${name}.${cluster}`,
        target: `instance="unused.${name}.${cluster}"`,
        exporter: "1x8 stale",
        metrics: { corosync_config_hash: "7x8 stale" },
      },
      { cluster, name, exporter: "_x9 1x40", metrics: { corosync_config_hash: "_x9 100x40" } },
    ];
    const shared = "count(cluster:votequorum_name_shared:group)";
    play(
      [
        ...["alone", "twins"].flatMap((name) => [...pair(name, 100), ...joining(name, "n3"), ...joining(name, "n4")]),
        ...pair("twins", 200),
      ],
      [valueAt("2m", shared, 2), valueAt("4m", shared, 1), firedUntil("5m", [])],
      { evaluationInterval: "1m" },
    );
  },
);

test("a dead node is not taken for the former name of others that have the same instance", withPrometheus, () => {
  const onLocalhost = (site: string) => (node: Node) => {
    const name = `${site}-${node.name ?? ""}`;
    return { ...node, name, instance: "localhost", target: `instance="localhost",host="${name}"` };
  };
  play(
    [...pair("c", 100).map(onLocalhost("north")), ...pair("c", 200, PUSHED_DEATH).map(onLocalhost("south"))],
    [firingAt("9m", ["CorosyncClusterDown c"])],
    { evaluationInterval: "1m" },
  );
});

test("the last pushed samples of a node that died before a page do not resolve it", withPrometheus, () => {
  const diedFirst = { name: "n3", ...PUSHED_DEATH, metrics: margin("0x8", "2x8") };
  const side = (name: string, peer: string, member: string, missing: string): Node => ({
    cluster: "split",
    name,
    metrics: { [sees(peer)]: member, votequorum_missing_voters: missing },
  });
  const firing = (name: string) => `count(ALERTS{alertname="${name}",alertstate="firing"})`;
  play(
    [
      { cluster: "risk", ...diedFirst },
      {
        cluster: "risk",
        metrics: { ...margin("0x8 2x9 3x12 0x9", "2x8 0x22 2x9"), votequorum_quorate: "1x18 0x12 1x9" },
      },
      { cluster: "split", ...diedFirst },
      side("n1", "n2", "1x8 0x31", "0x8 1x31"),
      { ...side("n2", "n1", "1x8 0x7", "0x8 1x7"), up: "1x16", exporter: "1x16" },
    ],
    [
      ...["4m", "6m"].flatMap((time) => [
        valueAt(time, firing("CorosyncQuorumAtRisk"), 1),
        valueAt(time, firing("CorosyncSplitBrain"), 1),
      ]),
      firingAt("8m30s", []),
    ],
  );
});
