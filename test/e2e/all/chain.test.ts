// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { compileClock } from "../../../lab/clock.ts";
import { THREE_NODES } from "../../robustness/chains/chain.ts";
import { judge } from "../../robustness/chains/judge.ts";
import { play } from "../../robustness/chains/play.ts";
import { replayIncidents } from "../../robustness/chains/replay.ts";
import { compileListener } from "../../robustness/soak/witness.ts";

test("a power failure is reported as one reset, although the node boots with its clock 5 hours behind", async () => {
  compileListener();
  await compileClock();
  const recording = await play({
    profile: THREE_NODES,
    steps: [
      { kind: "power off", nodeId: 3, delayMs: 0, durationMs: 15_000, aheadMs: -5 * 3_600_000, correctionMs: 5000 },
    ],
  });
  assert.deepEqual(judge(recording.truth, await replayIncidents(recording)), { verdict: "right", wrong: [], open: [] });
});
