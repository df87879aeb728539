// Faults for which no node was dropped. Each rule is a row of the third table in docs/why.md.
import type { Group } from "../groups.ts";
import {
  faultBehindExpectedVotes,
  faultBehindLinkFailure,
  faultBehindOutage,
  faultBehindQdeviceLoss,
  faultBehindQuorumChange,
  faultBehindStall,
  type Known,
} from "./consequences.ts";
import { outagesAround } from "./departure.ts";
import { createFault, type Fault, seriesFault } from "./fault.ts";
import { isReported } from "./losses.ts";
import type { Outage, Stall } from "./observations.ts";
import {
  concerns,
  firstStart,
  groupByTime,
  lastEnd,
  lengthOf,
  maxOf,
  nodesOf,
  type Period,
} from "./periods.ts";
import type { LinkFailure, Timeline } from "./timeline.ts";
import { LAST_SIGN_MS, pauseExcessMs, TOLERANCE_MS } from "./timers.ts";

type Rule = (known: Known) => readonly Fault[];

/** Causes before their consequences: each rule reports only what the earlier ones have not explained. */
export const remainingRules: readonly Rule[] = [
  unnoticedReset,
  unnoticedShutdown,
  unnoticedHang,
  unnoticedExit,
  unnoticedPause,
  ringInterrupted,
  tokenStalled,
  linkFailed,
  qdeviceNotVoting,
  expectedVotesChanged,
  quorumLostUnexplained,
];

function unnoticedReset(known: Known): readonly Fault[] {
  return unexplainedOutages("reset", known).map((group) =>
    createFault("reset", group),
  );
}

function unnoticedShutdown(known: Known): readonly Fault[] {
  return unexplainedOutages("shut-down", known).map((group) =>
    createFault("shut-down", group),
  );
}

function unnoticedHang(known: Known): readonly Fault[] {
  return unexplainedOutages("hung", known).map((group) =>
    createFault("hung", group),
  );
}

/** A running node that had contact would have noticed a clean stop. */
function unnoticedExit(known: Known): readonly Fault[] {
  return unexplainedOutages("ended", known).map((exits) =>
    createFault(hasWitness(exits, known.timeline) ? "crashed" : "ended", exits),
  );
}

function unnoticedPause(known: Known): readonly Fault[] {
  return unexplainedOutages("paused", known).map((pauses) => {
    const [{ startMs }] = pauses;
    const timers = known.timeline.timersAt(startMs);
    // The others know better when the token stopped.
    const [stall] = known.timeline.stalls.during(
      startMs,
      startMs + pauseExcessMs(timers),
    );
    const certainMs = maxOf(pauses, lengthOf) - pauseExcessMs(timers);
    const blockedMs = timers.areKnown
      ? Math.min(certainMs, timers.detectionMs)
      : 0;
    return {
      ...createFault("paused", pauses),
      startMs: Math.max(startMs, stall?.startMs ?? startMs),
      blockedMs: Math.max(0, blockedMs),
    };
  });
}

function ringInterrupted(known: Known): readonly Fault[] {
  return unexplainedStalls(known).flatMap<Fault>((stalls) => {
    const failures = linkFailuresDuring(stalls, known.timeline);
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
      endMs: lastEnd(stalls),
      times: countStalls(stalls),
    };
  });
}

function tokenStalled(known: Known): readonly Fault[] {
  return unexplainedStalls(known).map((stalls) => ({
    ...createFault("stalled", stalls),
    times: countStalls(stalls),
  }));
}

function linkFailed(known: Known): readonly Fault[] {
  const { all } = known.timeline.linkFailures;
  return unexplained(all, faultBehindLinkFailure, known).map(linkFault);
}

function qdeviceNotVoting(known: Known): readonly Fault[] {
  const losses = known.timeline.qdeviceLosses.all.filter(isReported);
  return unexplained(losses, faultBehindQdeviceLoss, known).map((group) =>
    createFault("qdevice", group),
  );
}

function expectedVotesChanged(known: Known): readonly Fault[] {
  const { all } = known.timeline.expectedVotes;
  return unexplained(all, faultBehindExpectedVotes, known).map((changes) =>
    createFault("expected", changes),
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

function unexplainedOutages(
  kind: Outage["kind"],
  known: Known,
): readonly Group<Outage>[] {
  const outages = known.timeline.outages.all.filter(
    (each) => each.kind === kind,
  );
  return unexplained(outages, faultBehindOutage, known);
}

function unexplainedStalls(known: Known): readonly Group<Stall>[] {
  return unexplained(known.timeline.stalls.all, faultBehindStall, known);
}

/** By the node that saw most of them. */
function countStalls(stalls: Group<Stall>): number {
  return maxOf(nodesOf(stalls), (node) =>
    stalls.filter(concerns(node)).reduce((sum, { times }) => sum + times, 0),
  );
}

function hasWitness(exits: Group<Outage>, timeline: Timeline): boolean {
  const [{ nodes, startMs }] = exits;
  const separations = nodes.flatMap((node) =>
    timeline.separations.of(
      node,
      startMs - TOLERANCE_MS,
      startMs + 2 * TOLERANCE_MS,
    ),
  );
  return timeline.answering.some(
    (node) =>
      ![...exits, ...separations].some(concerns(node)) &&
      timeline.gaps.of(node, startMs, startMs).length === 0 &&
      outagesAround(node, startMs, timeline).length === 0,
  );
}

/** Those that began while the token was away, or were read just afterwards. */
function linkFailuresDuring(
  stalls: Group<Stall>,
  { linkFailures }: Timeline,
): readonly LinkFailure[] {
  const fromMs = stalls[0].startMs - TOLERANCE_MS;
  return linkFailures
    .during(fromMs, lastEnd(stalls) + TOLERANCE_MS)
    .filter(({ startMs }) => startMs >= fromMs);
}

function linkFault(failures: readonly LinkFailure[]): Fault {
  const links = [...new Set(failures.map(({ link }) => link))].sort(
    (a, b) => a - b,
  );
  return { ...seriesFault("link", failures), links };
}
