// A node has vanished only if the token was lost before it left.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  followDepartures,
  noDepartures,
} from "../../src/alerting/departures.ts";
import type { Change } from "../../src/quorum/change.ts";
import type { State } from "../../src/quorum/state.ts";
import { at, healthy, membership, poll, run } from "../quorum/events.ts";

const loss: readonly Change[] = [
  { kind: "token-lost", at: at(1_100) },
  { kind: "token-back", at: at(1_200), gapSeconds: 4 },
];

/** @param before the state between the return of the token and the departure of node 3 */
function vanishedAfter(before: State): readonly number[] {
  const { departures } = followDepartures(noDepartures, loss, before);
  const { changes, state } = run(membership(1_400, [1, 2]), before);
  return followDepartures(departures, changes, state).vanished.map(
    ({ nodeId }) => nodeId,
  );
}

test("a node has vanished even if the token's return is reported before the new members", () => {
  assert.deepEqual(vanishedAfter(healthy), [3]);
});

test("a token loss that all members survived does not turn the next clean stop into a failure", () => {
  const { state } = run([poll(1_300, [1, 2, 3])], healthy);
  assert.deepEqual(vanishedAfter(state), []);
});
