import assert from "node:assert/strict";
import { test } from "node:test";
import { wereOldestEventsEvicted } from "../../../src/state/history/eviction.ts";
import { recorded } from "../../helpers/journals.ts";

test("after an eviction, a journal that begins with a restart has lost its oldest events, unlike one with the first start", () => {
  const marker = [20, "events-evicted", { scope: "links" }] as const;
  assert.equal(wereOldestEventsEvicted(recorded([[10, "exporter-started", { since: 5 }], marker])), true);
  assert.equal(wereOldestEventsEvicted(recorded([[10, "exporter-started"], marker])), false);
});
