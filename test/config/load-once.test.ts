// A library is imported once, so that a page needs no disk, and a failed import says what to do.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { loadOnce } from "../../src/config/files/load-once.ts";
import { folderOf } from "../helpers/folder.ts";

test("a library is imported once, also for callers that ask while it is loading", async (t) => {
  const path = join(folderOf(t, { "library.mjs": "export const name = 'library';" }), "library.mjs");
  const importLibrary = t.mock.fn(() => import(path) as Promise<{ readonly name: string }>);
  const load = loadOnce("library", importLibrary);
  const loaded = [...(await Promise.all([load(), load()])), await load()];
  assert.deepEqual(
    loaded.map(({ name }) => name),
    ["library", "library", "library"],
  );
  assert.equal(importLibrary.mock.callCount(), 1);
});

test("a library that has failed to load asks for a restart, even after its file has been repaired", async (t) => {
  const path = join(folderOf(t, { "library.mjs": "export const name = 'half of a fi" }), "library.mjs");
  const load = loadOnce("broken", () => import(path));
  await assert.rejects(load(), /Cannot load the library broken \(.+\): restart votequorum-exporter/s);

  writeFileSync(path, "export const name = 'library';");
  await assert.rejects(load(), /restart votequorum-exporter/);
});
