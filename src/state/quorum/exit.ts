// Distinguishes a crash of corosync from a clean stop by the files that it removes only in a clean stop. Other nodes can
// tell the difference only if they were in the same ring.
//
// The PID file decides wherever the exporter sees it, because it also shows a crash late in a stop, or at a time when the
// exporter was not connected. Elsewhere, as in a container, the shared memory of the exporter's own connection decides.
import type { CorosyncEvent } from "./corosync-event.ts";

export type CorosyncExit = ExitByPidFile | { readonly evidence: "shared-memory"; readonly hasCrashed: boolean };

interface ExitByPidFile {
  readonly evidence: "pid-file";
  readonly monotonicMs: number;
  readonly hasCrashed?: boolean;
}

type Disconnection = Extract<CorosyncEvent, { kind: "disconnected" }>;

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
  event: Disconnection,
  { wasConnected, hadPidFile }: PreviousConnection,
): CorosyncExit | undefined {
  const { at, hasPidFile, hasLeftSharedMemory } = event;
  if (wasConnected) {
    const undecided: ExitByPidFile = { evidence: "pid-file", monotonicMs: at.monotonicMs };
    if (hasPidFile === true) return undecided;
    // After a clean stop the PID file can already be gone, because a busy exporter notices the exit late.
    const isRemoved = hadPidFile && hasPidFile === false;
    return isRemoved ? { ...undecided, hasCrashed: false } : undefined;
  }
  if (exit?.evidence === "pid-file") return followPidFile(exit, event);
  if (hasLeftSharedMemory === undefined || hasPidFile === true) return exit;
  return { evidence: "shared-memory", hasCrashed: hasLeftSharedMemory };
}

function followPidFile(exit: ExitByPidFile, { at, hasPidFile }: Disconnection): ExitByPidFile | undefined {
  if (exit.hasCrashed === false || hasPidFile === undefined) return exit;
  const isLate = at.monotonicMs - exit.monotonicMs > MAX_CLEAN_STOP_MS;
  // A PID file that disappears this late proves nothing: the stop was very slow, or somebody cleaned up after a crash.
  if (isLate) return hasPidFile ? { ...exit, hasCrashed: true } : undefined;
  return hasPidFile ? exit : { ...exit, hasCrashed: false };
}
