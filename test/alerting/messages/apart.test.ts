// What a node remembers of the periods in which the cluster worked on it while other nodes were missing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { updatePeriodsApart } from "../../../src/alerting/messages/apart.ts";
import { emptyMessageLog } from "../../../src/alerting/messages/log.ts";
import { working } from "../delivery/views.ts";

test("only a ring with a higher sequence shows that the sides have met after a period apart", () => {
  const period = { members: [1], ringSequence: 8, fromMs: 0, untilMs: 60_000, followsFailure: true, isRestored: true };
  function nextRingAfter(sequence: number) {
    const view = { ...working, ring: { sequence, members: [1, 2] } };
    const { periods } = updatePeriodsApart({ periods: [period], isOngoing: false }, view, emptyMessageLog, 61_000);
    return (periods[0] ?? assert.fail()).nextRing?.sequence;
  }
  assert.deepEqual([4, 8, 12].map(nextRingAfter), [undefined, undefined, 12]);
});
