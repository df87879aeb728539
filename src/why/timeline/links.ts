// The state of all knet links between two nodes, and when they failed.
import {
  linkDelayMs,
  pingsToLinkUpMs,
  pingTimeoutMs,
  type TimersAt,
  type TotemTimers,
} from "../clocks/timers.ts";
import {
  getOrAdd,
  indexPeriods,
  maxOf,
  type PeriodIndex,
  sortByStart,
} from "../periods.ts";
import type { NodeId } from "../records.ts";
import { SKEW_MS } from "../tolerances.ts";
import {
  isReported,
  type LossPeriod,
  type LossHistory,
  type TokenBefore,
} from "./losses.ts";

export interface PairLinks {
  /** Returns the state of the links between the two nodes at a given time. */
  readonly at: (atMs: number) => LinkState;
  /**
   * Returns the state of the links when the nodes were dropped, counting failed links that caused the drop but are up
   * again.
   */
  readonly beforeDrop: (dropMs: number, token?: TokenBefore) => LinkState;
}

export type LinkState =
  /** The transport has no link state. */
  | { readonly kind: "unknown" }
  /** No failure is recorded, but a full journal has evicted link events of that time. */
  | { readonly kind: "evicted" }
  /** At least one link was up, and stayed up. */
  | { readonly kind: "up" }
  | LinksDown;

interface LinksDown {
  /**
   * `down-later` means that one link was still read as up, but only for as long as knet takes to notice a node that is
   * gone.
   */
  readonly kind: "down" | "down-later";
  /** When the last link was first read as down. */
  readonly downMs: number;
  /** When either end last read that link as up. -Infinity if that is not recorded. */
  readonly lastUpMs: number;
  readonly lastFailure: LossPeriod;
}

interface FailureTime {
  readonly earliestMs: number;
  readonly likelyMs: number;
}

/** Exporters read the links within this time after a node has left. */
export const LINK_READ_MS = 700;

/** The losses of one pair, by link number. */
type LossesByLink = ReadonlyMap<number, PeriodIndex<LossPeriod>>;

/**
 * @param histories by link number
 * @param evictedUntil by node
 */
export function indexLinks(
  histories: ReadonlyMap<number, readonly LossHistory[]>,
  evictedUntil: ReadonlyMap<NodeId, number>,
  timersAt: TimersAt,
): (pair: readonly NodeId[]) => PairLinks {
  const byPair = new Map<string, Map<number, PeriodIndex<LossPeriod>>>();
  for (const [link, ofLink] of histories) {
    for (const { nodes, losses } of ofLink) {
      const byLink = getOrAdd(
        byPair,
        nodes.join(),
        () => new Map<number, PeriodIndex<LossPeriod>>(),
      );
      byLink.set(link, indexPeriods(losses));
    }
  }
  return (pair) => {
    const byLink: LossesByLink = byPair.get(pair.join()) ?? new Map();
    const evictedMs = maxOf(
      pair,
      (node) => evictedUntil.get(node) ?? -Infinity,
    );
    // A failure that has ended can still be why a node is dropped, until corosync's timeouts have run out.
    const unlessEvicted = (state: LinkState, atMs: number): LinkState =>
      state.kind === "up" &&
      atMs - timersAt(atMs).detectionMs - SKEW_MS <= evictedMs
        ? { kind: "evicted" }
        : state;
    return {
      at: (atMs) => unlessEvicted(stateAt(byLink, atMs, timersAt(atMs)), atMs),
      beforeDrop: (dropMs, token) =>
        unlessEvicted(
          stateBeforeDrop(byLink, dropMs, token, timersAt(dropMs)),
          dropMs,
        ),
    };
  };
}

/**
 * knet reports a link as down only after its ping timeout, so the failure lies before the last reading of "up". Links that
 * never came up after a start failed before knet would have used them. Undefined if neither time is recorded.
 * @param runningSinceMs since when corosync has run on both nodes, if the links may not have been up since then
 */
export function dateLinkFailure(
  lastUpMs: number,
  timers: TotemTimers,
  runningSinceMs = -Infinity,
): FailureTime | undefined {
  const [earliestMs, latestMs] =
    lastUpMs > runningSinceMs
      ? [lastUpMs - pingTimeoutMs(timers), lastUpMs]
      : [runningSinceMs, runningSinceMs + pingsToLinkUpMs(timers)];
  if (earliestMs === -Infinity) return undefined;
  return { earliestMs, likelyMs: Math.round((earliestMs + latestMs) / 2) };
}

function stateAt(
  byLink: LossesByLink,
  atMs: number,
  timers: TotemTimers,
): LinkState {
  return stateOf(
    atMs,
    timers,
    (link) => byLink.get(link)?.during(atMs, atMs + linkDelayMs(timers))[0],
  );
}

/** If links come back while corosync decides, it can take longer than its timeouts, and drop the node all the same. */
function stateBeforeDrop(
  byLink: LossesByLink,
  dropMs: number,
  token: TokenBefore | undefined,
  timers: TotemTimers,
): LinkState {
  const state = stateDuringConsensus(byLink, dropMs, timers);
  if (state.kind !== "up" || token !== "lost") return state;
  const earlierMs = dropMs - SKEW_MS;
  const earlier = stateDuringConsensus(byLink, earlierMs, timers);
  const haveJustReturned =
    earlier.kind === "down" &&
    isReported(earlier.lastFailure) &&
    earlier.lastFailure.endMs > earlierMs;
  return haveJustReturned ? earlier : state;
}

/**
 * Once the consensus timeout runs, a node is dropped even if its links come back. So a failure that has ended counts too,
 * if it began with this loss of the token. Links that were only down while a node started do not.
 */
function stateDuringConsensus(
  byLink: LossesByLink,
  dropMs: number,
  timers: TotemTimers,
): LinkState {
  const { areKnown, detectionMs, tokenMs } = timers;
  const consensusMs = areKnown ? detectionMs - tokenMs : 0;
  const counts = (loss: LossPeriod) =>
    loss.endMs >= dropMs ||
    (isReported(loss) && loss.startMs > dropMs - detectionMs);
  return stateOf(dropMs, timers, (link) =>
    byLink
      .get(link)
      ?.during(dropMs - consensusMs, dropMs + linkDelayMs(timers))
      .find(counts),
  );
}

function stateOf(
  atMs: number,
  { links }: TotemTimers,
  failureOf: (link: number) => LossPeriod | undefined,
): LinkState {
  const failures = links.flatMap((link) => failureOf(link) ?? []);
  if (failures.length < links.length) return { kind: "up" };
  const last = sortByStart(failures).at(-1);
  if (last === undefined) return { kind: "unknown" };
  const [report] = last.reports;
  const upMs = report
    ? (report.sinceMs ?? report.atMs - LINK_READ_MS)
    : last.startMs;
  // An end that reports the failure only later may have been paused, and then read the state from before its pause.
  const lastUpMs = maxOf(last.reports, (each) =>
    each.atMs <= atMs + LINK_READ_MS ? (each.sinceMs ?? -Infinity) : -Infinity,
  );
  return {
    kind: upMs > atMs ? "down-later" : "down",
    downMs: report ? last.startMs : Math.max(last.startMs, atMs),
    lastUpMs,
    lastFailure: last,
  };
}
