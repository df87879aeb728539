// Fills in what the events of old journals lack, as far as their other events show it. Exporters serve stored events
// unchanged, so whoever interprets a journal reads it through this function, and needs to know only today's events.
import type { KnownEvent } from "../state/quorum/recorded-event.ts";

/** A new membership is reported at most this long after the token is back. */
const MEMBERSHIP_DELAY_MS = 1_000;

/**
 * Returns a function that upgrades the events of one journal. Pass it the events in the order in which they were
 * recorded. They may come from any mix of versions.
 */
export function createEventUpgrader(): (change: KnownEvent) => KnownEvent {
  // Journals of 0.1.0 have neither the timeouts nor the token.
  let isTokenWatched = false;
  let tokenBackMs = -Infinity;
  return (change) => {
    const { kind, time, since, monotonicSeconds } = change;
    if (monotonicSeconds !== undefined) return change;
    if (kind === "exporter-started") isTokenWatched = false;
    if (kind === "totem-configured") isTokenWatched = true;
    if (kind === "token-lost") tokenBackMs = Infinity;
    if (kind === "token-back") tokenBackMs = Date.parse(time);
    if (kind === "exporter-started" || kind === "corosync-lost") tokenBackMs = -Infinity;
    if (kind !== "node-left") return change;
    const isTokenLost =
      tokenBackMs === Infinity || (tokenBackMs > 0 && Math.abs(Date.parse(time) - tokenBackMs) < MEMBERSHIP_DELAY_MS);
    const isKnown = isTokenLost || (isTokenWatched && since === undefined);
    return isKnown ? { isTokenLost, ...change } : change;
  };
}
