// The first rounds of `npm run soak`.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { soak } from "../../robustness/soak/soak.ts";

test("under random faults, scrapes and counters show exactly what corosync declares", async () => {
  let losses = 0;
  for await (const round of soak({ seed: 1, maxRounds: 4 })) {
    assert.deepEqual(round.wrong, [], round.faults.join(", "));
    assert.ok(round.scrapes > 0);
    losses += round.losses;
  }
  assert.ok(losses > 0);
});
