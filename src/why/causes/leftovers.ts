// Faults for which no node was dropped: stalls, links and votes that no other fault explains.
import type { Group } from "../../groups.ts";
import { linkUpMs } from "../clocks/timers.ts";
import {
  concerns,
  firstStart,
  groupByTime,
  lastEnd,
  lengthOf,
  maxOf,
  nodesOf,
  type Period,
  type PeriodIndex,
  subtractPeriods,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { beginsInUndatedPause, downtimesAndGaps } from "../timeline/lookups.ts";
import { isReported } from "../timeline/losses.ts";
import type {
  LinkFailure,
  Stall,
  Timeline,
  VotesChange,
} from "../timeline/timeline.ts";
import { QUORUM_LAG_MS, RECORDING_LAG_MS, SKEW_MS } from "../tolerances.ts";
import {
  faultBehindExpectedVotes,
  faultBehindLinkFailure,
  faultBehindQdeviceLoss,
  faultBehindQuorumChange,
  faultBehindStall,
  type KnownFaults,
} from "./consequences.ts";
import { conclude, decide, type RuleTable } from "./decide.ts";
import { type Extent, extentOf, flappingExtent } from "./extent.ts";
import type { Fault } from "./fault.ts";

/** Causes come before their consequences: each search reports only what the earlier ones have not explained. */
export const leftoverSearches: readonly ((
  known: KnownFaults,
) => readonly Fault[])[] = [
  stallsWithLinkFailures,
  otherStalls,
  linkFailures,
  linksThatStayedDown,
  qdeviceLosses,
  qdevicesThatStayedAway,
  expectedVotesChanges,
  quorumLosses,
];

interface RingEvidence {
  readonly hasLinkFailed: boolean;
  /** Whether two nodes may have lost all their links. If one link is left, the token is only delayed by the failover. */
  readonly isCutOff: boolean;
  /** Whether a node left at that time for another reason, or can have left without any journal showing it. */
  readonly mayNodeHaveLeft: boolean;
}

const ringRules: RuleTable<RingEvidence> = {
  rules: [
    {
      name: "last-link-failed-and-node-may-have-left",
      when: ({ isCutOff, mayNodeHaveLeft }) => isCutOff && mayNodeHaveLeft,
      cause: "interrupted",
      uncertainty: "may-have-left",
    },
    {
      name: "last-link-failed",
      when: ({ isCutOff }) => isCutOff,
      cause: "interrupted",
    },
    {
      name: "link-failed",
      when: ({ hasLinkFailed }) => hasLinkFailed,
      cause: "link",
    },
    {
      name: "token-stopped-and-node-may-have-left",
      when: ({ mayNodeHaveLeft }) => mayNodeHaveLeft,
      cause: "stalled",
      uncertainty: "may-have-left",
    },
  ],
  otherwise: { name: "token-stopped", cause: "stalled" },
};

/** Exporters read links and votes at intervals, each at its own time. What they report within this time is one fault. */
const SAME_FAULT_MS = 18_000;

function stallsWithLinkFailures(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  return unexplained(timeline.stalls.all, faultBehindStall, known).flatMap(
    (stalls) => {
      const failures = linkFailuresDuring(stalls, known);
      if (failures.length === 0) return [];
      const isCutOff = failures.some(({ nodes, startMs }) => {
        const links = timeline.linksOf(nodes).at(startMs);
        return "downMs" in links && links.downMs < lastEnd(stalls) + SKEW_MS;
      });
      const extent: Extent = {
        ...linkExtent(failures),
        startMs: firstStart([...stalls, ...failures]),
        lastNoticedMs: (stalls.at(-1) ?? stalls[0]).startMs,
        // An interruption is over when the token is back, even if the links then fail again for another reason.
        ...(isCutOff && { endMs: lastEnd(stalls), times: countStalls(stalls) }),
      };
      return decide(
        ringRules,
        {
          hasLinkFailed: true,
          isCutOff,
          mayNodeHaveLeft: mayNodeHaveLeft(stalls, timeline),
        },
        extent,
      );
    },
  );
}

function otherStalls(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  return unexplained(timeline.stalls.all, faultBehindStall, known).map(
    (stalls) =>
      decide(
        ringRules,
        {
          hasLinkFailed: false,
          isCutOff: false,
          mayNodeHaveLeft: mayNodeHaveLeft(stalls, timeline),
        },
        { ...extentOf(stalls), times: countStalls(stalls) },
      ),
  );
}

/**
 * Turns unexplained link failures into faults. Those around a pause of unknown time are skipped, because a node that
 * resumes loses its links for a moment.
 */
function linkFailures(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const all = timeline.linkFailures.all.filter(
    (failure) => !beginsInUndatedPause(timeline, failure),
  );
  return unexplained(all, faultBehindLinkFailure, known).map((failures) => {
    const evidence = {
      hasLinkFailed: true,
      isCutOff: failures.every((each) =>
        isLastLinkToSilentNode(each, timeline),
      ),
      mayNodeHaveLeft: mayNodeHaveLeft(failures, timeline),
    };
    return decide(ringRules, evidence, linkExtent(failures));
  });
}

function linksThatStayedDown(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const failures = timeline.linkFailures.all
    .filter(
      ({ startMs, episodes }) =>
        episodes.length === 1 && timeline.timersAt(startMs).links.length > 1,
    )
    .flatMap((failure) =>
      outlastingItsFault(
        failure,
        linkUpMs(timeline.timersAt(failure.startMs)),
        known,
      ),
    )
    .filter((failure) => !isLastLinkToSilentNode(failure, timeline));
  return groupByTime(failures, () => SAME_FAULT_MS).map((group) =>
    conclude(
      { name: "link-stayed-down", cause: "link" },
      { ...linkExtent(group), times: 1, lastNoticedMs: firstStart(group) },
    ),
  );
}

/**
 * Turns unexplained losses of the quorum device's vote into faults. Those around a pause of unknown time are skipped,
 * because a node that resumes loses that vote for a moment.
 */
function qdeviceLosses(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const losses = timeline.qdeviceLosses.all.filter(
    (loss) => isReported(loss) && !beginsInUndatedPause(timeline, loss),
  );
  return unexplained(losses, faultBehindQdeviceLoss, known).map((group) =>
    conclude(
      { name: "device-stopped-voting", cause: "qdevice" },
      extentOf(group),
    ),
  );
}

function qdevicesThatStayedAway(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const losses = timeline.qdeviceLosses.all
    .filter(isReported)
    .flatMap((loss) => outlastingItsFault(loss, timeline.qdeviceWaitMs, known));
  return groupByTime(losses, () => SAME_FAULT_MS).map((group) =>
    conclude({ name: "device-stayed-away", cause: "qdevice" }, extentOf(group)),
  );
}

function expectedVotesChanges(known: KnownFaults): readonly Fault[] {
  const { timeline } = known;
  const changes = timeline.expectedVotes.all.filter(
    (change) => !isRaisedByNewVoter(change, timeline),
  );
  return unexplained(changes, faultBehindExpectedVotes, known).map((group) =>
    conclude(
      { name: "expected-votes-changed", cause: "expected" },
      extentOf(group),
    ),
  );
}

function quorumLosses(known: KnownFaults): readonly Fault[] {
  const losses = known.timeline.quorumLosses.all.filter(isReported);
  return unexplained(losses, faultBehindQuorumChange, known).map((group) =>
    conclude(
      { name: "nothing-explains-quorum-loss", cause: "quorum" },
      extentOf(group),
    ),
  );
}

/** Returns the periods that no known fault explains, grouped by their start times. */
function unexplained<Item extends Period>(
  periods: readonly Item[],
  faultBehind: (period: Item, known: KnownFaults) => Fault | undefined,
  known: KnownFaults,
): readonly Group<Item>[] {
  const remaining = periods.filter((period) => !faultBehind(period, known));
  return groupByTime(remaining, () => SAME_FAULT_MS);
}

/**
 * A link or vote that failed together with a node becomes a fault of its own if it is still missing `recoveryMs` after
 * the node is back.
 */
function outlastingItsFault<Item extends Period>(
  loss: Item,
  recoveryMs: number,
  { faults, timeline }: KnownFaults,
): readonly Item[] {
  const { nodes, startMs } = loss;
  const endMs = Math.min(loss.endMs, timeline.nowMs);
  const explained = nodes.flatMap((node) => [
    ...faults.of(node, startMs, endMs),
    ...downtimesAndGaps(timeline, node, startMs, endMs),
  ]);
  const rest = subtractPeriods({ nodes, startMs, endMs }, explained).find(
    (part) => lengthOf(part) > recoveryMs,
  );
  return rest ? [{ ...loss, startMs: rest.startMs }] : [];
}

/**
 * Whether no link was left to a node whose journal could not be read. That node may then have gone down itself, which
 * only its own journal could rule out.
 */
function isLastLinkToSilentNode(
  { nodes, startMs }: LinkFailure,
  { linksOf, answering }: Timeline,
): boolean {
  return (
    linksOf(nodes).at(startMs).kind !== "up" &&
    nodes.some((node) => !answering.includes(node))
  );
}

function mayNodeHaveLeft(
  periods: Group<Period>,
  { answering, contactLosses, nodeIds, stalls }: Timeline,
): boolean {
  const [{ startMs }] = periods;
  const endMs = lastEnd(periods);
  const hasNodeLeft = contactLosses
    .during(startMs, endMs + RECORDING_LAG_MS)
    .some((each) => each.startMs > startMs);
  // A member whose journal is unavailable may have left: after a token loss, a node can be alone for a moment without the
  // others noticing.
  const isSilentMember = (node: NodeId) =>
    !answering.includes(node) &&
    contactLosses.of(node, startMs, startMs).length === 0;
  return (
    hasNodeLeft ||
    (nodeIds.some(isSilentMember) &&
      stalls.during(startMs, endMs).some((each) => each.isTokenLost))
  );
}

/**
 * Whether expected votes rose only because a node or the quorum device joined. That never causes a lasting quorum loss.
 */
function isRaisedByNewVoter(
  { nodes, startMs, isDecrease }: VotesChange,
  timeline: Timeline,
): boolean {
  const [fromMs, untilMs] = [startMs - QUORUM_LAG_MS, startMs + QUORUM_LAG_MS];
  const around = (index: PeriodIndex<Period>) =>
    nodes.flatMap((node) => index.of(node, fromMs, untilMs));
  const hasVoterReturned = [timeline.contactLosses, timeline.qdeviceLosses]
    .flatMap(around)
    .some(({ endMs }) => endMs < untilMs);
  const hasCostQuorum = around(timeline.quorumLosses).some(
    (loss) => loss.startMs >= fromMs && loss.endMs >= untilMs,
  );
  return !isDecrease && hasVoterReturned && !hasCostQuorum;
}

/** Counts the stalls as seen by the node that saw most of them. */
function countStalls(stalls: Group<Stall>): number {
  return maxOf(nodesOf(stalls), (node) =>
    stalls.filter(concerns(node)).reduce((sum, { times }) => sum + times, 0),
  );
}

/** The link failures that no fault explains, and that began while the token was away or were read just afterwards. */
function linkFailuresDuring(
  stalls: Group<Stall>,
  known: KnownFaults,
): readonly LinkFailure[] {
  const fromMs = stalls[0].startMs - SKEW_MS;
  return known.timeline.linkFailures
    .during(fromMs, lastEnd(stalls) + SKEW_MS)
    .filter(
      (failure) =>
        failure.startMs >= fromMs && !faultBehindLinkFailure(failure, known),
    );
}

function linkExtent(failures: readonly LinkFailure[]): Extent {
  const links = [...new Set(failures.map(({ link }) => link))].sort(
    (a, b) => a - b,
  );
  return { ...flappingExtent(failures), nodes: smallerSide(failures), links };
}

/**
 * Picks the nodes to blame for link failures: those that lost the link to most of the others. If that does not cover
 * every failure, returns all nodes involved.
 */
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
