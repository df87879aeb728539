// A page needs no disk once its code is loaded, and a failed load does not end paging for good.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadOnce } from "../../src/config/files/load-once.ts";

test("a module is loaded once, also for callers that ask while it is loading", async (t) => {
  const importModule = t.mock.fn(() => Promise.resolve("module"));
  const load = loadOnce(importModule);
  assert.deepEqual(await Promise.all([load(), load()]), ["module", "module"]);
  assert.equal(await load(), "module");
  assert.equal(importModule.mock.callCount(), 1);
});

test("a failed load is tried again", async (t) => {
  const importModule = t.mock.fn(() => Promise.resolve("module"));
  importModule.mock.mockImplementationOnce(() => Promise.reject(new Error("EIO")));
  const load = loadOnce(importModule);
  await assert.rejects(load(), /EIO/);
  assert.equal(await load(), "module");
});
