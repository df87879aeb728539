// Which fault explains an observation. What a fault explains is not reported as a fault of its own.
import type { Fault } from "./fault.ts";
import type { Downtime, Stall, VotesChange } from "../timeline/observations.ts";
import type { Period, PeriodIndex } from "../periods.ts";
import {
  linkDelayMs,
  type LinkFailure,
  type Timeline,
} from "../timeline/timeline.ts";
import { LAST_SIGN_MS, tokenHoldMs, TOLERANCE_MS } from "../clocks/timers.ts";

/** The faults that were found so far. */
export interface Known {
  readonly faults: PeriodIndex<Fault>;
  readonly timeline: Timeline;
}

/** The fault that tells of a downtime. */
export function faultBehindDowntime(
  { node, startMs, endMs }: Downtime,
  { faults }: Known,
): Fault | undefined {
  return faults
    .of(node, startMs - LAST_SIGN_MS, endMs + LAST_SIGN_MS)
    .find(({ downtimes }) =>
      downtimes.some((each) => each.node === node && each.startMs === startMs),
    );
}

/** The token stops when a fault begins, and can stop again when the nodes rejoin. */
export function faultBehindStall(
  { startMs, latestStartMs, endMs }: Stall,
  { faults, timeline }: Known,
): Fault | undefined {
  const slackMs = TOLERANCE_MS + tokenHoldMs(timeline.timersAt(startMs));
  return faults
    .during(startMs - TOLERANCE_MS, latestStartMs + slackMs)
    .findLast(
      (fault) =>
        startMs < fault.lastNoticedMs + slackMs ||
        (endMs > fault.endMs - TOLERANCE_MS && fault.endMs < Infinity) ||
        fault.downtimes.some(
          (each) => Math.abs(each.endMs - startMs) < slackMs,
        ) ||
        keepsRingUnstable(fault) ||
        isRejoining(fault, startMs, timeline),
    );
}

/** Whether nodes reach each other again, but have not agreed on a membership yet. */
function isRejoining(
  { separations }: Fault,
  atMs: number,
  { linksOf }: Timeline,
): boolean {
  return separations.some(
    ({ nodes, endMs, links }) =>
      endMs > atMs &&
      links.kind !== "up" &&
      linksOf(nodes)(atMs + TOLERANCE_MS).kind === "up",
  );
}

/** Nodes that partly reach each other form one membership after another. */
export function keepsRingUnstable({ cause }: Fault): boolean {
  return cause === "path" || cause === "packet-loss";
}

/** A node that fails also loses its links. */
export function faultBehindLinkFailure(
  failure: LinkFailure,
  { faults, timeline }: Known,
): Fault | undefined {
  const { startMs, link } = failure;
  const delayMs = linkDelayMs(timeline.timersAt(startMs));
  const isOtherLinkFault = ({ cause, links, lastNoticedMs }: Fault) =>
    cause === "link" &&
    (!links.includes(link) || startMs > lastNoticedMs + delayMs);
  return faults
    .during(startMs - delayMs, startMs + TOLERANCE_MS)
    .findLast(
      (fault) => sharesNode(fault, failure) && !isOtherLinkFault(fault),
    );
}

/** A node can lose the vote of the quorum device when it fails, and when it comes back. */
export function faultBehindQdeviceLoss(
  loss: Period,
  { faults, timeline }: Known,
): Fault | undefined {
  const { startMs } = loss;
  const waitMs =
    timeline.timersAt(startMs).detectionMs + timeline.qdeviceWaitMs;
  return faults
    .during(startMs - LAST_SIGN_MS, startMs + TOLERANCE_MS)
    .filter((fault) => fault.cause !== "link" && sharesNode(fault, loss))
    .findLast(
      ({ lastNoticedMs, endMs }) =>
        startMs < lastNoticedMs + waitMs || startMs > endMs - waitMs,
    );
}

/** Expected votes are lowered while nodes are away, and rise when they come back. */
export function faultBehindExpectedVotes(
  { startMs, isDecrease }: VotesChange,
  { faults }: Known,
): Fault | undefined {
  return faults
    .during(startMs - LAST_SIGN_MS, startMs + TOLERANCE_MS)
    .filter(({ cause }) => cause !== "link")
    .findLast(({ endMs }) => isDecrease || endMs < startMs + TOLERANCE_MS);
}

/** A node that has been away for hours does not explain why other nodes lose quorum now. */
export function faultBehindQuorumChange(
  change: Period,
  { faults, timeline }: Known,
): Fault | undefined {
  const { startMs } = change;
  const { detectionMs } = timeline.timersAt(startMs);
  const candidates = faults
    .during(startMs - detectionMs - LAST_SIGN_MS, startMs + TOLERANCE_MS)
    .filter(({ cause }) => cause !== "link");
  return (
    candidates.findLast(
      ({ lastNoticedMs }) =>
        startMs < lastNoticedMs + detectionMs + timeline.qdeviceWaitMs,
    ) ?? candidates.findLast((fault) => sharesNode(fault, change))
  );
}

function sharesNode(fault: Fault, { nodes }: Period): boolean {
  return nodes.some((node) => fault.nodes.includes(node));
}
