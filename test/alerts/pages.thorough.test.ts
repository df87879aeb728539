// What starts and what holds back each page when Prometheus scrapes the nodes, and how often it has to scrape them.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { finding, firedUntil, firingAt, margin, type Node, play, sees, seriesOf, valueAt } from "./nodes.ts";
import { assertRuleTests, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";

const withPrometheus = needs("prometheus");
const scraped = { files: WITHOUT_PUSH_RULES };

/** The values of a series that is 1 until the fault. */
const FALLS = "1x8 0x71";

test(
  "CorosyncClusterDown fires if the exporters lose corosync and the cluster name, and for a renamed cluster only under its new name",
  withPrometheus,
  () => {
    const sameTarget = (instance: string) => ({ instance, target: `instance="unused.${instance}"` });
    play(
      [
        { cluster: "forgotten", instance: "a", exporter: "1x8 stale" },
        {
          cluster: "",
          ...sameTarget("a"),
          exporter: "_x9 0x71",
          metrics: { votequorum_sync_blocked_seconds: "_x9 40x71" },
        },
        { cluster: "old", instance: "b", up: FALLS, exporter: "1x3 stale" },
        { cluster: "new", ...sameTarget("b"), exporter: "_x4 1x4 stale" },
      ],
      [firedUntil("5m", ["CorosyncClusterDown forgotten", "CorosyncClusterDown new"])],
      scraped,
    );
  },
);

test(
  "CorosyncQuorumLost does not fire during a cold start, but keeps firing when CorosyncClusterDown fires after it",
  withPrometheus,
  () => {
    play(
      [
        {
          cluster: "boots",
          up: "1 0x11 1x40",
          exporter: "1 stale _x11 1x40",
          metrics: { votequorum_quorate: "1 stale _x11 0x40" },
        },
        { cluster: "cut", metrics: { votequorum_quorate: FALLS } },
      ],
      [firingAt("5m", ["CorosyncClusterDown boots", "CorosyncClusterDown cut", "CorosyncQuorumLost cut"])],
      scraped,
    );
  },
);

test(
  "CorosyncQuorumAtRisk fires only if two voters are missing, no failure is tolerated, and no other alert has paged",
  withPrometheus,
  () => {
    const noMargin = margin("0x8 2x71", "2x8 0x71");
    const inMinority = { votequorum_quorate: FALLS, [sees("n1")]: FALLS, ...margin("0x8 3x71", "2x8 0x71") };
    const coldStart = "1 stale _x9 1x40";
    play(
      [
        { cluster: "risk", metrics: noMargin },
        // This node belongs to a healthy cluster of the same name.
        { cluster: "risk", name: "n2", metrics: margin("0x80", "2x80") },
        { cluster: "three", metrics: margin("0x8 1x71", FALLS) },
        { cluster: "seven", metrics: margin("0x8 2x71", "3x8 1x71") },
        { cluster: "cut", metrics: { ...noMargin, [sees("n2")]: FALLS } },
        { cluster: "cut", name: "n2", metrics: inMinority },
        { cluster: "cut", name: "n3", metrics: inMinority },
        { cluster: "split", metrics: { ...noMargin, [sees("n2")]: FALLS } },
        { cluster: "split", name: "n2", metrics: { ...noMargin, [sees("n1")]: FALLS } },
        { cluster: "boots", up: "1 0x9 1x40", exporter: coldStart, metrics: margin("_x11 2x40", "_x11 0x40") },
      ],
      [firingAt("5m", ["CorosyncQuorumAtRisk risk", "CorosyncQuorumLost cut", "CorosyncSplitBrain split"])],
      scraped,
    );
  },
);

test("forced quorum starts no CorosyncQuorumAtRisk, and resolves one that is open", withPrometheus, () => {
  const noMargin = margin("0x8 2x71", "2x8 0x71");
  play(
    [
      { cluster: "forced", metrics: { ...noMargin, [finding("expected-votes-lowered")]: "_x9 1x71" } },
      { cluster: "later", metrics: { ...noMargin, [finding("expected-votes-lowered")]: "_x20 1x60" } },
    ],
    [
      firingAt("4m50s", ["CorosyncQuorumAtRisk later"]),
      firingAt("5m", []),
      firedUntil("14m", ["CorosyncQuorumAtRisk later", "CorosyncQuorumForced forced"]),
    ],
    scraped,
  );
});

test("with scrapes every 60 s, a single bad scrape pages nobody, and a lasting fault does", withPrometheus, () => {
  const nodes: readonly Node[] = [
    { cluster: "timeout", up: "1 1 0 1x9", exporter: "1 1 stale 1x9" },
    { cluster: "boots", metrics: { votequorum_quorate: "1 1 0 1x9" } },
    { cluster: "overlap", metrics: margin("0 1 2 1x9", "2 1 0 1x9") },
    { cluster: "off", up: "1 1 0x9", exporter: "1 1 stale" },
    { cluster: "cut", metrics: { votequorum_quorate: "1 1 0x9" } },
    { cluster: "cut", name: "n2" },
  ];
  const pages = ["CorosyncClusterDown off", "CorosyncQuorumLost cut"] as const;
  for (const files of [WITH_PUSH_RULES, WITHOUT_PUSH_RULES])
    play(nodes, [firingAt("3m30s", pages), firingAt("4m50s", pages), firedUntil("5m", pages)], {
      files,
      scrapeInterval: "1m",
    });
});

test(
  "CorosyncQuorumLost resolves once one node that had no quorum sees all voters again, even if the others are scraped later",
  withPrometheus,
  () => {
    const scrapedLater = { name: "n2", metrics: { votequorum_quorate: "1 0x12 _x2 1x9" } };
    const regains = (missing: number) => ({
      votequorum_quorate: "1 0x11 1x12",
      votequorum_missing_voters: `0 3x11 ${missing}x12`,
    });
    play(
      [
        ...["healed", "partly", "outdated"].flatMap((cluster) => [
          { cluster, ...scrapedLater },
          { cluster, name: "n3" },
        ]),
        { cluster: "healed", metrics: regains(0) },
        { cluster: "partly", metrics: regains(1) },
        // A node whose membership is stuck goes on reporting all voters.
        { cluster: "outdated", metrics: { votequorum_missing_voters: "0x24" } },
      ],
      [
        firingAt("3m10s", ["CorosyncQuorumLost healed", "CorosyncQuorumLost partly", "CorosyncQuorumLost outdated"]),
        firingAt("3m20s", ["CorosyncQuorumLost partly", "CorosyncQuorumLost outdated"]),
        firingAt("4m20s", []),
      ],
      scraped,
    );
  },
);

test("a scrape interval of 90 s or more raises a ticket", withPrometheus, () => {
  for (const scrapeInterval of ["90s", "2m", "5m"])
    play([{ cluster: "c" }, { cluster: "c", name: "n2" }], [firingAt("20m", ["VotequorumScrapesTooRare c"])], {
      scrapeInterval,
      evaluationInterval: "1m",
    });
});

test("without the push rules, a node without quorum pages even with scrapes every 2 minutes", withPrometheus, () => {
  play(
    [
      { cluster: "c", metrics: { votequorum_quorate: "1 0x9" } },
      { cluster: "c", name: "n2" },
    ],
    [firingAt("3m30s", ["CorosyncQuorumLost c"])],
    { ...scraped, scrapeInterval: "2m" },
  );
});

test("with scrapes every 60 s, an outage of any length does not fire VotequorumScrapesTooRare", withPrometheus, () => {
  const nodes = [3, 9, 10, 30].map((minutes) => ({
    cluster: `off${minutes}`,
    up: `1x10 0x${minutes - 1} 1x40`,
    exporter: `1x10 stale _x${minutes - 1} 1x40`,
  }));
  const pages = nodes.map(({ cluster }) => `CorosyncClusterDown ${cluster}` as const);
  play(nodes, [firedUntil("50m", pages)], { scrapeInterval: "1m", evaluationInterval: "1m" });
});

test(
  "CorosyncSplitBrain needs two sides that work, and a blocked side with an old quorate flag is none",
  withPrometheus,
  () => {
    const split = (cluster: string, metrics: Node["metrics"]): readonly Node[] => [
      { cluster, metrics: { [sees("n2")]: FALLS } },
      { cluster, name: "n2", metrics: { [sees("n1")]: FALLS, ...metrics } },
    ];
    play(
      [
        ...split("split", { votequorum_sync_blocked_seconds: "0x80" }),
        ...split("stuck", { votequorum_sync_blocked_seconds: "0x8 15+15x71" }),
        ...split("pending", { [finding("quorum-pending")]: "_x9 1x71" }),
      ],
      [firedUntil("5m", ["CorosyncSplitBrain split", "CorosyncMembershipStuck stuck"])],
      scraped,
    );
  },
);

test("four clusters that go down together are four pages, even while an older outage lasts", withPrometheus, () => {
  const together = ["a", "b", "c", "d"];
  play(
    [
      { cluster: "old", metrics: { votequorum_quorate: "stale" } },
      ...together.map((cluster) => ({ cluster, up: "1x16 0x40", exporter: "1x16 stale" })),
    ],
    [
      firedUntil(
        "8m",
        ["old", ...together].map((cluster) => `CorosyncClusterDown ${cluster}` as const),
      ),
    ],
    scraped,
  );
});

test("a cluster that dies is not one of many because a scrape of four others fails", withPrometheus, () => {
  const missed = ["a", "b", "c", "d"].map((cluster) => ({ cluster, up: "1x3 0 1x9", exporter: "1x3 stale 1x9" }));
  play(
    [{ cluster: "dead", up: "1x2 0x11", exporter: "1x2 stale" }, ...missed],
    [firedUntil("8m", ["CorosyncClusterDown dead"])],
    { ...scraped, scrapeInterval: "1m" },
  );
});

test("five clusters that are scraped at different times are many as soon as the first pages", withPrometheus, () => {
  const later = ["a", "b", "c", "d"].map((cluster) => ({ cluster, up: "1x9 0x40", exporter: "1x9 stale" }));
  play(
    [{ cluster: "first", up: "1x8 0x40", exporter: "1x8 stale" }, ...later],
    [firingAt("3m40s", []), firingAt("3m50s", ["CorosyncClusterDown first", "CorosyncManyClustersDown first"])],
    scraped,
  );
});

test(
  "clusters that go down again join no old page about many, and open a new one once it has ended",
  withPrometheus,
  () => {
    // The first outage lasts from 0:15 to 3:00, the second from 7:00 to 10:00, and the third begins at 11:00.
    const returning = ["a", "b", "c", "d", "e"].map((cluster) => ({
      cluster,
      up: "1 0x10 1x15 0x11 1x3 0x20",
      exporter: "1 stale _x10 1x15 stale _x11 1x3 stale",
    }));
    const count = (alert: string) => `count(ALERTS{alertname="${alert}", alertstate="firing"})`;
    play(
      [...returning, { cluster: "slow", up: "1 0x38 1x30", exporter: "1 stale _x38 1x30" }],
      [
        valueAt("2m30s", count("CorosyncManyClustersDown"), 6),
        valueAt("9m", count("CorosyncManyClustersDown"), 1),
        valueAt("9m", count("CorosyncClusterDown"), 6),
        valueAt("13m", count("CorosyncManyClustersDown"), 5),
      ],
      scraped,
    );
  },
);

test("clusters that were down before a restart of Prometheus do not become many", withPrometheus, () => {
  const names = ["a", "b", "c", "d", "e"];
  const beforeRestart = names.map((name) => ({
    series: `ALERTS{alertname="CorosyncClusterDown",alertstate="firing",cluster_name="${name}",run="earlier"}`,
    values: "1x16 stale",
  }));
  const down = names.flatMap((cluster) => seriesOf({ cluster, up: "1x16 0x40", exporter: "1x16 stale" }));
  const pages = names.map((cluster) => `CorosyncClusterDown ${cluster}` as const);
  const input_series = [...beforeRestart, ...down];
  assertRuleTests([{ interval: "15s", input_series, promql_expr_test: [firedUntil("8m", pages)] }], "10s");
});
