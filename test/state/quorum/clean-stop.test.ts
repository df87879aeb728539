// A clean stop is claimed only on evidence.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { at, cmap, disconnected, healthy, membership, run, tokenArrived } from "../../helpers/events.ts";

test("corosync counts as stopped only if its PID file was looked for and is gone", () => {
  const shouldRunAfter = (event: CorosyncEvent) => run([event], healthy).state.shouldCorosyncRun;
  assert.equal(shouldRunAfter({ ...disconnected(2_000), hasPidFile: false }), false);
  assert.equal(shouldRunAfter({ ...disconnected(2_000), hasPidFile: true }), true);
  assert.equal(shouldRunAfter({ ...disconnected(2_000), code: "CS_ERR_ACCESS" }), true);
});

test("how a node left is unknown if the token was not sampled meanwhile", () => {
  function isTokenLostAfter(...events: readonly CorosyncEvent[]): boolean | undefined {
    const { changes } = run(
      [cmap(1_100), tokenArrived(1_200, 1_100), ...events, ...membership(1_400, [1, 2])],
      healthy,
    );
    return (changes.find((change) => change.kind === "node-left") ?? assert.fail()).isTokenLost;
  }
  assert.equal(isTokenLostAfter(), false);
  assert.equal(isTokenLostAfter({ kind: "cmap-timeout", at: at(1_300) }), undefined);
});
