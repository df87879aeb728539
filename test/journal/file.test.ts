// Opening a journal that an earlier process has left.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { fstatSync, realpathSync } from "node:fs";
import { test } from "node:test";
import { readJournalFile, replaceJournal } from "../../src/journal/file.ts";
import { MAX_GROWTH_BYTES } from "../../src/journal/size.ts";
import { folderOf } from "../helpers/folder.ts";

const HEADER = '{"journal":"votequorum-exporter"}';

test("a journal is appended to until it has grown by more than the limit, and is then written anew", async (t) => {
  async function canAppendAt(bytes: number): Promise<boolean> {
    const folder = folderOf(t, { journal: `${HEADER}\n`.padEnd(bytes) });
    const { file, canAppend } = await readJournalFile(`${folder}/journal`, () => true);
    await file?.close();
    return canAppend;
  }
  assert.equal(await canAppendAt(MAX_GROWTH_BYTES), true);
  assert.equal(await canAppendAt(MAX_GROWTH_BYTES + 1), false);
});

test("a journal that another exporter uses is closed again, so that the retries leak no descriptors", async (t) => {
  const folder = folderOf(t, { journal: HEADER });
  let descriptor = -1;
  function refuseLock(fd: number): boolean {
    descriptor = fd;
    return false;
  }
  await assert.rejects(readJournalFile(`${folder}/journal`, refuseLock), /another exporter uses it/);
  assert.throws(() => fstatSync(descriptor), { code: "EBADF" });
});

test("writing a journal anew leaves no descriptor open but that of the new file", async (t) => {
  const folder = realpathSync(folderOf(t));
  const file = await replaceJournal(`${folder}/journal`, { events: [], saved: {} }, () => true);
  t.after(() => file.close());
  const search = [`/proc/${process.pid}/fd`, "-ignore_readdir_race", "-lname", `${folder}*`, "-printf", "%l\n"];
  assert.equal(spawnSync("find", search, { encoding: "utf8" }).stdout, `${folder}/journal\n`);
});
