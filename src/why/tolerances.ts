// Time tolerances that several stages of `why` share. A tolerance that only one file uses is declared there, and those
// that follow from corosync's timeouts are in clocks/timers.ts.
import { SAVE_INTERVAL_MS } from "../state/quorum/state.ts";

/** Exporters poll, and hosts can be busy, so the records of one change are up to this far apart. */
export const RECORDING_LAG_MS = 3_000;

/**
 * The clocks of two nodes may have differed by this much in the past without `why` knowing. Unless the nodes shared a
 * ring at the time, only the present difference of their clocks can be measured.
 */
const PAST_CLOCK_ERROR_MS = 5_000;

/** Times from the journals of different nodes that are closer than this can be the same moment. */
export const CROSS_NODE_SKEW_MS = RECORDING_LAG_MS + PAST_CLOCK_ERROR_MS;

/**
 * How long after a node's last journal write its reset can appear in other journals. The node may have run for one more
 * save interval without writing, and the times of different nodes can be skewed.
 */
export const RESET_TIME_TOLERANCE_MS = CROSS_NODE_SKEW_MS + SAVE_INTERVAL_MS;

/** votequorum reports a change of quorum up to this long after the change of members or votes that causes it. */
export const QUORUM_LAG_MS = 3_000;

/** A fault that returns within this time is flapping, and is reported once. */
export const FAULT_REPEAT_WINDOW_MS = 20_000;

/** pcs, crmsh and pvecm stop a node or corosync-qdevice within this time of the reload that removes it. */
export const ADMIN_STEP_GAP_MS = 60_000;
