// The tolerances that several stages share. One with a single reader is declared beside it, and those that follow from
// corosync's timeouts are in clocks/timers.ts.
import { SAVE_INTERVAL_MS } from "../state/quorum/state.ts";

/** Exporters poll, and hosts can be busy, so the records of one change are up to this far apart. */
export const RECORDING_LAG_MS = 3_000;

/** Clocks that share no ring can only be compared as they are today, and may have differed by this much more back then. */
const PAST_CLOCK_ERROR_MS = 5_000;

/** Times from the journals of different nodes that are closer than this can be the same moment. */
export const SKEW_MS = RECORDING_LAG_MS + PAST_CLOCK_ERROR_MS;

/** The exporter saves a sign of life only at intervals, so by another node's journal a reset can be this much later. */
export const LAST_SIGN_MS = SKEW_MS + SAVE_INTERVAL_MS;

/** votequorum reports a change of quorum only after the change of members or votes that causes it. */
export const QUORUM_LAG_MS = 3_000;

/** A fault that returns within this time is flapping, and is reported once. */
export const FLAP_MS = 20_000;
