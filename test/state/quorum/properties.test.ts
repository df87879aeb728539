// Properties for any sequence of events.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { parseEvent } from "../../../src/api/events.ts";
import { toJournalEvent } from "../../../src/state/quorum/recorded-event.ts";
import { applyCorosyncEvent } from "../../../src/state/quorum/apply.ts";
import { currentQuorumState, unobservedMs } from "../../../src/state/quorum/current.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import {
  assertNeverLess,
  at,
  cmap,
  connected,
  disconnected,
  FRESH_MS,
  kinds,
  nodelist,
  poll,
  quorum,
  shownCounters,
  started,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";

const members = fc.subarray([1, 2, 3]);
/** From the question of a poll to its answer. */
const waitedMs = fc.constantFrom(0, 0, 600, FRESH_MS + 1);

function eventAt(ms: number): fc.Arbitrary<CorosyncEvent> {
  const number = fc.nat(5);
  return fc.oneof(
    fc.constantFrom("boot/1", "boot/2").map((life) => connected(ms, life)),
    fc.boolean().map((quorate) => quorum(ms, quorate)),
    members.map((nodeIds) => nodelist(ms, nodeIds)),
    fc
      .record({ flags: fc.nat(2047), expectedVotes: number, totalVotes: number, quorum: number, qdeviceVotes: number })
      .chain((own) =>
        fc
          .tuple(members, waitedMs)
          .map(([nodeIds, waited]) => ({ ...poll(ms, nodeIds, own), askedAt: at(Math.max(0, ms - waited)) })),
      ),
    fc.constantFrom(
      disconnected(ms),
      { kind: "timeout", at: at(ms) } as const,
      { kind: "cmap-timeout", at: at(ms) } as const,
    ),
    fc
      .record({ connected: fc.boolean(), downCount: number, pings: fc.record({ sent: number, answered: number }) })
      .map((link) => cmap(ms, link)),
    fc
      .record({
        sample: fc.constantFrom(tokenArrived, tokenAway),
        awayMs: fc.nat(2000),
        counters: fc.record({ memberships: number, gathers: number, timeouts: number }),
      })
      .map(({ sample, awayMs, counters }) => sample(ms, ms - awayMs, counters)),
  );
}

/** Short and long gaps, and gaps around `freshForMs`. */
const events = fc
  .array(fc.oneof(fc.nat(1000), fc.constantFrom(0, FRESH_MS, FRESH_MS + 1, 60_000)), { maxLength: 30, size: "max" })
  .chain((gaps) => {
    let ms = 0;
    return fc.tuple(...gaps.map((gap) => eventAt((ms += gap))));
  });

test("any event is valid in any state, and counters never decrease", () => {
  fc.assert(
    fc.property(events, (given) => {
      let state = started(0);
      let shown = shownCounters(state, at(0));
      const reported: string[] = [];
      given.forEach((event, index) => {
        const applied = applyCorosyncEvent(state, event);
        state = applied.state;
        for (const change of applied.changes) assert.ok(parseEvent(toJournalEvent(change, 1)).isValid, change.kind);
        reported.push(...kinds(applied.changes));
        const nextMs = given[index + 1]?.at.monotonicMs ?? Infinity;
        for (const laterMs of [0, 1, FRESH_MS, FRESH_MS + 1, 30_000]) {
          const now = at(event.at.monotonicMs + laterMs);
          if (now.monotonicMs > nextMs) continue;
          const next = shownCounters(state, now);
          assertNeverLess(shown, next);
          shown = next;
          const { inquorateMs } = state.counters;
          const unobserved = unobservedMs(state, now);
          assert.ok(inquorateMs + unobserved <= now.monotonicMs);
        }
      });
      const count = (kind: string) => reported.filter((it) => it === kind).length;
      const { counters } = state;
      assert.equal(counters.quorumLost, count("quorum-lost"));
      assert.equal(counters.quorumGained, count("quorum-gained"));
      const outages = reported.filter((kind) => /^corosync-(lost|back)$/.test(kind));
      assert.equal(outages.at(-1) === "corosync-lost", state.isLost);
      assert.doesNotMatch(outages.join(), /(^|back,)corosync-back/);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test("there is no current state if the last answer can be older than poll interval plus timeout", () => {
  fc.assert(
    fc.property(events, fc.nat(10_000), (given, laterMs) => {
      let state = started(0);
      for (const event of given) state = applyCorosyncEvent(state, event).state;
      const now = at((given.at(-1)?.at.monotonicMs ?? 0) + laterMs);
      const polls = given.filter((event) => event.kind === "poll");
      const askedMs = polls.at(-1)?.askedAt.monotonicMs ?? -Infinity;
      if (now.monotonicMs - askedMs > FRESH_MS) {
        assert.equal(currentQuorumState(state, now), undefined);
      }
    }),
    { seed: 1 },
  );
});
