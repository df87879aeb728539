// Distinguishes a crash of corosync from a clean stop by the PID file, which corosync removes as the last step of a clean
// stop. Other nodes can tell the difference only if they were in the same ring.
import type { CorosyncEvent } from "./corosync-event.ts";

/** The exit of a corosync whose PID file the exporter was able to see. */
export interface CorosyncExit {
  readonly monotonicMs: number;
  readonly hasCrashed?: boolean;
}

interface PreviousConnection {
  readonly wasConnected: boolean;
  /** Whether the PID file existed when the connection was made. */
  readonly hadPidFile: boolean;
}

/**
 * A PID file that still exists this long after the disconnect means a crash. A clean stop removes it in about a second.
 */
const MAX_CLEAN_STOP_MS = 10_000;

export function classifyCorosyncExit(
  exit: CorosyncExit | undefined,
  { at, hasPidFile }: Extract<CorosyncEvent, { kind: "disconnected" }>,
  { wasConnected, hadPidFile }: PreviousConnection,
): CorosyncExit | undefined {
  if (wasConnected) {
    const { monotonicMs } = at;
    if (hasPidFile === true) return { monotonicMs };
    // After a clean stop the PID file can already be gone, because a busy exporter notices the exit late.
    const isRemoved = hadPidFile && hasPidFile === false;
    return isRemoved ? { monotonicMs, hasCrashed: false } : undefined;
  }
  if (exit === undefined || exit.hasCrashed === false || hasPidFile === undefined) return exit;
  const isLate = at.monotonicMs - exit.monotonicMs > MAX_CLEAN_STOP_MS;
  // A PID file that disappears this late proves nothing: the stop was very slow, or somebody cleaned up after a crash.
  if (isLate) return hasPidFile ? { ...exit, hasCrashed: true } : undefined;
  return hasPidFile ? exit : { ...exit, hasCrashed: false };
}
