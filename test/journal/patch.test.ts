import assert from "node:assert/strict";
import { test } from "node:test";
import { createPatch } from "../../src/journal/patch.ts";

test("a patch can replace an object with any other kind of value", () => {
  for (const value of [null, 0, "text", [1]])
    assert.deepEqual(createPatch({ same: 1, part: { since: 1 } }, { same: 1, part: value }), { part: value });
});
