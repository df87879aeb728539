// An alert that has fired may have told nobody: it can end within its group_wait, be silenced, or be about an older fault.
// @needs prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { RESOLVE_AFTER_MS } from "../../src/alerting/rules/alert.ts";
import { needs } from "../helpers/needs.ts";
import { finding, firedUntil, firingAt, margin, type Node, play, sees, seriesOf, valueAt } from "./nodes.ts";
import { assertRuleTests, WITHOUT_PUSH_RULES } from "./promtool.ts";
import { ALL_ALERTS, routeMatching, secondsOf } from "./shipped.ts";

const withPrometheus = needs("prometheus");
const everyMinute = { files: WITHOUT_PUSH_RULES, scrapeInterval: "1m", evaluationInterval: "1m" };

const STEP_SECONDS = 10;
const LONGEST_OUTAGE_STEPS = (20 * 60) / STEP_SECONDS;
const END_MINUTES = 23;
const ALL_STEPS = (END_MINUTES * 60) / STEP_SECONDS;

/** The node n2 has no quorum from the second scrape on. It counts its undelivered alert when that has resolved. */
function outage(steps: number, isScraped: boolean): readonly Node[] {
  const cluster = `${steps * STEP_SECONDS} s, ${isScraped ? "scraped" : "not scraped"}`;
  const during = (value: number | "stale") => Array<string>(steps).fill(`${value}`).join(" ");
  const ifScraped = (value: number) => during(isScraped ? value : "stale");
  const otherwiseOne = (values: string) => `1 ${values} 1x${ALL_STEPS}`;
  const always = `1x${ALL_STEPS}`;
  const untilResolved = `0x${RESOLVE_AFTER_MS / 1000 / STEP_SECONDS - 1}`;
  return [
    { cluster, up: always, exporter: always, metrics: { [sees("n2")]: otherwiseOne(during(0)) } },
    {
      cluster,
      name: "n2",
      up: otherwiseOne(during(Number(isScraped))),
      exporter: otherwiseOne(ifScraped(1)),
      metrics: {
        votequorum_quorate: otherwiseOne(ifScraped(0)),
        [sees("n2")]: otherwiseOne(ifScraped(1)),
        votequorum_alerts_missed_total: `0 ${ifScraped(0)} ${untilResolved} ${always}`,
      },
    },
  ];
}

/** The alerts about n2 with this label that have fired for longer than the route with this matcher waits. */
function outlasting(label: string, matcher: string): string {
  const waitSeconds = secondsOf(routeMatching(matcher).group_wait ?? assert.fail(matcher));
  const evaluations = `count_over_time(ALERTS{alertstate="firing",node_name="n2",${label}}[1h])`;
  return `${evaluations} * ${STEP_SECONDS} > ${waitSeconds}`;
}

test("an outage of any length is told, although the node's own alert does not arrive", withPrometheus, () => {
  const lengths = Array.from({ length: LONGEST_OUTAGE_STEPS }, (_, index) => index + 1);
  const nodes = lengths.flatMap((steps) => [...outage(steps, true), ...outage(steps, false)]);
  const told = `${outlasting('source="rules"', 'source="rules"')} or ${outlasting('severity="warning"', ALL_ALERTS)}`;
  const clusters = "group by (cluster_name) (votequorum_up)";
  const end = `${END_MINUTES}m`;
  play(
    nodes,
    [
      valueAt(end, `count(${clusters})`, 2 * lengths.length),
      { expr: `${clusters} unless on (cluster_name) (${told})`, eval_time: end, exp_samples: [] },
    ],
    { files: WITHOUT_PUSH_RULES, scrapeInterval: `${STEP_SECONDS}s`, evaluationInterval: `${STEP_SECONDS}s` },
  );
});

test("an open page lasts while its whole cluster is down, and ends when that is back", withPrometheus, () => {
  const around = (before: number, after: number) => `${before}x4 stale _x14 ${after}x5`;
  const losesPower = { up: "1x4 0x14 1x5", exporter: around(1, 1) };
  const pages = ["CorosyncQuorumAtRisk off", "CorosyncQuorumAtRisk third", "CorosyncQuorumLost cut"] as const;
  const down = ["off", "third", "cut"].map((cluster) => `CorosyncClusterDown ${cluster}` as const);
  play(
    [
      { cluster: "off", ...losesPower, metrics: margin(around(2, 0), around(0, 2)) },
      { cluster: "third", metrics: { ...margin("2x4 3x14 0x5", "0x19 2x5"), votequorum_quorate: "1x4 0x14 1x5" } },
      { cluster: "cut", ...losesPower },
      { cluster: "cut", name: "n2", ...losesPower, metrics: { votequorum_quorate: around(0, 1) } },
    ],
    [firingAt("5m", pages), firingAt("19m", [...pages, ...down, "CorosyncQuorumLost third"]), firingAt("20m", [])],
    everyMinute,
  );
});

test("the nodes of a cold start do not join a page that was open before", withPrometheus, () => {
  const boots = { up: "1x4 0x4 1x5", exporter: "1x4 stale _x4 1x5" };
  play(
    [
      { cluster: "c", ...boots, metrics: { votequorum_quorate: "0x4 stale _x4 0x5" } },
      { cluster: "c", name: "n2", ...boots, metrics: { votequorum_quorate: "1x4 stale _x4 0x5" } },
    ],
    [valueAt("14m", 'count(ALERTS{alertname="CorosyncQuorumLost"})', 1)],
    everyMinute,
  );
});

test("the page about one node does not hide that another has died, and quorum is at risk", withPrometheus, () => {
  play(
    [
      { cluster: "c", metrics: margin("1x4 2x9", "1x4 0x9") },
      { cluster: "c", name: "n2", metrics: { votequorum_quorate: "0x14", ...margin("4x14", "0x14") } },
    ],
    [firedUntil("4m", ["CorosyncQuorumLost c"]), firingAt("8m", ["CorosyncQuorumLost c", "CorosyncQuorumAtRisk c"])],
    everyMinute,
  );
});

test("quorum is at risk as soon as a minority is powered off, although its page lingers", withPrometheus, () => {
  const metrics = { votequorum_quorate: "0x2 stale", ...margin("3x2 stale", "0x2 stale") };
  const minority = ["n4", "n5"].map((name) => ({ cluster: "c", name, up: "1x2 0x9", exporter: "1x2 stale", metrics }));
  play(
    [{ cluster: "c", metrics: margin("2x9", "0x9") }, ...minority],
    [
      firedUntil("4m", ["CorosyncQuorumLost c"]),
      valueAt("5m", 'count(ALERTS{alertname="CorosyncQuorumAtRisk",alertstate="firing"})', 1),
    ],
    everyMinute,
  );
});

test("pages from before a restart of Prometheus do not go on for a cluster that has recovered", withPrometheus, () => {
  const withoutStaleMarker = ["ClusterDown", "QuorumAtRisk", "QuorumLost"].map((name) => ({
    series: `ALERTS{alertname="Corosync${name}",alertstate="firing",cluster_name="c",node_name="n1",run="earlier"}`,
    values: "1",
  }));
  const input_series = [...withoutStaleMarker, ...seriesOf({ cluster: "c", metrics: margin("0x9", "2x9") })];
  const nothingNew = { expr: 'ALERTS{run="",severity="critical"}', eval_time: "3m", exp_samples: [] };
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test: [nothingNew] }]);
});

test("a CorosyncClusterDown that was too short to be sent delays no other page", withPrometheus, () => {
  const metrics = margin("_x11 2x20", "_x11 0x20");
  play(
    [{ cluster: "c", up: "1 0x9 1x20", exporter: "1 stale _x9 1x20", metrics }],
    [firingAt("100s", ["CorosyncClusterDown c"]), firingAt("110s", []), firingAt("200s", ["CorosyncQuorumAtRisk c"])],
    { files: WITHOUT_PUSH_RULES, scrapeInterval: "10s" },
  );
});

test("the ticket about a dead cable covers the paths from and to its node, and no other", withPrometheus, () => {
  const path = (peer: string, link: number, connected: string) => ({
    [`corosync_knet_link_connected{peer_name="${peer}",link="${link}"}`]: connected,
    [sees(peer)]: "1x30",
    [finding("link-down")]: "1x30",
  });
  play(
    [
      { cluster: "c", metrics: { ...path("n3", 1, "0x30"), ...path("n2", 0, "1x12 0x17") } },
      { cluster: "c", name: "n2", metrics: { ...path("n3", 1, "0x30"), ...path("n1", 1, "1x30") } },
      { cluster: "c", name: "n3", metrics: { ...path("n1", 1, "0x30"), ...path("n2", 0, "1x30") } },
    ],
    [
      firedUntil("20m", ["CorosyncLinkDown c"]),
      firingAt("24m", ["CorosyncLinkDown c", "CorosyncPathDown c"]),
      valueAt("24m", 'count(ALERTS{alertname="CorosyncPathDown"})', 1),
    ],
    everyMinute,
  );
});
