// Time tolerances that several stages of `why` share. A tolerance that only one file uses is declared there, and those
// that follow from corosync's timeouts are in clocks/timers.ts.
import { CMAP_INTERVAL_MS } from "../state/cmap/cmap-stats.ts";
import { SAVE_INTERVAL_MS } from "../state/quorum/state.ts";

/** Two records of the same change can be up to this far apart in time, because exporters poll and hosts can be busy. */
export const RECORDING_LAG_MS = 3_000;

/**
 * A change in cmap, such as an added node or a link that has come up, can be recorded this late. The exporter reads cmap
 * only at intervals, and a sync can prevent one reading.
 */
export const CMAP_LAG_MS = 2 * CMAP_INTERVAL_MS;

/**
 * The error to allow for when comparing past times from two nodes. `why` knows how far their clocks differed in the
 * past only if both nodes recorded the same ring then. Otherwise it can measure only the present difference.
 */
const PAST_CLOCK_ERROR_MS = 5_000;

/** Times from the journals of different nodes that are closer than this can be the same moment. */
export const CROSS_NODE_SKEW_MS = RECORDING_LAG_MS + PAST_CLOCK_ERROR_MS;

/**
 * A reset is dated by the node's last journal write. The journals of other nodes can show the failure up to this much
 * later: the node may have run for one more save interval without writing, and the nodes' clocks can differ.
 */
export const RESET_TIME_TOLERANCE_MS = CROSS_NODE_SKEW_MS + SAVE_INTERVAL_MS;

/** votequorum reports a change of quorum up to this long after the change of members or votes that causes it. */
export const QUORUM_LAG_MS = 3_000;

/** A shorter time without quorum is a step in a change of members or votes. */
export const MOMENT_MS = 1_000;

/** A fault that recurs within this time after it ended is flapping. All its occurrences are reported as one fault. */
export const FAULT_REPEAT_WINDOW_MS = 20_000;

/**
 * Removing a node or the quorum device takes two steps: stopping its daemon, and reloading corosync.conf. pcs, crmsh
 * and pvecm perform the two steps at most this far apart.
 */
export const ADMIN_STEP_GAP_MS = 60_000;
