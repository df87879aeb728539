import assert from "node:assert/strict";
import { test } from "node:test";
import { evictExcessEvents, wereOldestEventsEvicted } from "../../../src/state/history/eviction.ts";
import type { KnownEvent } from "../../../src/state/quorum/recorded-event.ts";
import { cutOff, type Lines, merged, recorded, timeOf } from "../../helpers/journals.ts";

const start: Lines = [[0, "exporter-started"]];
const limits = { maxEvents: 40, newestKept: 4 };

function flaps(fromSeconds: number, count: number, everySeconds = 240): Lines {
  const link = { nodeName: "n2", link: 1 };
  return Array.from({ length: count }, (_, index) => fromSeconds + index * everySeconds).flatMap((seconds): Lines => [
    [seconds, "link-down", link],
    [seconds + 0.5, "link-up", link],
  ]);
}

function scopes(events: readonly KnownEvent[]): readonly string[] {
  return events.flatMap((event) => (event.kind === "events-evicted" ? event.scope : []));
}

test("a flapping link is evicted before an older quorum loss and the link events around that", () => {
  const incident = merged(start, cutOff(1_000, "n2", "n3"));
  const events = recorded(merged(incident, flaps(2_000, 100)));
  const kept = events.reduce<readonly KnownEvent[]>(
    (journal, event) => evictExcessEvents([...journal, event], limits),
    [],
  );
  assert.ok(kept.length <= 40);
  assert.deepEqual(kept.slice(0, incident.length), recorded(incident));
  assert.deepEqual(scopes(kept), ["noise"]);
  const newest = kept.slice(incident.length + 1);
  assert.equal(newest[0]?.kind, "link-down");
  assert.deepEqual(newest, events.slice(-newest.length));
  assert.equal(wereOldestEventsEvicted(kept), false);
});

test("link events are not evicted as noise if the link is still down, was down throughout an incident, or failed just before a reset", () => {
  const needed: Lines = [
    [1_000, "link-down", { nodeName: "n3", link: 0 }],
    [2_000, "quorum-lost"],
    [3_000, "link-up", { nodeName: "n3", link: 0 }],
    ...flaps(4_000, 1),
    [5_000, "host-booted", { since: 4_010, wasStopped: false }],
    [6_000, "link-down", { nodeName: "n3", link: 1 }],
  ];
  const kept = evictExcessEvents(recorded(merged(needed, flaps(7_000, 100))), limits);
  assert.deepEqual(kept.slice(0, needed.length), recorded(needed));
});

test("if link flaps during an incident fill the journal, they are evicted before the incident, and a marker says so", () => {
  const kept = evictExcessEvents(recorded(merged(start, [[1_000, "quorum-lost"]], flaps(1_001, 100, 1))), limits);
  assert.equal(kept[1]?.kind, "quorum-lost");
  assert.deepEqual(scopes(kept), ["links"]);
});

test("a journal that is full of incidents drops its oldest events, and still takes new link events", () => {
  const losses = Array.from({ length: 50 }, (_, index) => cutOff(1_000 * (index + 1)));
  const kept = evictExcessEvents(recorded(merged(start, ...losses, flaps(60_000, 3))), limits);
  assert.equal(kept.length, 40);
  assert.deepEqual(
    kept.slice(-4).map(({ time }) => time),
    [60_240, 60_240.5, 60_480, 60_480.5].map(timeOf),
  );
  assert.equal(wereOldestEventsEvicted(kept), true);
});
