// Attributes token stalls, link failures and vote changes to known faults, so they are not reported as separate faults.
import { linkDownDetectionMs, tokenHoldMs } from "../clocks/timers.ts";
import type { Period, PeriodIndex } from "../periods.ts";
import type { Downtime, LinkFailure, TokenStall, Timeline, ExpectedVotesChange } from "../timeline/timeline.ts";
import { ADMIN_STEP_GAP_MS, RESET_TIME_TOLERANCE_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { type Fault, keepsRingUnstable } from "./fault.ts";

/** The faults that were found so far, and the timeline. */
export interface KnownFaults {
  readonly faults: PeriodIndex<Fault>;
  readonly timeline: Timeline;
}

/** When a node is back, votes and the quorum device can take this long to settle. */
const SETTLE_AFTER_RETURN_MS = 18_000;

/** The fault to which a downtime belongs. */
export function faultBehindDowntime({ node, startMs, endMs }: Downtime, { faults }: KnownFaults): Fault | undefined {
  return faults
    .of(node, startMs - RESET_TIME_TOLERANCE_MS, endMs + RESET_TIME_TOLERANCE_MS)
    .find(({ downtimes }) => downtimes.some((each) => each.node === node && each.startMs === startMs));
}

/**
 * Finds the fault that explains a token stall. The token stops when a fault begins, and can stop again when the affected
 * nodes resume or rejoin.
 */
export function faultBehindStall(
  { startMs, latestStartMs, endMs }: TokenStall,
  { faults, timeline }: KnownFaults,
): Fault | undefined {
  const slackMs = CROSS_NODE_SKEW_MS + tokenHoldMs(timeline.timersAt(startMs));
  const isAtBeginning = (fault: Fault) => startMs < fault.lastNoticedMs + slackMs;
  const isAtEnd = (fault: Fault) => fault.endMs < Infinity && endMs > fault.endMs - CROSS_NODE_SKEW_MS;
  const isAtResume = (fault: Fault) => fault.downtimes.some((each) => Math.abs(each.endMs - startMs) < slackMs);
  return faults
    .during(startMs - CROSS_NODE_SKEW_MS, latestStartMs + slackMs)
    .findLast(
      (fault) =>
        isAtBeginning(fault) ||
        isAtEnd(fault) ||
        isAtResume(fault) ||
        keepsRingUnstable(fault) ||
        isRejoining(fault, startMs, timeline),
    );
}

/** Whether two nodes that the fault separated have a working link again around `atMs`, but have not yet rejoined. */
function isRejoining({ separations }: Fault, atMs: number, { linksOf }: Timeline): boolean {
  return separations.some(
    ({ nodes, endMs, links }) =>
      endMs > atMs && links.kind !== "up" && linksOf(nodes).at(atMs + CROSS_NODE_SKEW_MS).kind === "up",
  );
}

/**
 * Finds the fault that explains a link failure. A node that fails also loses its links, so a fault of the node at
 * either end will do. But a fault with the cause `link` explains only failures that have one of its link numbers and
 * began at about the same time.
 */
export function faultBehindLinkFailure(failure: LinkFailure, { faults, timeline }: KnownFaults): Fault | undefined {
  const { startMs, link } = failure;
  const delayMs = linkDownDetectionMs(timeline.timersAt(startMs));
  const isOtherLinkFault = ({ cause, links, lastNoticedMs }: Fault) =>
    cause === "link" && (!links.includes(link) || startMs > lastNoticedMs + delayMs);
  return faults
    .during(startMs - delayMs, startMs + CROSS_NODE_SKEW_MS)
    .findLast((fault) => sharesNode(fault, failure) && !isOtherLinkFault(fault));
}

/** Finds the fault that explains a lost quorum device vote. A node can lose that vote when it fails or comes back. */
export function faultBehindQdeviceLoss(loss: Period, known: KnownFaults): Fault | undefined {
  const { startMs } = loss;
  const waitMs = longestVoteDelayMs(startMs, known.timeline);
  return faultsAffectingVotes(startMs, known)
    .filter((fault) => sharesNode(fault, loss))
    .findLast(({ lastNoticedMs, endMs }) => startMs < lastNoticedMs + waitMs || startMs > endMs - waitMs);
}

/**
 * Finds the fault that explains a change of expected votes. Expected votes may be lowered while nodes are away, and
 * they rise when the nodes return. A fault therefore explains an increase only if it ended at about the same time.
 */
export function faultBehindExpectedVotes(
  { startMs, isDecrease }: ExpectedVotesChange,
  known: KnownFaults,
): Fault | undefined {
  return faultsAffectingVotes(startMs, known).findLast(
    ({ endMs }) => isDecrease || endMs < startMs + CROSS_NODE_SKEW_MS,
  );
}

/**
 * Finds the fault that explains a change of quorum. The first choice is the latest fault, of any node, that was noticed
 * at most `longestVoteDelayMs()` before the change. An older fault counts only if it involves a node whose quorum
 * changed: that node3 left hours ago does not explain why node1 loses quorum now.
 */
export function faultBehindQuorumChange(change: Period, known: KnownFaults): Fault | undefined {
  const { startMs } = change;
  const { timeline } = known;
  // Look back by token + consensus to include faults that have just ended. Once corosync's timeouts are running, a node
  // can still lose quorum after the fault itself is over.
  const candidates = faultsAffectingVotes(startMs, known, timeline.timersAt(startMs).detectionMs);
  return (
    candidates.findLast(({ lastNoticedMs }) => startMs < lastNoticedMs + longestVoteDelayMs(startMs, timeline)) ??
    candidates.findLast((fault) => sharesNode(fault, change))
  );
}

/**
 * Returns the faults that can explain a change of votes at `atMs`, because they are going on or have just ended.
 *
 * A `link` fault is left out, because it separates no nodes. A `removed` fault never ends, since the node does not come
 * back, and would explain every later change. So it counts only until `ADMIN_STEP_GAP_MS` after the node left, by when
 * the reload of corosync.conf has adjusted the votes.
 */
function faultsAffectingVotes(atMs: number, { faults }: KnownFaults, lookBackMs = 0): readonly Fault[] {
  return faults
    .during(atMs - lookBackMs - SETTLE_AFTER_RETURN_MS, atMs + CROSS_NODE_SKEW_MS)
    .filter(({ cause }) => cause !== "link")
    .filter(({ cause, lastNoticedMs }) => cause !== "removed" || atMs < lastNoticedMs + ADMIN_STEP_GAP_MS);
}

/**
 * Returns how long after a fault a node's votes can still change. The node first waits for its token and consensus
 * timeouts, and then for the quorum device.
 */
function longestVoteDelayMs(atMs: number, { timersAt, qdeviceWaitMs }: Timeline): number {
  return timersAt(atMs).detectionMs + qdeviceWaitMs;
}

function sharesNode(fault: Fault, { nodes }: Period): boolean {
  return nodes.some((node) => fault.nodes.includes(node));
}
