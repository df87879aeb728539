// How often and for how long something has really failed, to compare with the figures in a message.
import { dropAfterHangMs, isMistakenForReset, SETTLES_MS } from "../../robustness/histories/exceptions.ts";
import { factsOf, modelOf, nodeIdsOf, type Period, periods } from "../../robustness/histories/periods.ts";
import type { Moment, Recording } from "../../robustness/histories/recording.ts";
import type { Span, Subject } from "./reading.ts";

export type Failure = "away" | "no quorum" | "no working corosync" | "stuck" | "not vote" | "reset";

/** An outage can be dated from the loss of the token, or from corosync's decision. */
const DECISION_MS = 8_000;

/** The simulation leaves out most polls, and only a poll shows that the members have settled. */
export const POLL_MS = 20_000;

/** "node3 was away 2 times (4 min in all)" */
export interface Claim {
  readonly subject: Subject;
  readonly failure: Failure;
  readonly count: number;
  readonly span: Span;
}

/** Nodes see the same failure differently, so it is enough that the claim holds for one witness. */
export function hasOccurred(recording: Recording, claim: Claim, window: Period): boolean {
  const { subject, failure, count, span } = claim;
  const when = (isSo: (moment: Moment) => boolean, gapMs = 0) =>
    periods(recording, isSo, gapMs)
      .filter(({ fromMs, untilMs }) => untilMs > window.fromMs && fromMs < window.untilMs)
      .map(({ fromMs, untilMs }) => ({ fromMs, untilMs: Math.min(untilMs, window.untilMs) }));

  return nodeIdsOf(recording).some((witness) => {
    const nodeId = typeof subject === "number" ? subject : witness;
    const fails = (moment: Moment) => holds(recording, failure, moment, nodeId, witness);
    const isAmbiguous = (moment: Moment) => isQuorumUndecided(moment, nodeId);
    const gapsMs = failure === "stuck" ? [0, ...shortPausesMs(when(fails))] : [0];
    if (gapsMs.some((gapMs) => addUpTo(when(fails, gapMs), count, span))) return true;
    const sinceDrop = ({ fromMs, untilMs }: Period): Period => {
      const dropMs = dropAfterHangMs(recording, witness, nodeId, fromMs);
      return { fromMs: dropMs < untilMs ? dropMs : fromMs, untilMs };
    };
    if (failure === "away" && addUpTo(when(fails).map(sinceDrop), count, span)) return true;
    // Where it is open whether a node was stuck or without quorum, there are only upper limits.
    const ambiguous = when(isAmbiguous);
    const possible = when((moment) => fails(moment) || isAmbiguous(moment), SETTLES_MS);
    const totalMs = possible.reduce((sum, each) => sum + each.untilMs - each.fromMs + 2 * SETTLES_MS, 0);
    return ambiguous.length > 0 && count <= when(fails).length + ambiguous.length && span.minMs <= totalMs;
  });
}

/** Whether the cluster works on both nodes, and neither has the other as a member. */
export function areSplit(moment: Moment, a: number, b: number): boolean {
  const [one, other] = [factsOf(moment, a), factsOf(moment, b)];
  return (
    one.corosync === "works" && other.corosync === "works" && !one.members.some((id) => other.members.includes(id))
  );
}

/** Stuck membership with a pause this short may count as one failure, because the members had not settled yet. */
function shortPausesMs(all: readonly Period[]): readonly number[] {
  return all
    .slice(1)
    .map(({ fromMs }, index) => fromMs - (all[index]?.untilMs ?? 0))
    .filter((ms) => ms <= SETTLES_MS);
}

function isQuorumUndecided(moment: Moment, nodeId: number): boolean {
  const { isQuorate, hasEnoughVotes } = modelOf(moment, nodeId);
  return isQuorate !== hasEnoughVotes;
}

function holds(recording: Recording, failure: Failure, moment: Moment, nodeId: number, witness: number): boolean {
  const { corosync, isExporterKilled } = factsOf(moment, nodeId);
  const { isQuorate, hasQdeviceVote, host } = modelOf(moment, nodeId);
  switch (failure) {
    case "away":
      // In a split with two_node, each side has quorum and misses the other.
      return !isQuorate || (modelOf(moment, witness).isQuorate && !factsOf(moment, witness).members.includes(nodeId));
    case "no quorum":
      return !isQuorate;
    case "no working corosync":
      return corosync === "crashed" || corosync === "stopped";
    case "stuck":
      return corosync === "stuck" || corosync === "token lost";
    case "not vote":
      return !hasQdeviceVote;
    case "reset":
      return (
        host === "reset" ||
        (host === "shut down" && isExporterKilled && isMistakenForReset(recording, nodeId, moment.ms))
      );
  }
}

/** Whether `count` of the periods add up to the span. A short or planned one need not be among them. */
function addUpTo(all: readonly Period[], count: number, { minMs, maxMs }: Span): boolean {
  const seconds = (ms: number) => Math.round(ms / 1_000);
  /** The sums that each number of periods can have. */
  let sums = [new Set([0])];
  for (const { fromMs, untilMs } of all) {
    const longer = sums.map((each) => [...each].map((sum) => sum + seconds(untilMs - fromMs)));
    sums = [[], ...longer].map((each, index) => new Set([...each, ...(sums[index] ?? [])])).slice(0, count + 1);
  }
  const slackMs = count * DECISION_MS;
  return [...(sums[count] ?? [])].some((sum) => sum >= seconds(minMs - slackMs) && sum <= seconds(maxMs + slackMs));
}
