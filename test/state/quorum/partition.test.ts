// The period with which a node lets Prometheus find a split brain.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSamples } from "../../../lab/samples.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { cmap, disconnected, healthy, membership, nodelist, poll, run } from "../../helpers/events.ts";
import { metricsOf } from "../../helpers/metrics-of.ts";

const AGE = "votequorum_partition_age_seconds";

/** The age under the leaders 1 and 2, at the time of the last event. */
async function agesAfter(...events: readonly CorosyncEvent[]): Promise<readonly (number | undefined)[]> {
  const { state } = run([cmap(1000), ...events], healthy);
  const scrape = parseSamples(await metricsOf(() => state, events.at(-1)?.at.monotonicMs ?? 1000).render());
  return ["1", "2"].map((leader_id) => scrape.value(AGE, { leader_id }));
}

/** One poll in each second from `first` to `last`. */
function polls(first: number, last: number, members: readonly number[]): readonly CorosyncEvent[] {
  return Array.from({ length: last - first + 1 }, (_, index) => poll((first + index) * 1000, members));
}

const absent = [undefined, undefined];
/** node3 is away from second 2 to second 50. */
const apart = [...membership(2000, [1, 2]), ...polls(3, 50, [1, 2])];

test("the age of a partition counts from when a voter went missing, and is absent with all voters", async () => {
  assert.deepEqual(await agesAfter(...polls(2, 5, [1, 2, 3])), absent);
  assert.deepEqual(await agesAfter(...apart), [48, undefined]);
  assert.deepEqual(await agesAfter(...apart, ...membership(51_000, [1, 2, 3])), absent);
});

test("a partition whose quorum was forced has an age, although it has all expected votes", async () => {
  const forced = (ms: number) => poll(ms, [1, 2], { expectedVotes: 2 });
  const [sync = assert.fail(), quorate = assert.fail()] = membership(2000, [1, 2]);
  assert.deepEqual(await agesAfter(sync, quorate, forced(2000), forced(3000)), [1, undefined]);
});

test("another leader or a quorum loss starts the age again, and a dead corosync has none", async () => {
  const later = polls(53, 55, [1, 2]);
  assert.deepEqual(await agesAfter(...apart, ...membership(52_000, [2, 1]), ...later), [undefined, 3]);
  const lost = [...apart, ...membership(51_000, [1])];
  assert.deepEqual(await agesAfter(...lost), absent);
  assert.deepEqual(await agesAfter(...lost, ...membership(52_000, [1, 2]), ...later), [3, undefined]);
  assert.deepEqual(await agesAfter(...apart, disconnected(51_000)), absent);
});

test("the age goes on through a sync of 30 s, and ends with a longer one", async () => {
  const syncUntil = (second: number) => [...apart, nodelist(50_000, [1, 2]), ...polls(51, second, [1, 2])];
  assert.deepEqual(await agesAfter(...syncUntil(80)), [78, undefined]);
  assert.deepEqual(await agesAfter(...syncUntil(81)), absent);
});

test("a node that still waits in the sync after a cut, as for its quorum device, has no age", async () => {
  assert.deepEqual(await agesAfter(nodelist(2000, [1, 2]), ...polls(3, 9, [1, 2])), absent);
});
