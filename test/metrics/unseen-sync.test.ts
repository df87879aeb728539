import assert from "node:assert/strict";
import { test } from "node:test";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { cmap, healthy, membership, poll, run } from "../helpers/events.ts";
import { metricsOf } from "../helpers/metrics-of.ts";

const END_MS = 30_000;

/** The names of the metrics about a sync, after half a minute in which each second has this many retransmits. */
async function syncMetricsAfter(
  first: readonly CorosyncEvent[],
  retransmitsPerSecond: number,
): Promise<readonly string[]> {
  const events = [...first];
  for (let ms = 2_000; ms <= END_MS; ms += 2_000) {
    const { stats = assert.fail(), ...read } = cmap(ms);
    const retransmits = (retransmitsPerSecond * ms) / 1e3;
    const totem = { ...stats.totem, retransmits, messagesReceived: retransmits };
    events.push(poll(ms, [1, 2, 3]), { ...read, stats: { ...stats, totem } });
  }
  const { state } = run(events, healthy);
  const text = await metricsOf(() => state, END_MS).render();
  return text.match(/^votequorum_sync_\w+/gm) ?? [];
}

test("an exporter that may have connected during a stuck sync does not claim that there is none", async () => {
  const both = ["votequorum_sync_in_progress", "votequorum_sync_blocked_seconds"];
  assert.deepEqual(await syncMetricsAfter([], 20), []);
  assert.deepEqual(await syncMetricsAfter([], 0), both);
  assert.deepEqual(await syncMetricsAfter(membership(1_500, [1, 2, 3]), 20), both);
});
