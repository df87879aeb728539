// Opening a journal that an earlier process has left.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { fstatSync, promises as fs, realpathSync, truncateSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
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

test("a file that starts with zeroes is a damaged journal up to 32 MiB, and beyond that is refused as something else", async (t) => {
  async function keptAs(bytes: number): Promise<string | undefined> {
    const path = `${folderOf(t, { journal: "" })}/journal`;
    truncateSync(path, bytes);
    const journal = await readJournalFile(path, () => true);
    await journal.file?.close();
    return journal.keptAs;
  }
  assert.match((await keptAs(32 * 2 ** 20)) ?? "", /journal\.damaged$/);
  await assert.rejects(keptAs(32 * 2 ** 20 + 1), /is not a journal of this exporter/);
});

test("a journal on a read-only file system counts as stale, because its last exporter could not write either", async (t) => {
  const path = `${folderOf(t, { journal: `${HEADER}\n{"saved":{}}` })}/journal`;
  async function opened(): Promise<object> {
    const { file, isStale, canAppend } = await readJournalFile(path, () => true);
    await file?.close();
    return { isStale, canAppend };
  }
  assert.deepEqual(await opened(), { isStale: false, canAppend: true });
  // The mode of the file would not keep root from writing.
  const { open } = fs;
  const readOnly = t.mock.method(fs, "open", (file: string, flags: string | number) =>
    flags === "r" ? open(file, flags) : Promise.reject(new Error("EROFS")),
  );
  syncBuiltinESMExports();
  t.after(() => {
    readOnly.mock.restore();
    syncBuiltinESMExports();
  });
  assert.deepEqual(await opened(), { isStale: true, canAppend: false });
});

test("a directory or a device in place of the journal is refused as what it is", async (t) => {
  const read = (path: string) => readJournalFile(path, () => true);
  await assert.rejects(read(folderOf(t, {})), /is a directory; name a file$/);
  await assert.rejects(read("/dev/null"), /is not a regular file; name a file$/);
});

test("a damaged journal in a linked folder is reported under the path that was given", async (t) => {
  const linked = `${folderOf(t)}/linked`;
  await fs.symlink(folderOf(t, { journal: "\0".repeat(99) }), linked);
  const { file, keptAs } = await readJournalFile(`${linked}/journal`, () => true);
  await file?.close();
  assert.equal(keptAs, `${linked}/journal.damaged`);
});

test("writing a journal anew keeps nothing of a longer temporary file that a crash has left", async (t) => {
  const folder = folderOf(t, { "journal.tmp": `${HEADER}${'\n{"saved":{"life":"stale"}}'.repeat(10)}` });
  const file = await replaceJournal(`${folder}/journal`, { events: [], saved: {} }, () => true);
  await file.close();
  assert.doesNotMatch(await fs.readFile(`${folder}/journal`, "utf8"), /stale/);
});
