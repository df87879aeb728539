// Each quorum loss is counted once, whatever happens to the exporter.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import type { Change } from "../../src/state/quorum/change.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { maxUnsavedMs, resumeFromSavedState, SAVE_INTERVAL_MS, type SavedState } from "../../src/state/quorum/state.ts";
import { createStore, type Store } from "../../src/state/store.ts";
import {
  assertNeverLess,
  at,
  connected,
  disconnected,
  FRESH_MS,
  healthy,
  kinds,
  membership,
  poll,
  run,
  saved,
  shownCounters,
  started,
} from "../helpers/events.ts";

test("changes are reported once, after the journal was read", () => {
  const store = createStore(started(5000));
  const reported: Change[] = [];
  store.subscribe((changes) => reported.push(...changes));
  store.apply([connected(5100), ...membership(5100, [1])]);
  assert.equal(store.state().known.quorate, false);
  assert.deepEqual([reported, store.isRestored()], [[], false]);
  store.restore(saved(healthy));
  assert.ok(store.isRestored());
  assert.deepEqual(kinds(reported), [
    "exporter-started",
    "node-left",
    "node-left",
    "quorum-lost",
    "total-votes-changed",
    "observation-started",
  ]);
  store.apply([poll(6100, [1])]);
  store.restore(saved(healthy));
  assert.equal(reported.length, 6);
  assert.equal(store.state().counters.quorumLost, 1);
});

for (const polls of [1, 2_000]) {
  test(`if the journal is read only after ${polls} polls, a quorum loss is still reported at once, and counters and changes end up the same`, () => {
    const before = saved(run([...membership(2_000, [1]), ...membership(3_000, [1, 2, 3])], healthy).state, 3_000);
    const endMs = 10_000 + 1_000 * polls;
    const events = [
      connected(9_000, "next boot/1"),
      ...membership(9_000, [1, 2, 3]),
      ...Array.from({ length: polls }, (_, index) => poll(10_000 + 1_000 * index, [1, 2, 3])),
      ...membership(endMs, [1]),
      poll(endMs + 1_000, [1]),
    ];
    const resumed = resumeFromSavedState(started(8_000, "next boot"), before);
    const atOnce = run(events, resumed.state);

    const store = createStore(started(8_000, "next boot"));
    const reported: Change[] = [];
    let all: readonly Change[] | undefined;
    store.subscribe((changes, _state, revised) => {
      reported.push(...changes);
      all = revised;
    });
    for (const event of events) store.apply([event]);
    assert.ok(kinds(reported.splice(0)).includes("quorum-lost"));
    store.restore(before);
    assert.deepEqual(kinds(reported), ["host-booted"]);
    assert.deepEqual(all, [...resumed.changes, ...atOnce.changes]);
    assert.equal(store.state().counters.quorumLost, 2);
    assert.deepEqual(store.state().counters, atOnce.state.counters);
  });
}

const steps = fc.array(
  fc.record({
    kind: fc.constantFrom(
      "new membership",
      "corosync restarts",
      "corosync freezes",
      "the exporter is killed",
      "the exporter is killed, and reads its journal late",
      "nothing",
    ),
    /** The state after the step. */
    isQuorate: fc.boolean(),
    tookMs: fc.nat(20_000),
  }),
  { maxLength: 20, size: "max" },
);

/** An exporter that saves its state after each change and every 10 s. */
function startExporter(ms: number): Store & { readonly saved: () => SavedState } {
  const store = createStore(started(ms));
  let last: SavedState;
  let savedMs = -Infinity;
  store.subscribe((changes, state) => {
    const nowMs = state.countedUntil.monotonicMs;
    if (changes.length === 0 && nowMs - savedMs < SAVE_INTERVAL_MS) return;
    last = saved(state);
    savedMs = nowMs;
  });
  return { ...store, saved: () => last };
}

test("with kills of the exporter at any time, each quorum loss is counted once and no counter decreases", () => {
  fc.assert(
    fc.property(steps, (given) => {
      let ms = 0;
      let life = 1;
      let isQuorate = true;
      let losses = 0;
      let kills = 0;
      const members = () => (isQuorate ? [1, 2, 3] : [1]);
      const callbacks = () => membership(ms, members());
      const connect = (): readonly CorosyncEvent[] => [connected(ms, `boot/${life}`), ...callbacks()];
      let exporter = startExporter(ms);
      exporter.restore(undefined);
      exporter.apply(connect());
      ms = SAVE_INTERVAL_MS;

      for (const step of given) {
        // Polls continue until something happens.
        for (const endMs = ms + step.tookMs; ms <= endMs; ms += 1000) {
          exporter.apply([poll(ms, members())]);
        }
        const shown = shownCounters(exporter.state(), at(ms));
        const isSameLife = step.kind !== "corosync restarts";
        if (step.kind !== "nothing") {
          if (isSameLife && isQuorate && !step.isQuorate) losses += 1;
          isQuorate = step.isQuorate;
        }
        switch (step.kind) {
          case "nothing":
            break;
          case "new membership":
            exporter.apply(callbacks());
            break;
          case "corosync restarts":
            exporter.apply([disconnected(ms)]);
            life += 1;
            ms += step.tookMs;
            exporter.apply(connect());
            break;
          case "corosync freezes":
            ms += FRESH_MS + 100;
            exporter.apply([{ kind: "timeout", at: at(ms) }]);
            ms += step.tookMs;
            exporter.apply(callbacks());
            break;
          case "the exporter is killed":
          case "the exporter is killed, and reads its journal late": {
            const saved = exporter.saved();
            kills += 1;
            ms += step.tookMs;
            exporter = startExporter(ms);
            const isLate = step.kind !== "the exporter is killed";
            if (!isLate) exporter.restore(saved);
            exporter.apply(connect());
            if (isLate) exporter.restore(saved);
          }
        }
        assertNeverLess(shown, shownCounters(exporter.state(), at(ms)));
        const { counters } = exporter.state();
        assert.equal(counters.quorumLost, losses);
        // A kill can cost the time since the last save.
        assert.ok(counters.inquorateMs + counters.unobservedMs <= ms + kills * maxUnsavedMs(exporter.state()));
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});
