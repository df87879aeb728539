// When retransmits count as a storm.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRetransmitStorm } from "../../../src/state/ring/degradation.ts";
import { at, healthy } from "../../helpers/events.ts";

test("one short burst of retransmits on an idle ring is no storm, although it is most of the traffic", () => {
  const isStorm = (retransmits: number) =>
    isRetransmitStorm({ ...healthy, traffic: [{ at: at(5_000), received: 10, retransmits }] }, at(5_000));
  assert.deepEqual([isStorm(20), isStorm(100)], [false, true]);
});
