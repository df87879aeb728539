// Decides the cause of resets. If several hosts went down together without a shutdown, that was a power failure, or the
// work of their watchdogs.
import type { Group } from "../../groups.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { earliestStartMs, maxOf } from "../periods.ts";
import type { Downtime, Timeline } from "../timeline/timeline.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";
import { createFaultByRules, type RuleTable } from "./decide.ts";
import { type DowntimeWithEvidence, downtimeFault } from "./downtime-rules.ts";
import { mergeFaultExtents } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { groupSimultaneous } from "./repeats.ts";

interface ResetEvidence {
  /** Whether every host was already without the token or without quorum at its last journal write. */
  readonly wereAllBlocked: boolean;
}

const resetRules: RuleTable<ResetEvidence> = {
  rules: [
    {
      // If nodes are blocked or lose quorum together, their watchdogs run out at the same time. That explains the
      // simultaneous resets without a power failure.
      name: "reset-together-while-blocked",
      when: ({ wereAllBlocked }) => wereAllBlocked,
      cause: "reset",
    },
  ],
  otherwise: { name: "reset-together", cause: "power-failure" },
};

/**
 * Whether the downtime is a reset that no other journal contradicts. Such downtimes go through `resetFaults()`, because
 * their cause depends on whether other hosts were reset at the same time.
 */
export function isReset({ evidence }: DowntimeWithEvidence): boolean {
  return evidence.record === "reset" && !evidence.isContradicted;
}

export function resetFaults(resets: readonly DowntimeWithEvidence[], timeline: Timeline): readonly Fault[] {
  return groupSimultaneous(
    resets,
    () => "reset",
    (a, b) => wentDownTogether(a.downtimes[0], b.downtimes[0], timeline),
  ).map((group) => (group.length === 1 ? downtimeFault(group[0]) : simultaneousResetFault(group, timeline)));
}

/**
 * Whether two hosts were reset at the same moment. The `startMs` of a reset is usually the host's last journal write.
 * An exporter writes once per save interval, so for simultaneous resets these times are at most about one interval
 * apart.
 *
 * Even then, the result is false if exactly one of the hosts recorded dropping the other between the two times. The
 * host that made the record was still running after the other had failed.
 */
function wentDownTogether(a: Downtime, b: Downtime, { separations }: Timeline): boolean {
  const fromMs = earliestStartMs([a, b]);
  const untilMs = Math.max(a.startMs, b.startMs);
  if (untilMs - fromMs >= SAVE_INTERVAL_MS + RECORDING_LAG_MS) return false;
  return !separations
    .of(a.node, fromMs, untilMs)
    .some(({ nodes, startMs, reports }) => nodes.includes(b.node) && startMs > fromMs && reports.length === 1);
}

function simultaneousResetFault(group: Group<DowntimeWithEvidence>, { stalls, quorumLosses }: Timeline): Fault {
  const extent = mergeFaultExtents(group);
  const wereAllBlocked = extent.downtimes.every(
    ({ node, startMs }) =>
      stalls.of(node, startMs - RECORDING_LAG_MS, startMs).some(({ isTokenLost }) => isTokenLost) ||
      quorumLosses.of(node, startMs, startMs).length > 0,
  );
  // Date the common failure by the latest time at which any of the hosts was still known to be running.
  const startMs = Math.max(
    extent.startMs,
    maxOf(extent.downtimes, (each) => each.startMs),
  );
  return createFaultByRules(resetRules, { wereAllBlocked }, { ...extent, startMs });
}
