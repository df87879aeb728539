// Polls that wait in the queue of a quiet cluster delay nothing, and never make the state seem expired.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { watchCorosync } from "../../src/corosync/watch.ts";
import { trackQuiet } from "../../src/service/quiet.ts";
import { currentQuorumState } from "../../src/state/quorum/current.ts";
import { createStore } from "../../src/state/store.ts";
import { at, connected, membership, poll, started } from "../helpers/events.ts";
import { simulateCorosync } from "./simulation.ts";

const ALL = [1, 2, 3];

/** Wires store and watch as the exporter does. Resolves after a minute in which nothing has changed. */
async function start(t: TestContext, members = ALL) {
  const corosync = simulateCorosync(t);
  const { now } = corosync.deps;
  const store = createStore(started(0), () => watch.pump());
  const watch = watchCorosync(
    {
      pollIntervalMs: 1_000,
      timeoutMs: 2_000,
      collectCmap: true,
      bootId: "boot",
      addonDirectory: corosync.addonDirectory,
    },
    { ...corosync.deps, apply: store.apply, isQuiet: trackQuiet(store, now) },
  );
  const batches: { readonly ms: number; readonly hasQuorum: boolean; readonly kinds: readonly string[] }[] = [];
  store.subscribe((changes, state) => {
    const hasQuorum = currentQuorumState(state, now()) !== undefined;
    batches.push({ ms: now().monotonicMs, hasQuorum, kinds: changes.map(({ kind }) => kind) });
  });
  async function pollFor(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      await corosync.pass(1_000);
      await corosync.votequorum().sendUnchanged({ kind: "poll", at: now(), askedAt: now() });
    }
  }
  await corosync.votequorum().send(connected(0), ...membership(0, members));
  store.restore(undefined);
  await corosync.pass(500);
  await pollFor(60);
  batches.length = 0;
  const wakeUps = () => [...new Set(batches.map(({ ms }) => ms))];
  return { corosync, store, watch, batches, pollFor, wakeUps };
}

test("a quiet cluster is evaluated only with the reads of cmap, on a current state, and all its time is observed", async (t) => {
  const { store, batches, pollFor, wakeUps } = await start(t);
  await pollFor(15);
  assert.deepEqual(wakeUps(), [65_000, 70_000, 75_000]);
  assert.ok(batches.every(({ hasQuorum, kinds }) => hasQuorum && kinds.length === 0));
  assert.equal(store.state().counters.unobservedMs, 0);
});

test("whoever reads the state of a quiet cluster gets the newest poll", async (t) => {
  const { store, pollFor } = await start(t);
  await pollFor(4);
  assert.deepEqual(store.state().polledAt, at(64_500));
});

test("the state does not change between two reads in one tick, nor under a listener", async (t) => {
  const { corosync, store, pollFor } = await start(t);
  const isSameForListener: boolean[] = [];
  store.subscribe((_changes, state) => {
    void corosync.votequorum().sendUnchanged(poll(61_600 + isSameForListener.length, ALL));
    isSameForListener.push(store.state() === state);
  });
  await pollFor(1);
  assert.equal(store.state(), store.state());
  await corosync.votequorum().send();
  assert.deepEqual(isSameForListener, [true, true]);
});

for (const seconds of [1, 2, 3, 4, 5]) {
  test(`a corosync that freezes after ${seconds} more quiet polls counts as hanging 3.1 s after the last`, async (t) => {
    const { corosync, batches, pollFor } = await start(t);
    await pollFor(seconds);
    const polledMs = corosync.deps.now().monotonicMs;
    await corosync.pass(4_000);
    assert.equal(batches.find(({ kinds }) => kinds.includes("corosync-lost"))?.ms, polledMs + 3_100);
    await corosync.votequorum().sendUnchanged(poll(polledMs + 4_000, ALL));
    assert.ok(batches.at(-1)?.kinds.includes("corosync-back"));
  });
}

test("each poll is evaluated at once for 30 s after a change, and then the cluster is quiet again", async (t) => {
  const { corosync, pollFor, wakeUps } = await start(t);
  await corosync.votequorum().send(...membership(60_500, [1, 2]), ...membership(60_500, ALL));
  await pollFor(40);
  assert.deepEqual(
    wakeUps().filter((ms) => ms > 88_000),
    [88_500, 89_500, 90_000, 90_500, 95_000, 100_000],
  );
});

test("a cluster that lacks a vote is never quiet, because its alerts are timed by the polls", async (t) => {
  const { corosync, pollFor, wakeUps } = await start(t, [1, 2]);
  await pollFor(3);
  assert.deepEqual(wakeUps(), [61_500, 62_500, 63_500]);
  assert.ok(corosync.samplings.every(({ mustReport }) => mustReport));
});

test("the sampling of the token is still ordered after each read, but without a report", async (t) => {
  const { corosync, pollFor } = await start(t);
  corosync.samplings.length = 0;
  await pollFor(10);
  assert.deepEqual(
    corosync.samplings.map(({ mustReport }) => mustReport),
    [false, false],
  );
});

test("the polls that wait at shutdown are applied, so that their time is not saved as unobserved", async (t) => {
  const { store, watch, pollFor } = await start(t);
  await pollFor(4);
  await watch.close();
  assert.deepEqual(store.state().countedUntil, at(64_500));
});
