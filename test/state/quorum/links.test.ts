// Link losses and scheduling pauses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { at, cmap, connected, healthy, run } from "../../helpers/events.ts";

/** With the time of the last read before. */
function linkChanges(...events: Parameters<typeof run>[0]) {
  return run(events, healthy).changes.map(({ kind, since }) => `${kind} since ${since?.monotonicMs}`);
}

test("each link loss is reported, even if the link was up again before the next read", () => {
  const down = { connected: false };
  const flapped = ["link-down since 2000", "link-up since 2000"];
  const up = cmap(2000);
  assert.deepEqual(linkChanges(cmap(2000, down)), []);
  assert.deepEqual(linkChanges(up, cmap(3000, { ...down, downCount: 1 }), cmap(4000, { downCount: 1 })), [
    "link-down since 2000",
    "link-up since 3000",
  ]);
  assert.deepEqual(linkChanges(up, cmap(3000, { downCount: 3 })), flapped);
  assert.deepEqual(linkChanges(up, cmap(3000, { ...down, downCount: 2 })), [...flapped, "link-down since 2000"]);
});

test("a single flap between two reads is reported, whether the link was up or down at both", () => {
  assert.deepEqual(linkChanges(cmap(2000), cmap(3000, { downCount: 1 })), [
    "link-down since 2000",
    "link-up since 2000",
  ]);
  const down = { connected: false };
  assert.deepEqual(linkChanges(cmap(2000, down), cmap(3000, { ...down, downCount: 1 })), [
    "link-up since 2000",
    "link-down since 2000",
  ]);
});

test("link counters that start anew after a restart of corosync are not a link loss", () => {
  const events = [cmap(2000, { downCount: 2 }), connected(3000, "boot/2"), cmap(3000, { connected: false })];
  assert.deepEqual(linkChanges(...events), []);
});

test("links that are down while corosync starts are not a link loss", () => {
  const ended = { call: "votequorum_dispatch", code: "CS_ERR_LIBRARY" };
  const events = [
    cmap(2000),
    { kind: "disconnected", at: at(3000), ...ended } as const,
    cmap(4000, { connected: false }),
    connected(4100, "boot/2"),
    cmap(4200),
  ];
  assert.deepEqual(linkChanges(...events), ["corosync-lost since undefined"]);
});

test("each scheduling pause is counted once, and pauses from before the exporter's start are ignored", () => {
  const reading = (ms: number, ...pausesMs: readonly number[]) => {
    const event = cmap(ms);
    const pauses = pausesMs.map((pauseMs) => {
      return { realtimeMs: at(pauseMs).realtimeMs, delaySeconds: 1 };
    });
    return { ...event, stats: event.stats && { ...event.stats, pauses } };
  };
  const events = [reading(2000, 1500, -500), reading(7000, 1500, -500), reading(12_000, 11_000, 9000, 1500)];
  assert.equal(run(events, healthy).state.pauseCount, 3);
  const afterClockStep = reading(17_000, -3_600_000, 11_000, 9000, 1500);
  assert.equal(run([...events, afterClockStep], healthy).state.pauseCount, 4);
});
