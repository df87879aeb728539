// A node has vanished only if the token was lost before it left.
import assert from "node:assert/strict";
import { test } from "node:test";
import { updateDepartures, noDepartures } from "../../../src/alerting/rules/departures.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { cmap, healthy, membership, poll, run, tokenArrived, tokenAway } from "../../helpers/events.ts";

const loss = [cmap(1_000), tokenAway(2_100, 1_000), tokenArrived(2_200, 1_000)];

/** @param events what happens before node 3 leaves */
function vanishedAfter(events: readonly CorosyncEvent[]): readonly number[] {
  const { changes, state } = run([...events, ...membership(2_400, [1, 2])], healthy);
  return updateDepartures(noDepartures, changes, state).vanished.map(({ nodeId }) => nodeId);
}

test("a failed node is reported as vanished even if the token's return is reported before the new members", () => {
  assert.deepEqual(vanishedAfter(loss), [3]);
});

test("a node that stops cleanly after an earlier, harmless token loss is not reported as vanished", () => {
  assert.deepEqual(vanishedAfter([...loss, poll(2_300, [1, 2, 3])]), []);
});

test("nodes that a poll shows as gone are reported only when corosync has declared the new quorum", () => {
  const polled = run([poll(1_500, [1, 2, 3]), poll(1_600, [1, 2, 3]), ...loss, poll(2_300, [1])], healthy);
  const early = updateDepartures(noDepartures, polled.changes, polled.state);
  assert.deepEqual(early.vanished, []);
  const { changes, state } = run(membership(2_400, [1]), polled.state);
  const { vanished } = updateDepartures(early.departures, changes, state);
  assert.deepEqual([vanished.length, state.known.quorate], [2, false]);
});
