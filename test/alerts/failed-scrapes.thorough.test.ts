// A failed scrape resolves no page, and a page still ends with its fault. failed-scrapes.slow.test.ts has every alert.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { firedUntil, firingAt, margin, type Node, play, sees } from "./nodes.ts";
import { WITHOUT_PUSH_RULES } from "./promtool.ts";

const withPrometheus = needs("prometheus");
const everyMinute = { files: WITHOUT_PUSH_RULES, scrapeInterval: "1m", evaluationInterval: "20s" };

/** A node whose metrics have these values for 4 minutes, and then go on as `then` says. */
function node(cluster: string, name: string, values: Node["metrics"], then: (value: string) => string): Node {
  const metrics = Object.entries({ votequorum_up: "1", votequorum_quorate: "1", ...values });
  const series = metrics.map(([metric, value]) => [metric, `${value}x3 ${then(value)}`] as const);
  return { cluster, name, metrics: Object.fromEntries(series) };
}

/** A cluster for each page. In each, `then` is the fate of the node that shows the fault. */
function faults(then: (value: string) => string): readonly Node[] {
  return [
    node("cut", "n1", { votequorum_quorate: "0" }, then),
    { cluster: "cut", name: "n2" },
    node("stuck", "n1", { votequorum_sync_blocked_seconds: "40" }, then),
    { cluster: "stuck", name: "n2" },
    node("risk", "n1", margin("2", "0"), then),
    node("split", "n1", { [sees("n2")]: "0" }, then),
    { cluster: "split", name: "n2", metrics: { [sees("n1")]: "0x9" } },
  ];
}

const PAGES = [
  "CorosyncQuorumLost cut",
  "CorosyncMembershipStuck stuck",
  "CorosyncQuorumAtRisk risk",
  "CorosyncSplitBrain split",
] as const;

test("each page goes on through a failed scrape, even with scrapes every 60 s", withPrometheus, () => {
  const expected = ["4m", "4m40s", "5m", "5m40s"].map((time) => firingAt(time, PAGES));
  play(
    faults((value) => `stale ${value}x3`),
    expected,
    everyMinute,
  );
});

test(
  "a page about a node that stays away ends after 3 minutes, unless its whole cluster is down",
  withPrometheus,
  () => {
    play(
      faults(() => "stale"),
      [firingAt("7m", ["CorosyncClusterDown risk", "CorosyncQuorumAtRisk risk"])],
      everyMinute,
    );
  },
);

test("a page ends with the first scrape that shows that the fault is over", withPrometheus, () => {
  const complete = { votequorum_missing_voters: "1x3 0x3" };
  play(
    [
      { cluster: "cut", metrics: { votequorum_quorate: "0x3 1x3" } },
      { cluster: "cut", name: "n2" },
      { cluster: "stuck", metrics: { votequorum_sync_blocked_seconds: "40x3 0x3" } },
      { cluster: "risk", metrics: margin("2x3 0x3", "0x3 2x3") },
      { cluster: "split", metrics: { ...complete, [sees("n2")]: "0x3 1x3" } },
      { cluster: "split", name: "n2", metrics: { ...complete, [sees("n1")]: "0x3 1x3" } },
    ],
    [firingAt("3m40s", PAGES), firingAt("4m", [])],
    everyMinute,
  );
});

test("the last scrape of a node that is then fenced starts no page", withPrometheus, () => {
  const fenced = { exporter: "1 1 stale", up: "1 1 0x5" };
  play(
    [
      { cluster: "cut", ...fenced, metrics: { votequorum_quorate: "1 0 stale" } },
      { cluster: "cut", name: "n2" },
      { cluster: "risk", ...fenced, metrics: margin("0 2 stale", "2 0 stale") },
      { cluster: "risk", name: "n2" },
      { cluster: "split", ...fenced, metrics: { [sees("n2")]: "1 0 stale" } },
      { cluster: "split", name: "n2", metrics: { [sees("n1")]: "1 0x9" } },
    ],
    [firedUntil("5m", [])],
    everyMinute,
  );
});

test("the ticket about a lost node stays open while the rest of its cluster is down too", withPrometheus, () => {
  const dies = "1x12 stale";
  play(
    [{ cluster: "c", up: "1x12 0x9", exporter: dies, metrics: { [sees("n2")]: "0x12 stale" } }],
    [firingAt("20m", ["CorosyncNodeLost c", "CorosyncClusterDown c"])],
    everyMinute,
  );
});
