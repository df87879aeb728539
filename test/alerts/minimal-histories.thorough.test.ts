// The minimal rules page for a split brain by what was injected, whenever and however often each node is scraped.
// A longer run: HISTORIES=2000 SEED=2 node --import tsx --test test/alerts/minimal-histories.thorough.test.ts
// @needs prometheus
import { test } from "node:test";
import fc from "fast-check";
import { updatePartition } from "../../src/state/quorum/partition.ts";
import type { Partition } from "../../src/state/quorum/state.ts";
import { at } from "../helpers/events.ts";
import {
  FAULT_SECOND,
  histories,
  type History,
  LAST_SECOND,
  type Ring,
  type Scraping,
  scrapings,
} from "./drawn-histories.ts";
import { assertRuleTests, type InputSeries, type RuleTest } from "./promtool.ts";
import { MINIMAL_RULES } from "./shipped.ts";

/** Values by the name of the metric, followed by any labels of its own. */
type Samples = Readonly<Record<string, number>>;

const { HISTORIES = 160, SEED = 1 } = process.env;
const FIRING = 'ALERTS{alertname="CorosyncSplitBrain", alertstate="firing"}';
const EVALUATION_SECONDS = 20;

test("each split brain of 4 minutes is one page, and one that never was or that fencing settled is none", () => {
  const drawn = fc.sample(fc.tuple(histories, scrapings), { seed: Number(SEED), numRuns: Number(HISTORIES) });
  const tests = drawn.map(([history, scraping]) => ruleTestOf(history, scraping));
  assertRuleTests(tests, `${EVALUATION_SECONDS}s`, [MINIMAL_RULES]);
});

function ruleTestOf(history: History, scraping: Scraping): RuleTest {
  const { what, nodeIds, splitSeconds } = history;
  const pages = splitSeconds >= 240 ? 1 : 0;
  // promtool prints the expression that fails, so its comment tells which history that was.
  const expect = (expr: string, second: number, value: number) => ({
    expr: `${expr} # ${what}, ${JSON.stringify(scraping)}`,
    eval_time: `${second}s`,
    exp_samples: [{ labels: "{}", value }],
  });
  const hasFired = `count(last_over_time(${FIRING}[1h])) or vector(0)`;
  const restarts = 'sum(changes(ALERTS_FOR_STATE{alertname="CorosyncSplitBrain"}[1h])) or vector(0)';
  return {
    interval: "1s",
    input_series: nodeIds.flatMap((nodeId) => scrape(nodeId, exposedBy(nodeId, history), scraping)),
    promql_expr_test: [
      expect(hasFired, FAULT_SECOND + 180, pages),
      expect(`count(${FIRING}) or vector(0)`, FAULT_SECOND + splitSeconds, pages),
      expect(hasFired, LAST_SECOND, pages),
      expect(restarts, LAST_SECOND, 0),
    ],
  };
}

/** What the node's exporter serves in each second. The age of the partition comes from the exporter's own code. */
function exposedBy(nodeId: number, { nodeIds, ringAt, runsExporter }: History): readonly (Samples | undefined)[] {
  let partition: Partition | undefined;
  return Array.from({ length: LAST_SECOND }, (_, second) => {
    const ring = runsExporter?.(nodeId, second) === false ? undefined : ringAt(nodeId, second);
    const now = at(second * 1000);
    partition = ring && updatePartition(partition, viewOf(ring, nodeIds), now);
    if (ring === undefined) return undefined;
    return {
      votequorum_up: 1,
      votequorum_quorate: Number(ring.quorate),
      votequorum_missing_voters: nodeIds.length - ring.members.length,
      votequorum_ring_representative_node_id: Math.min(...ring.members),
      votequorum_sync_in_progress: Number(ring.isSyncing),
      votequorum_sync_blocked_seconds: 0,
      ...(ring.hasFoundSplit && { 'votequorum_finding code="split-brain",severity="critical"': 1 }),
      ...(partition && {
        [`votequorum_partition_age_seconds leader_id="${partition.leaderId}"`]:
          second - partition.since.monotonicMs / 1000,
      }),
    };
  });
}

function viewOf({ members, quorate, isSyncing }: Ring, nodeIds: readonly number[]) {
  return {
    quorate,
    isSyncing,
    isBlocked: false,
    hasQdevice: false,
    qdevice: { castsVote: false },
    unknownVotes: 0,
    ringNodeId: Math.min(...members),
    nodes: nodeIds.map((nodeId) => ({
      nodeId,
      isMember: members.includes(nodeId),
      isVoter: true,
      hasQdeviceVote: false,
    })),
  };
}

/** The series that Prometheus stores of a node, with a stale marker where one ends. */
function scrape(nodeId: number, exposed: readonly (Samples | undefined)[], scraping: Scraping): readonly InputSeries[] {
  const { intervalSeconds, timeoutSeconds, offsets } = scraping;
  const stored = new Map<number, Samples>();
  for (let second = offsets[nodeId - 1] ?? 0; second < exposed.length; second += intervalSeconds) {
    const samples = exposed[second];
    stored.set(samples ? second : second + timeoutSeconds, { ...samples, up: Number(samples !== undefined) });
  }
  const target = `job="v",instance="n${nodeId}"`;
  return [...new Set([...stored.values()].flatMap(Object.keys))].map((key) => {
    const [name, ownLabels = ""] = key.split(" ");
    const labels = name === "up" ? target : `${target},cluster_name="c",node_name="n${nodeId}",${ownLabels}`;
    const values = exposed.map((_, second) => (stored.has(second) ? (stored.get(second)?.[key] ?? "stale") : "_"));
    return { series: `${name}{${labels}}`, values: values.join(" ") };
  });
}
