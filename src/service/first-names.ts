// The names of the cluster and the node arrive a moment after the start, from the journal or from cmap. A scrape without
// them would give Prometheus the series of a node that does not exist, so it waits for that moment.
//
// The server cannot listen later instead: if its address is in use, the start has to fail before any alert is sent,
// because systemd repeats it twice a second.
import { setTimeout as delay } from "node:timers/promises";
import type { Instant } from "../instant.ts";
import { FIRST_READ_MS } from "../state/quorum/poll.ts";
import type { Store } from "../state/store.ts";

/** By this time after the start, a healthy corosync has accepted the connection, and a healthy disk has been read. */
const START_MS = 500;
const CHECK_INTERVAL_MS = 10;

type NameSource = Pick<Store, "state" | "isRestored">;

/** Resolves at once unless the first names are about to arrive. Names that are known stay, whatever corosync does. */
export async function awaitFirstNames(store: NameSource, now: () => Instant): Promise<void> {
  const askedMs = now().monotonicMs;
  for (let ms = 0; ms < FIRST_READ_MS && areNamesDue(store, askedMs + ms); ms += CHECK_INTERVAL_MS) {
    await delay(CHECK_INTERVAL_MS);
  }
}

function areNamesDue(store: NameSource, monotonicMs: number): boolean {
  const { config, connection, connectedAt } = store.state();
  if (config !== undefined) return false;
  // Until the first connection, `connectedAt` is the start of the exporter.
  const elapsedMs = monotonicMs - connectedAt.monotonicMs;
  if (connection.kind === "connected" || connection.kind === "answering") return elapsedMs < FIRST_READ_MS;
  return elapsedMs < START_MS && (connection.kind === "connecting" || !store.isRestored());
}
