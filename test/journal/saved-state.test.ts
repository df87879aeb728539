import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSavedState, parseSavedParts } from "../../src/journal/saved-state.ts";
import { cmap, config, healthy, membership, run, saved } from "../helpers/events.ts";

test("everything that the exporter saves is read back", () => {
  const discoveredNodes = [{ nodeId: 2, addresses: ["10.0.0.2"] }];
  const read = { ...cmap(1_100), config: { ...config([]), discoveredNodes } };
  const entry = saved(run([read, ...membership(2_000, [1])], healthy).state);
  assert.deepEqual(parseSavedState(entry, { isStale: false }), entry);
});

test("an oversized part of the saved state is dropped, and the other is kept", () => {
  const { state, alert } = parseSavedParts({ state: 1, alert: "x".repeat(10_000_000) });
  assert.deepEqual([state, typeof alert], [1, "undefined"]);
});
