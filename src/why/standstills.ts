// Finds when a clock lost time. A virtual machine whose clocks stop with it records nothing about its pause: it shows
// only in that the others missed the node for as long as its clock has fallen behind.
import type { ChangeKind } from "../quorum/change.ts";
import {
  getOrAdd,
  indexPeriods,
  lengthOf,
  type Period,
  type PeriodIndex,
} from "./periods.ts";
import type { NodeId } from "./records.ts";
import type { Slip } from "./rings.ts";
import { type Draft, moveEntry, type Stretch } from "./stretches.ts";
import { JITTER_MS, rejoinMs, type TimersAt, tokenHoldMs } from "./timers.ts";

export interface Standstill extends Period {
  readonly node: NodeId;
  /** If not, the node stood still for some part of this period. */
  readonly isDated: boolean;
}

/** A clock that nobody disciplines is off by less than this share of the time. */
const MAX_DRIFT = 0.0005;

/** A node that records one of these while it is missed has not stood still. */
const signsOfLife: readonly ChangeKind[] = [
  "token-lost",
  "token-late",
  "link-down",
  "node-left",
  "corosync-lost",
  "corosync-paused",
  "host-booted",
];

/** Also moves the entries that came before the loss of time to where they belong. */
export function resolveSlips(
  slips: readonly Slip[],
  stretches: readonly Stretch[],
  timersAt: TimersAt,
): readonly Standstill[] {
  const absences = new Map<NodeId, PeriodIndex<Period>>();
  return slips.flatMap((slip) => {
    const { stretch, lostMs, assumes } = slip;
    const missed = getOrAdd(absences, stretch.by, () =>
      indexPeriods(stretches.flatMap((each) => absencesIn(each, stretch.by))),
    );
    const standstill = findStandstill(slip, missed, timersAt);
    for (const entry of beforeLoss(slip, standstill)) moveEntry(entry, -lostMs);
    if (assumes === "end" && !standstill) stretch.endMs -= lostMs;
    return standstill ?? [];
  });
}

function findStandstill(
  { entries, lostMs, untilMs, assumes, stretch: { by: node } }: Slip,
  absences: PeriodIndex<Period>,
  timersAt: TimersAt,
): Standstill | undefined {
  if (lostMs < 0) return undefined;
  const fromMs = (entries[0]?.atMs ?? untilMs) - lostMs;
  const timers = timersAt(untilMs);
  const recorded = (startMs: number, endMs: number) =>
    entries
      .filter(({ atMs }) => atMs > startMs && atMs < endMs)
      .map(({ change }) => change);
  // Without the loss of time, it would have met a node that was missing it.
  const isProvenBy = ({ nodes, startMs, endMs }: Period) =>
    endMs < Infinity &&
    recorded(startMs, endMs - JITTER_MS).some(
      (change) =>
        change.kind === "node-joined" && nodes.includes(change.nodeId),
    );
  const wasSilent = ({ startMs }: Period) =>
    !recorded(startMs, startMs + lostMs).some(({ kind }) =>
      signsOfLife.includes(kind),
    );
  const longEnough = absences
    .during(fromMs, untilMs - lostMs + (assumes === "end" ? 0 : JITTER_MS))
    .filter(({ startMs }) => startMs > fromMs - tokenHoldMs(timers))
    .filter((absence) => lengthOf(absence) > lostMs - JITTER_MS)
    .sort((a, b) => lengthOf(a) - lengthOf(b));
  const isCertain =
    assumes === "nothing"
      ? lostMs > MAX_DRIFT * (untilMs - fromMs)
      : assumes === "beginning" && longEnough.some(isProvenBy);
  const best = longEnough.find((absence) => isCertain || wasSilent(absence));
  if (best === undefined) return undefined;
  const isDated = lengthOf(best) < lostMs + rejoinMs(timers);
  if (!isDated && !isCertain) return undefined;
  const startMs = Math.max(best.startMs, fromMs + 1);
  const endMs = isDated ? startMs + lostMs : Math.min(best.endMs, untilMs);
  return { node, nodes: [node], startMs, endMs, isDated };
}

/** An assumption that no standstill bears out is dropped. */
function beforeLoss(
  { entries, untilMs, lostMs, assumes }: Slip,
  standstill: Standstill | undefined,
): readonly Draft[] {
  if (!standstill && assumes !== "nothing")
    return assumes === "end" ? entries : [];
  const surely = entries.filter(
    ({ atMs }) => standstill && atMs - lostMs < standstill.startMs,
  );
  if (standstill?.isDated === true) return surely;
  // Events come in bursts, which belong together.
  const silences = entries.map(({ atMs }, index) =>
    index < surely.length - 1
      ? 0
      : (entries[index + 1]?.atMs ?? untilMs) - atMs,
  );
  return entries.slice(0, silences.indexOf(Math.max(...silences)) + 1);
}

/** The times in which another node missed the token, and then this node or nobody. */
function absencesIn({ by, entries }: Stretch, node: NodeId): readonly Period[] {
  if (by === node) return [];
  const nodes = [node, by];
  const absences = new Set<Period>();
  let stall: { nodes: NodeId[]; startMs: number; endMs: number } | undefined;
  let absence: typeof stall;
  for (const { change, atMs, sinceMs: startMs = atMs } of entries) {
    if (change.kind === "token-late") {
      absences.add({
        nodes,
        startMs,
        endMs: startMs + change.gapSeconds * 1000,
      });
    } else if (change.kind === "token-lost") {
      stall = { nodes, startMs, endMs: Infinity };
      absences.add(stall);
    } else if (change.kind === "token-back" && stall) {
      stall.endMs = atMs;
    } else if (
      change.kind === "node-left" &&
      change.isTokenLost === true &&
      stall
    ) {
      absences.delete(stall);
      if (change.nodeId !== node) continue;
      absence = { ...stall, endMs: Infinity };
      absences.add(absence);
    } else if (
      change.kind === "node-joined" &&
      change.nodeId === node &&
      absence
    ) {
      absence.endMs = Math.min(absence.endMs, atMs);
    }
  }
  return [...absences];
}
