// A scrape just after the start has the names of the cluster and the node, and no other scrape waits.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { awaitFirstNames } from "../../src/service/first-names.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { initialState } from "../../src/state/quorum/state.ts";
import { createStore } from "../../src/state/store.ts";
import { at, cmap, connected, disconnected, poll } from "../helpers/events.ts";
import { startInProcess } from "./in-process.ts";

const answers = (ms: number) => [connected(ms), poll(ms, [1, 2, 3])];

test("a scrape between corosync's first answer and the first read of cmap has the names", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(0), answers(0));
  const scraping = service.scrape();
  // Requests are taken in order, so the scrape has arrived once this one is answered.
  await service.ask("/-/healthy");
  service.apply(at(200), [cmap(200)]);
  assert.equal((await scraping).all("votequorum_up")[0]?.labels["node_name"], "node1");
});

interface Case {
  readonly when: string;
  readonly events: readonly CorosyncEvent[];
  readonly atMs: number;
  readonly isJournalLate?: true;
  readonly waits?: true;
}

const cases: readonly Case[] = [
  { when: "the exporter has just begun to connect", events: [], atMs: 400, waits: true },
  { when: "the journal is being read", events: [disconnected(0)], atMs: 400, isJournalLate: true, waits: true },
  { when: "corosync has just started for the first time", events: answers(60_000), atMs: 61_900, waits: true },
  { when: "the names are known", events: [...answers(0), cmap(0)], atMs: 0, isJournalLate: true },
  { when: "corosync does not run", events: [disconnected(0)], atMs: 0 },
  { when: "corosync is frozen", events: [], atMs: 500 },
  { when: "the disk hangs", events: [disconnected(0)], atMs: 500, isJournalLate: true },
  { when: "cmap cannot be read", events: answers(0), atMs: 2_000 },
];

for (const { when, events, atMs, isJournalLate, waits = false } of cases) {
  test(`a scrape ${waits ? "waits briefly" : "does not wait"} for names if ${when}`, async () => {
    const store = createStore(initialState(at(0), { freshForMs: 3_000, bootId: "boot" }));
    if (!isJournalLate) store.restore(undefined);
    store.apply(events);
    const waiting = awaitFirstNames(store, () => at(atMs));
    assert.equal(await Promise.race([waiting.then(() => false), nextTurn(true)]), waits);
    await waiting;
  });
}
