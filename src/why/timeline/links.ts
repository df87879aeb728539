// The state of all knet links between two nodes, and when they failed.
import {
  linkDownDetectionMs,
  knetLinkStartupMs,
  pingTimeoutMs,
  type TotemTimersLookup,
  type TotemTimers,
} from "../clocks/timers.ts";
import { getOrAdd, indexPeriods, maxOf, type PeriodIndex, sortByStart } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { wasStartRecorded, type LossPeriod, type LossHistory, type TokenStateBeforeDrop } from "./losses.ts";

export interface NodePairLinks {
  /** Returns the state of the links between the two nodes at a given time. */
  readonly at: (atMs: number) => LinkState;
  /**
   * Returns the state of the links when one of the two nodes dropped the other. A link whose failure led to the drop
   * counts as down, even if it was up again by `dropMs`.
   */
  readonly beforeDrop: (dropMs: number, token?: TokenStateBeforeDrop) => LinkState;
}

export type LinkState =
  /** The transport has no link state, or the links were not read at the requested time. */
  | { readonly kind: "unknown" }
  /** No failure is recorded, but a full journal has evicted link events from around the requested time. */
  | { readonly kind: "evicted" }
  /** At least one link was up, and stayed up. */
  | { readonly kind: "up" }
  | LinksDown;

interface LinksDown {
  /**
   * `down-later` means that a link was still read as up at the requested time, but went down soon afterwards. The peer
   * may already have been gone, because knet takes a while to notice.
   */
  readonly kind: "down" | "down-later";
  /** When the link that failed last was first read as down. From then on, the two nodes had no link. */
  readonly downMs: number;
  /** When either node last read "up" for the link that failed last. -Infinity if no such reading is recorded. */
  readonly lastUpMs: number;
  readonly lastFailure: LossPeriod;
}

interface FailureTimeEstimate {
  readonly earliestMs: number;
  readonly likelyMs: number;
}

/** Exporters read the links within this time after a node has left. */
export const LINK_READ_DELAY_MS = 700;

/** The periods in which links between two nodes were down, by link number. */
type LossesByLink = ReadonlyMap<number, PeriodIndex<LossPeriod>>;

/**
 * Returns a lookup for the state of the links between any two nodes. `histories` holds the link failures by link
 * number. `evictedUntil` gives, for each node, the time up to which its journal has evicted link events. The exporter
 * cannot read the links during corosync's sync after a membership change, which lasts at most `longestSyncMs`.
 */
export function indexLinks(
  histories: ReadonlyMap<number, readonly LossHistory[]>,
  evictedUntil: ReadonlyMap<NodeId, number>,
  timersAt: TotemTimersLookup,
  longestSyncMs: number,
): (pair: readonly NodeId[]) => NodePairLinks {
  const byPair = new Map<string, Map<number, PeriodIndex<LossPeriod>>>();
  for (const [link, ofLink] of histories) {
    for (const { nodes, losses } of ofLink) {
      const byLink = getOrAdd(byPair, nodes.join(), () => new Map<number, PeriodIndex<LossPeriod>>());
      byLink.set(link, indexPeriods(losses));
    }
  }
  return (pair) => {
    const byLink: LossesByLink = byPair.get(pair.join()) ?? new Map();
    const evictedMs = maxOf(pair, (node) => evictedUntil.get(node) ?? -Infinity);
    // "up" only means that no failure is on record, and the record may have been evicted. A link failure can cause a
    // drop up to token + consensus later. So until that long after the last evicted event, replace "up" by "evicted".
    const unlessEvicted = (state: LinkState, atMs: number): LinkState =>
      state.kind === "up" && atMs - timersAt(atMs).detectionMs - CROSS_NODE_SKEW_MS <= evictedMs
        ? { kind: "evicted" }
        : state;
    return {
      at: (atMs) => unlessEvicted(linkStateAt(byLink, atMs, timersAt(atMs)), atMs),
      beforeDrop(dropMs, token) {
        const timers = timersAt(dropMs);
        const state = unlessEvicted(linkStateBeforeDrop(byLink, dropMs, token, timers), dropMs);
        const isUnread = state.kind === "up" && wereDownAtNextReading(byLink, dropMs, longestSyncMs, timers);
        return isUnread ? { kind: "unknown" } : state;
      },
    };
  };
}

/**
 * Estimates when a link failed, which is earlier than knet reports it. `lastUpMs` is when the link was last read as up,
 * and `runningSinceMs` is since when corosync has run on both nodes. Each is -Infinity if it is unknown, and if both
 * are, the result is undefined.
 *
 * If the link was read as up after `runningSinceMs`, it failed up to one ping timeout before `lastUpMs`, because knet
 * goes on reporting a dead link as up for that long. Otherwise the link may never have come up. Its failure is then
 * dated to the time just after `runningSinceMs` in which knet would have brought it up.
 */
export function estimateLinkFailureTime(
  lastUpMs: number,
  timers: TotemTimers,
  runningSinceMs = -Infinity,
): FailureTimeEstimate | undefined {
  const [earliestMs, latestMs] =
    lastUpMs > runningSinceMs
      ? [lastUpMs - pingTimeoutMs(timers), lastUpMs]
      : [runningSinceMs, runningSinceMs + knetLinkStartupMs(timers)];
  if (earliestMs === -Infinity) return undefined;
  return { earliestMs, likelyMs: Math.round((earliestMs + latestMs) / 2) };
}

/**
 * Whether every link was found down at its first reading after a drop. The exporter cannot read the links during
 * corosync's sync, so that reading can come up to `longestSyncMs` after the drop. The links may then have been down at
 * the drop, although their latest reading at that time said "up".
 */
function wereDownAtNextReading(
  byLink: LossesByLink,
  dropMs: number,
  longestSyncMs: number,
  { links }: TotemTimers,
): boolean {
  const wasLastUpBeforeDrop = ({ reports: [report], startMs }: LossPeriod) => (report?.sinceMs ?? startMs) <= dropMs;
  return links.every((link) =>
    byLink
      .get(link)
      ?.during(dropMs, dropMs + longestSyncMs)
      .some(wasLastUpBeforeDrop),
  );
}

function linkStateAt(byLink: LossesByLink, atMs: number, timers: TotemTimers): LinkState {
  return combinedLinkState(
    atMs,
    timers,
    (link) => byLink.get(link)?.during(atMs, atMs + linkDownDetectionMs(timers))[0],
  );
}

/**
 * Returns the link state that led to a node being dropped. When failed links come back during a membership change,
 * corosync can take longer than its timeouts and still drop the node. So if the links seem up but the token was lost,
 * this looks `CROSS_NODE_SKEW_MS` further back, and reports the links as down if they were still down then.
 */
function linkStateBeforeDrop(
  byLink: LossesByLink,
  dropMs: number,
  token: TokenStateBeforeDrop | undefined,
  timers: TotemTimers,
): LinkState {
  const state = linkStateDuringConsensus(byLink, dropMs, timers);
  if (state.kind !== "up" || token !== "lost") return state;
  const earlierMs = dropMs - CROSS_NODE_SKEW_MS;
  const earlier = linkStateDuringConsensus(byLink, earlierMs, timers);
  const haveJustReturned =
    earlier.kind === "down" && wasStartRecorded(earlier.lastFailure) && earlier.lastFailure.endMs > earlierMs;
  return haveJustReturned ? earlier : state;
}

/**
 * Returns the link state during the consensus timeout before a drop. Once that timeout has started, the node is dropped
 * even if its links come back. So a link failure that was over by `dropMs` still counts, provided that its beginning
 * was recorded less than token + consensus before `dropMs`. A link that was down only while a node was starting has no
 * recorded beginning, and does not count.
 */
function linkStateDuringConsensus(byLink: LossesByLink, dropMs: number, timers: TotemTimers): LinkState {
  const { areKnown, detectionMs, tokenMs } = timers;
  const consensusMs = areKnown ? detectionMs - tokenMs : 0;
  const counts = (loss: LossPeriod) =>
    loss.endMs >= dropMs || (wasStartRecorded(loss) && loss.startMs > dropMs - detectionMs);
  return combinedLinkState(dropMs, timers, (link) =>
    byLink
      .get(link)
      ?.during(dropMs - consensusMs, dropMs + linkDownDetectionMs(timers))
      .find(counts),
  );
}

function combinedLinkState(
  atMs: number,
  { links }: TotemTimers,
  failureOf: (link: number) => LossPeriod | undefined,
): LinkState {
  const failures = links.flatMap((link) => failureOf(link) ?? []);
  if (failures.length < links.length) return { kind: "up" };
  const last = sortByStart(failures).at(-1);
  if (last === undefined) return { kind: "unknown" };
  const [report] = last.reports;
  const upMs = report ? (report.sinceMs ?? report.atMs - LINK_READ_DELAY_MS) : last.startMs;
  // The `sinceMs` of a report is when its node last read the link as up. Ignore reports that were made well after
  // `atMs`: the reporting node may have been paused, and on resuming have read a stale "up" from before the pause.
  const lastUpMs = maxOf(last.reports, (each) =>
    each.atMs <= atMs + LINK_READ_DELAY_MS ? (each.sinceMs ?? -Infinity) : -Infinity,
  );
  return {
    kind: upMs > atMs ? "down-later" : "down",
    downMs: report ? last.startMs : Math.max(last.startMs, atMs),
    lastUpMs,
    lastFailure: last,
  };
}
