// Tells a crash of corosync from a clean stop by its PID file, which it removes last. Other nodes can tell them apart only
// while they are in one ring with it.
import type { CorosyncEvent } from "./corosync-event.ts";

/** An exit at which the PID file was still there. Without that, the exporter may just be unable to see the file. */
export interface Exit {
  readonly monotonicMs: number;
  readonly hasCrashed?: boolean;
}

/** A clean stop takes about a second after it has closed its connections. */
const LONGEST_STOP_MS = 10_000;

export function followExit(
  exit: Exit | undefined,
  {
    at,
    hasCrashed: hasPidFile,
  }: Extract<CorosyncEvent, { kind: "disconnected" }>,
  wasConnected: boolean,
): Exit | undefined {
  if (wasConnected)
    return hasPidFile === true ? { monotonicMs: at.monotonicMs } : undefined;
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
