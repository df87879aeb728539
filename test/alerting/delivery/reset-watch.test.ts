// Node 1 was reset, corosync has not been started there, and it asks nodes 2 and 3.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createResetWatch } from "../../../src/alerting/delivery/reset-watch.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import { resumeFromSavedState } from "../../../src/state/quorum/state.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";
import { findingOf } from "../../helpers/views.ts";
import { cmap, disconnected, healthy, run, saved, started } from "../../helpers/events.ts";

const booted = resumeFromSavedState(started(0, "next boot"), saved(run([cmap(1_100)], healthy).state)).state;
const installation = { hasProgram: true, isContainer: false, conf: "present" } as const;
const leftDown = run([{ ...disconnected(0), hasPidFile: false, installation }], booted).state;

/** @param answer that of node 2. Node 3 gives none. */
async function watchFor(seconds: number, answer?: StatusDocument) {
  const askedSeconds: number[] = [];
  let second = 0;
  const watch = createResetWatch({
    askStatus(nodeId) {
      if (nodeId === 2) askedSeconds.push(second);
      return nodeId === 2 && answer ? Promise.resolve(answer) : Promise.reject(new Error("no answer"));
    },
    nowMs: () => second * 1_000,
    onError: assert.ifError,
  });
  for (; second < seconds; second += 1) {
    watch.update(leftDown);
    await nextTurn();
  }
  return { askedSeconds, ...watch.current() };
}

test("a peer that does not answer is reported as such, and one that is quorate but blocked does not work", async () => {
  const working = await watchFor(1, statusOf(2));
  assert.deepEqual([working.hasWorkingPeer, working.unansweredIds], [true, [3]]);
  const stuck = await watchFor(1, { ...statusOf(2), findings: [findingOf("membership-stuck", "critical")] });
  assert.equal(stuck.hasWorkingPeer, false);
});

test("a node that stays down asks often only until its page has come due", async () => {
  const { askedSeconds } = await watchFor(600);
  const gaps = askedSeconds.slice(1).map((second, index) => second - (askedSeconds[index] ?? 0));
  assert.deepEqual([gaps[0], gaps.at(-1)], [3, 15]);
});
