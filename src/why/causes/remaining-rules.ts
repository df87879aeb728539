// Faults for which no node was dropped.
import type { Group } from "../../groups.ts";
import {
  faultBehindExpectedVotes,
  faultBehindLinkFailure,
  faultBehindQdeviceLoss,
  faultBehindQuorumChange,
  faultBehindStall,
  type Known,
} from "./consequences.ts";
import { createFault, type Fault, seriesFault } from "./fault.ts";
import { isReported } from "../timeline/losses.ts";
import type { Stall, VotesChange } from "../timeline/observations.ts";
import {
  concerns,
  firstStart,
  groupByTime,
  lastEnd,
  maxOf,
  nodesOf,
  type Period,
  type PeriodIndex,
  lengthOf,
  without,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import {
  beginsInPause,
  type LinkFailure,
  type Timeline,
  unwatched,
} from "../timeline/timeline.ts";
import {
  JITTER_MS,
  linkUpMs,
  LAST_SIGN_MS,
  TOLERANCE_MS,
} from "../clocks/timers.ts";

type Rule = (known: Known) => readonly Fault[];

/** Causes before their consequences: each rule reports only what the earlier ones have not explained. */
export const remainingRules: readonly Rule[] = [
  ringInterrupted,
  tokenStalled,
  linkFailed,
  linkStayedDown,
  qdeviceNotVoting,
  qdeviceStayedAway,
  expectedVotesChanged,
  quorumLostUnexplained,
];

function ringInterrupted(known: Known): readonly Fault[] {
  return unexplainedStalls(known).flatMap<Fault>((stalls) => {
    const failures = linkFailuresDuring(stalls, known);
    if (failures.length === 0) return [];
    // With another link left, the token only waited for the failover.
    const isCutOff = failures.some(({ nodes, startMs }) => {
      const links = known.timeline.linksOf(nodes)(startMs);
      return "downMs" in links && links.downMs < lastEnd(stalls) + TOLERANCE_MS;
    });
    const fault = {
      ...linkFault(failures),
      startMs: firstStart([...stalls, ...failures]),
      lastNoticedMs: (stalls.at(-1) ?? stalls[0]).startMs,
    };
    if (!isCutOff) return fault;
    // It is over when the token is back. The links may fail again, for another fault.
    return {
      ...fault,
      cause: "interrupted",
      doubt: doubtAbout(stalls, known.timeline),
      endMs: lastEnd(stalls),
      times: countStalls(stalls),
    };
  });
}

function tokenStalled(known: Known): readonly Fault[] {
  return unexplainedStalls(known).map((stalls) => ({
    ...createFault("stalled", stalls),
    doubt: doubtAbout(stalls, known.timeline),
    times: countStalls(stalls),
  }));
}

/** A node that runs again after a pause has lost its links and the quorum device for a moment. */
function linkFailed(known: Known): readonly Fault[] {
  const all = known.timeline.linkFailures.all.filter(
    (failure) => !beginsInPause(failure, known.timeline.undatedPauses),
  );
  return unexplained(all, faultBehindLinkFailure, known).map((failures) => {
    const fault = linkFault(failures);
    if (!failures.every((each) => mayBeOfPeer(each, known.timeline)))
      return fault;
    const doubt = doubtAbout(failures, known.timeline);
    return { ...fault, cause: "interrupted", doubt };
  });
}

/** The last link to a node also goes down if that node does, and only its own journal can rule that out. */
function mayBeOfPeer(failure: LinkFailure, timeline: Timeline): boolean {
  const { nodes, startMs } = failure;
  return (
    timeline.linksOf(nodes)(startMs).kind !== "up" &&
    nodes.some((node) => !timeline.answering.includes(node))
  );
}

function qdeviceNotVoting(known: Known): readonly Fault[] {
  const losses = known.timeline.qdeviceLosses.all
    .filter(isReported)
    .filter((loss) => !beginsInPause(loss, known.timeline.undatedPauses));
  return unexplained(losses, faultBehindQdeviceLoss, known).map((group) =>
    createFault("qdevice", group),
  );
}

function linkStayedDown(known: Known): readonly Fault[] {
  const { linkFailures, timersAt } = known.timeline;
  const failures = linkFailures.all
    .filter(
      ({ startMs, episodes }) =>
        episodes.length === 1 && timersAt(startMs).links.length > 1,
    )
    .flatMap((failure) =>
      outlasting(failure, linkUpMs(timersAt(failure.startMs)), known),
    )
    .filter((failure) => !mayBeOfPeer(failure, known.timeline));
  return groupByTime(failures, () => LAST_SIGN_MS).map((group) => ({
    ...linkFault(group),
    times: 1,
    lastNoticedMs: firstStart(group),
  }));
}

function qdeviceStayedAway(known: Known): readonly Fault[] {
  const { qdeviceLosses, qdeviceWaitMs } = known.timeline;
  const losses = qdeviceLosses.all
    .filter(isReported)
    .flatMap((loss) => outlasting(loss, qdeviceWaitMs, known));
  return groupByTime(losses, () => LAST_SIGN_MS).map((group) =>
    createFault("qdevice", group),
  );
}

/** What failed together with a node is a fault of its own from the time at which the node is back without it. */
function outlasting<Item extends Period>(
  loss: Item,
  recoveryMs: number,
  { faults, timeline }: Known,
): readonly Item[] {
  const { nodes, startMs } = loss;
  const endMs = Math.min(loss.endMs, timeline.nowMs);
  const explained = nodes.flatMap((node) => [
    ...faults.of(node, startMs, endMs),
    ...unwatched(node, startMs, endMs, timeline),
  ]);
  const rest = without({ nodes, startMs, endMs }, explained).find(
    (part) => lengthOf(part) > recoveryMs,
  );
  return rest ? [{ ...loss, startMs: rest.startMs }] : [];
}

function expectedVotesChanged(known: Known): readonly Fault[] {
  const all = known.timeline.expectedVotes.all.filter(
    (change) => !isRegistration(change, known.timeline),
  );
  return unexplained(all, faultBehindExpectedVotes, known).map((changes) =>
    createFault("expected", changes),
  );
}

/** Expected votes rise by themselves when a node or the quorum device reports in. */
function isRegistration(
  { nodes, startMs, isDecrease }: VotesChange,
  { contactLosses, qdeviceLosses, quorumLosses }: Timeline,
): boolean {
  const around = (index: PeriodIndex<Period>) =>
    nodes.flatMap((node) =>
      index.of(node, startMs - JITTER_MS, startMs + JITTER_MS),
    );
  return (
    !isDecrease &&
    [contactLosses, qdeviceLosses]
      .flatMap(around)
      .some(({ endMs }) => endMs < startMs + JITTER_MS) &&
    around(quorumLosses).every(
      (loss) =>
        loss.startMs < startMs - JITTER_MS || loss.endMs < startMs + JITTER_MS,
    )
  );
}

function quorumLostUnexplained(known: Known): readonly Fault[] {
  const losses = known.timeline.quorumLosses.all.filter(isReported);
  return unexplained(losses, faultBehindQuorumChange, known).map((group) =>
    createFault("quorum", group),
  );
}

/** Grouped by time. */
function unexplained<Item extends Period>(
  periods: readonly Item[],
  faultBehind: (period: Item, known: Known) => Fault | undefined,
  known: Known,
): readonly Group<Item>[] {
  const remaining = periods.filter((period) => !faultBehind(period, known));
  return groupByTime(remaining, () => LAST_SIGN_MS);
}

function unexplainedStalls(known: Known): readonly Group<Stall>[] {
  return unexplained(known.timeline.stalls.all, faultBehindStall, known);
}

function doubtAbout(
  periods: Group<Period>,
  { answering, contactLosses, nodeIds, stalls }: Timeline,
): Fault["doubt"] {
  const [{ startMs }] = periods;
  const hasNodeLeft = contactLosses
    .during(startMs, lastEnd(periods) + JITTER_MS)
    .some((each) => each.startMs > startMs);
  // After a lost token, a node can be alone for a moment without the others noticing. Only its own journal shows that.
  const isSilentMember = (node: NodeId) =>
    !answering.includes(node) &&
    contactLosses.of(node, startMs, startMs).length === 0;
  const mayHaveLeft =
    nodeIds.some(isSilentMember) &&
    stalls.during(startMs, lastEnd(periods)).some((each) => each.isTokenLost);
  return hasNodeLeft || mayHaveLeft ? "may-have-left" : undefined;
}

/** By the node that saw most of them. */
function countStalls(stalls: Group<Stall>): number {
  return maxOf(nodesOf(stalls), (node) =>
    stalls.filter(concerns(node)).reduce((sum, { times }) => sum + times, 0),
  );
}

/** Those that no fault explains, and that began while the token was away or were read just afterwards. */
function linkFailuresDuring(
  stalls: Group<Stall>,
  known: Known,
): readonly LinkFailure[] {
  const fromMs = stalls[0].startMs - TOLERANCE_MS;
  return known.timeline.linkFailures
    .during(fromMs, lastEnd(stalls) + TOLERANCE_MS)
    .filter(({ startMs }) => startMs >= fromMs)
    .filter((failure) => !faultBehindLinkFailure(failure, known));
}

function linkFault(failures: readonly LinkFailure[]): Fault {
  const links = [...new Set(failures.map(({ link }) => link))].sort(
    (a, b) => a - b,
  );
  return {
    ...seriesFault("link", failures),
    nodes: smallerSide(failures),
    links,
  };
}

/** The nodes that lost most of the others, if each failure concerns one of them. Otherwise all. */
function smallerSide(failures: readonly LinkFailure[]): readonly NodeId[] {
  const all = nodesOf(failures);
  const side = all.filter((node) => {
    const peers = nodesOf(failures.filter(concerns(node))).length - 1;
    return 2 * peers > all.length;
  });
  const isEnough = failures.every(({ nodes }) =>
    nodes.some((node) => side.includes(node)),
  );
  return isEnough ? side : all;
}
