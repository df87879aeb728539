// Compares the findings about votes with what corosync does.
import assert from "node:assert/strict";
import type { ClusterNode } from "../../../lab/cluster.ts";
import type { QuorumStatus } from "../../../lab/corosync.ts";
import type { Finding } from "../../../src/state/health/finding.ts";
import type { FindingCode } from "../../../src/state/health/table.ts";
import type { Mode } from "./modes.ts";
import { quorumLossesOf, settled, type Settings, type Stage, untilComplete } from "./stage.ts";

export interface Row {
  readonly name: string;
  /** Default: all modes. */
  readonly appliesTo?: (mode: Mode) => boolean;
  /** How corosync.conf differs from that of the mode at the start. */
  readonly settings?: (mode: Mode) => Partial<Settings>;
  /** Rejects if a finding or a piece of advice is wrong. Resolves with what was seen. */
  readonly play: (stage: Stage) => Promise<string>;
}

export const FORCED = "expected-votes-lowered";
export const RAISED = "expected-votes-raised";

const codesAboutVotes: readonly string[] = [
  FORCED,
  RAISED,
  "expected-votes-overridden",
  "quorum-raised",
  "two-node-misused",
] satisfies readonly FindingCode[];

interface Observation {
  readonly corosync: QuorumStatus;
  /** The findings about votes that need a person. */
  readonly findings: readonly Finding[];
  readonly codes: readonly string[];
}

export function observe({ status, first }: Stage, node: ClusterNode = first): Promise<Observation> {
  return settled(`the votes on ${node.name}`, async () => {
    const findings = (await status(node)).findings.filter(
      ({ code, severity }) => codesAboutVotes.includes(code) && severity !== "info",
    );
    return { corosync: await node.quorumtool(), findings, codes: findings.map(({ code }) => code) };
  });
}

export function votesText({ corosync: { quorate, totalVotes, expectedVotes, quorum }, codes }: Observation): string {
  const votes = `${totalVotes} of ${expectedVotes} votes, ${quorum} needed`;
  return [quorate ? votes : `no quorum, ${votes}`, ...codes].join("; ");
}

/** With all nodes and the quorum device present, a vote that corosync still expects belongs to nobody. */
export async function assertFindingsOfCompleteCluster(stage: Stage): Promise<Observation> {
  await untilComplete(stage);
  const seen = await observe(stage);
  const { expectedVotes, totalVotes } = seen.corosync;
  assert.deepEqual(seen.codes, expectedVotes > totalVotes ? [RAISED] : [], votesText(seen));
  return seen;
}

/**
 * Asserts that a repair has left no trace in the votes: each node has the votes that corosync.conf gives it, all expected
 * votes are present, and a simple majority is enough for quorum.
 */
export async function assertNormal(stage: Stage): Promise<string> {
  const seen = await assertFindingsOfCompleteCluster(stage);
  const { expectedVotes, totalVotes, quorum, members } = seen.corosync;
  const configured = stage.listed().map(({ name }, index) => [name, stage.settings().votes?.[index] ?? 1] as const);
  assert.deepEqual(new Map(members.map(({ name, votes }) => [name, votes])), new Map(configured));
  assert.equal(expectedVotes, totalVotes, votesText(seen));
  assert.ok(quorum <= Math.floor(totalVotes / 2) + 1, votesText(seen));
  return votesText(seen);
}

/** A finding that came and went would have sent a message. */
export async function assertNeverForced({ exporterOf, first }: Stage): Promise<void> {
  const events = await (await (await exporterOf(first)).get("/api/v1/events?kind=all&limit=1000")).text();
  assert.doesNotMatch(events, /votes-forced/);
}

export async function keepingQuorum(nodes: readonly ClusterNode[], act: () => Promise<unknown>): Promise<void> {
  const losses = () => Promise.all(nodes.map(quorumLossesOf));
  const before = await losses();
  await act();
  assert.deepEqual(await losses(), before, "quorum was lost");
}

/** Stops the cluster, and starts its halves without a connection. Resolves with whether both get quorum. */
export async function canSplit(stage: Stage): Promise<boolean> {
  const { listed, stop, start } = stage;
  const middle = Math.floor(listed().length / 2);
  const halves = [listed().slice(0, middle), listed().slice(middle)];
  await stop(listed());
  for (const node of listed().slice(middle)) await node.separate();
  for (const half of halves) await start(half, half.length);
  return haveQuorum(halves.flatMap((half) => half.slice(0, 1)));
}

export function haveQuorum(nodes: readonly ClusterNode[]): Promise<boolean> {
  return settled("quorum", async () => {
    const statuses = await Promise.all(nodes.map((node) => node.quorumtool()));
    return statuses.every(({ quorate }) => quorate);
  });
}
