// Tells a crash of corosync from a clean stop by its PID file, which it removes last. Other nodes can tell them apart only
// while they are in one ring with it.
import type { CorosyncEvent } from "./corosync-event.ts";

/** The exit of a corosync whose PID file the exporter was able to see. */
export interface Exit {
  readonly monotonicMs: number;
  readonly hasCrashed?: boolean;
}

interface Before {
  readonly wasConnected: boolean;
  /** Whether the PID file existed when the connection was made. */
  readonly hadPidFile: boolean;
}

/** A clean stop takes about a second after it has closed its connections. */
const LONGEST_STOP_MS = 10_000;

export function followExit(
  exit: Exit | undefined,
  { at, hasPidFile }: Extract<CorosyncEvent, { kind: "disconnected" }>,
  { wasConnected, hadPidFile }: Before,
): Exit | undefined {
  if (wasConnected) {
    const { monotonicMs } = at;
    if (hasPidFile === true) return { monotonicMs };
    // A poll that is under way fails only seconds after the exit.
    const isRemoved = hadPidFile && hasPidFile === false;
    return isRemoved ? { monotonicMs, hasCrashed: false } : undefined;
  }
  if (
    exit === undefined ||
    exit.hasCrashed === false ||
    hasPidFile === undefined
  )
    return exit;
  const isLate = at.monotonicMs - exit.monotonicMs > LONGEST_STOP_MS;
  // A very slow stop looks like a crash after which somebody has cleaned up.
  if (isLate) return hasPidFile ? { ...exit, hasCrashed: true } : undefined;
  return hasPidFile ? exit : { ...exit, hasCrashed: false };
}
