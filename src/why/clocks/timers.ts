// Looks up the timeouts that corosync had at any time in the journals, and derives the durations that depend on them.
import { defaultTotemTimeouts, type TotemSettings } from "../../state/cmap/cluster-config.ts";
import { qdeviceSyncTimeoutMs } from "../../state/cmap/qdevice.ts";
import { countStartedBy } from "../periods.ts";
import type { ClusterRecords } from "../records.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { JournalEntry } from "./segments.ts";

/**
 * Allow at least this long for a dead link to be recorded as down. Even with a short token timeout, the exporter reads
 * the links only at intervals.
 */
const MIN_LINK_DOWN_DETECTION_MS = 20_000;

export interface TotemTimers {
  /** False if no exporter reports the timeouts. Then these are corosync's defaults. */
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
 * Returns a lookup for the timeouts in force at any time. The oldest recorded settings also apply before their record.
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

/** How long a working link can take to be read as up: knet waits for a few pings. */
export function linkUpDetectionMs({ tokenMs }: TotemTimers): number {
  return tokenMs + CROSS_NODE_SKEW_MS;
}

/** How long knet takes to use a working link: up to three pings, with corosync's default `knet_ping_interval`. */
export function knetLinkStartupMs({ tokenMs }: TotemTimers): number {
  return (3 * tokenMs) / 4;
}

/** How long a dead link is still read as up, with corosync's default `knet_ping_timeout`. */
export function pingTimeoutMs({ tokenMs }: TotemTimers): number {
  return tokenMs / 2;
}

/** How long the links to a node that is gone can still be read as up: knet's ping timeout, and the exporter's next reading. */
export function linkDownDetectionMs({ tokenMs }: TotemTimers): number {
  return Math.max(MIN_LINK_DOWN_DETECTION_MS, tokenMs);
}

/** How long running nodes can take to find each other: links come up, and a membership change may have to end first. */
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
