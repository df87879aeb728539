// Looks up the timeouts that corosync had at any time in the journals, and derives the durations that depend on them.
import { defaultTotemTimeouts, type TotemSettings } from "../../state/cmap/cluster-config.ts";
import { qdeviceSyncTimeoutMs } from "../../state/cmap/qdevice.ts";
import { countStartedBy } from "../periods.ts";
import type { ClusterRecords } from "../records.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { JournalEntry } from "./segments.ts";

/**
 * The lower limit of `linkDownDetectionMs`. With a short token timeout, knet notices a dead link quickly, but the
 * journal still shows it late, because the exporter reads the link states only at intervals.
 */
const MIN_LINK_DOWN_DETECTION_MS = 20_000;

export interface TotemTimers {
  /** False if no exporter reports the timeouts. `tokenMs` and `detectionMs` then come from corosync's defaults. */
  readonly areKnown: boolean;
  readonly tokenMs: number;
  /** The time from a failure until the others drop the node: token + consensus. */
  readonly detectionMs: number;
  /**
   * The numbers of the links whose state can be read. Empty unless the transport is knet, because only knet reports
   * link states for each peer.
   */
  readonly links: readonly number[];
  readonly isMulticast: boolean;
}

export type TotemTimersLookup = (atMs: number) => TotemTimers;

/**
 * Returns a function that gives the timeouts in force at a time. For a time before the first "totem-configured" event,
 * it gives the timeouts of that first event.
 */
export function createTimersLookup(entries: readonly JournalEntry[], cluster: ClusterRecords): TotemTimersLookup {
  const recorded: { startMs: number; timers: TotemTimers }[] = [];
  for (const { event, atMs } of entries) {
    if (event.kind !== "totem-configured") continue;
    recorded.push({ startMs: atMs, timers: timersOf(event) });
  }
  recorded.sort((a, b) => a.startMs - b.startMs);
  const oldest = recorded[0]?.timers ?? (cluster.totem ? timersOf(cluster.totem) : defaultTimers(entries, cluster));
  return (atMs) => recorded[countStartedBy(recorded, atMs) - 1]?.timers ?? oldest;
}

/** How long a node can keep its old quorum state while it waits for the quorum device. */
export function qdeviceWaitMs({ syncTimeoutMs = qdeviceSyncTimeoutMs() }: ClusterRecords): number {
  return syncTimeoutMs + CROSS_NODE_SKEW_MS;
}

/**
 * Returns how long it can take from when a link starts to work until the exporter sees it as up. knet declares a link
 * up only after a few pings were answered.
 */
export function linkUpDetectionMs({ tokenMs }: TotemTimers): number {
  return tokenMs + CROSS_NODE_SKEW_MS;
}

/**
 * Returns how long it can take from when a link starts to work until knet uses it. That is three ping intervals, and
 * `knet_ping_interval` defaults to a quarter of the token timeout.
 */
export function knetLinkStartupMs({ tokenMs }: TotemTimers): number {
  return (3 * tokenMs) / 4;
}

/**
 * Returns how long knet still reports a link as up after it has failed. That is `knet_ping_timeout`, which defaults to
 * half the token timeout.
 */
export function pingTimeoutMs({ tokenMs }: TotemTimers): number {
  return tokenMs / 2;
}

/**
 * Returns how long it can take from the failure of a node or link until a peer records the link as down. The time
 * allows for two steps: knet waits for its ping timeout, and the exporter sees the change only when it next reads the
 * link states.
 */
export function linkDownDetectionMs({ tokenMs }: TotemTimers): number {
  return Math.max(MIN_LINK_DOWN_DETECTION_MS, tokenMs);
}

/**
 * Returns how long two nodes can take to form one membership once both run and can reach each other. Their links have
 * to come up, and a membership change that is already under way may have to end first.
 */
export function maxRejoinDelayMs({ detectionMs }: TotemTimers): number {
  return detectionMs + CROSS_NODE_SKEW_MS;
}

/**
 * Returns by how much corosync can overstate the length of a pause. corosync measures the time between two runs of a
 * periodic timer, and that time includes up to one normal interval of the timer.
 */
export function pauseOverestimateMs({ tokenMs }: TotemTimers): number {
  return Math.round(tokenMs / 3);
}

/**
 * Returns how long an idle ring holds the token before passing it on. A node may therefore have last seen the token
 * this long before a failure.
 */
export function tokenHoldMs({ tokenMs }: TotemTimers): number {
  return tokenMs / 5;
}

function timersOf(totem: TotemSettings): TotemTimers {
  const tokenMs = Math.round(totem.tokenTimeoutSeconds * 1000);
  return {
    areKnown: true,
    tokenMs,
    detectionMs: tokenMs + Math.round(totem.consensusTimeoutSeconds * 1000),
    links: totem.transport === "knet" ? totem.links : [],
    isMulticast: totem.transport === "udp",
  };
}

/** The default timeouts, as in corosync.conf(5), with the links that any node has seen. */
function defaultTimers(entries: readonly JournalEntry[], { nodeIds, records }: ClusterRecords): TotemTimers {
  const links = new Set<number>();
  for (const { event } of entries) {
    if ("link" in event) links.add(event.link);
  }
  for (const { view } of records.values()) {
    view?.links.forEach(({ link }) => links.add(link));
  }
  const { tokenMs, consensusMs } = defaultTotemTimeouts(nodeIds.length);
  const detectionMs = tokenMs + consensusMs;
  return { areKnown: false, tokenMs, detectionMs, links: [...links], isMulticast: false };
}
