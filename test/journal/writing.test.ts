// What reaches the file and the subscribers, on a clock that the test sets.
import assert from "node:assert/strict";
import {
  fstatSync,
  lstatSync,
  mkdirSync,
  promises as fs,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { dirname } from "node:path";
import { test, type TestContext } from "node:test";
import { markJournalStale, replaceJournal } from "../../src/journal/file.ts";
import { openJournal } from "../../src/journal/journal.ts";
import { MAX_GROWTH_BYTES, MAX_JOURNAL_EVENTS } from "../../src/journal/size.ts";
import { folderOf } from "../helpers/folder.ts";
import { at } from "../helpers/events.ts";

const lost = { kind: "quorum-lost", at: at(0) } as const;
const ignore = () => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** The path of an empty file, as `touch` leaves it. */
function emptyFile(t: TestContext): string {
  const folder = folderOf(t, { journal: "" });
  return `${folder}/journal`;
}

async function opened(t: TestContext, path: string, nowMs = () => 0) {
  const journal = openJournal({ path }, { log, now: () => at(nowMs()), lock: () => true });
  t.after(journal.close);
  await journal.flushed();
  return journal;
}

test("an empty file becomes a journal, and is not taken for a damaged one", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  assert.deepEqual([journal.wasStale(), journal.isUnreadable()], [false, false]);
  assert.deepEqual(readdirSync(dirname(path)), ["journal"]);
});

test("an event is written even if the state is unchanged and a refresh follows at once", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  const { ino } = statSync(path);
  for (const second of [1, 1, 2]) {
    journal.write([lost], { second: 1 });
    journal.refresh({ second });
    await journal.flushed();
    assert.equal(statSync(path).ino, ino, "the file is only appended to");
  }
  assert.equal((await opened(t, path)).events().length, 3);
});

test("a refresh is written even if it is the first write to a journal whose state is stale", async (t) => {
  const path = emptyFile(t);
  const file = await replaceJournal(path, { events: [], saved: { second: 1 } }, () => true);
  await markJournalStale(file);
  await file.close();
  const journal = await opened(t, path);
  assert.equal(journal.wasStale(), true);
  journal.refresh({ second: 2 });
  await journal.flushed();
  assert.deepEqual(await (await opened(t, path)).restored, { second: 2 });
});

test("IDs of events rise even if the clock is set back or the journal is lost", async (t) => {
  let nowMs = 5_000;
  const journal = await opened(t, emptyFile(t), () => nowMs);
  for (nowMs of [5_000, 5_000, 1_000, 0]) journal.write([lost], 1);
  const next = await opened(t, emptyFile(t), () => 6_000);
  next.write([lost], 1);
  await Promise.all([journal.flushed(), next.flushed()]);
  const ids = [...journal.events(), ...next.events()].map(({ id }) => id);
  assert.deepEqual(
    ids,
    [...new Set(ids)].sort((a, b) => a - b),
  );
});

test("a subscriber gets each new event until it unsubscribes, and is not called for a write without events", async (t) => {
  const journal = await opened(t, emptyFile(t));
  const counts: number[] = [];
  const unsubscribe = journal.subscribe(({ length }) => counts.push(length));
  journal.write([lost, lost], 1);
  journal.write([], 2);
  unsubscribe();
  journal.write([lost], 3);
  await journal.flushed();
  assert.deepEqual(counts, [2]);
});

test("a write that is not synced after 5 s is reported, until the disk answers", async (t) => {
  let nowMs = 0;
  const journal = await opened(t, emptyFile(t), () => nowMs);
  for (nowMs of [10_000, 14_000]) journal.write([lost], 1);
  assert.equal(journal.problems().length, 0);
  nowMs = 16_000;
  journal.write([lost], 1);
  assert.match(journal.problems().join(), /the disk does not answer/);
  await journal.flushed();
  assert.deepEqual(journal.problems(), []);
});

test("after a failed sync, the next start knows that the saved state is stale", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  const handle = await open(path);
  await handle.close();
  t.mock.method(Object.getPrototypeOf(handle) as FileHandle, "datasync", () => Promise.reject(new Error("I/O error")));
  journal.write([lost], 1);
  await journal.flushed();
  assert.match(journal.problems().join(), /I\/O error/);
  assert.ok((await opened(t, path)).wasStale());
});

test("a journal that is deleted while the exporter runs is written anew, with all events", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  rmSync(path);
  for (const state of [1, 2]) {
    journal.write([lost], state);
    await journal.flushed();
  }
  assert.equal((await opened(t, path)).events().length, 2);
});

test("a large journal is appended to after its compaction, and not rewritten again and again", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  async function inodeAfterWriting(count: number): Promise<number> {
    journal.write(
      Array.from({ length: count }, () => lost),
      1,
    );
    await journal.flushed();
    return statSync(path).ino;
  }
  const grown = await inodeAfterWriting(MAX_JOURNAL_EVENTS);
  const compacted = await inodeAfterWriting(1);
  assert.notEqual(compacted, grown);
  assert.ok(statSync(path).size > MAX_GROWTH_BYTES);
  assert.deepEqual([await inodeAfterWriting(1), await inodeAfterWriting(1)], [compacted, compacted]);
});

test("rewriting the journal changes neither the temporary file of another exporter nor the target of a link", async (t) => {
  const folder = folderOf(t, { "locked.tmp": "of another exporter", other: "of another program" });
  symlinkSync(`${folder}/other`, `${folder}/linked.tmp`);
  const entry = { events: [], saved: 1 };
  await assert.rejects(
    replaceJournal(`${folder}/locked`, entry, () => false),
    /another exporter/,
  );
  await assert.rejects(
    replaceJournal(`${folder}/linked`, entry, () => true),
    /ELOOP/,
  );
  assert.equal(readFileSync(`${folder}/locked.tmp`, "utf8"), "of another exporter");
  assert.equal(readFileSync(`${folder}/other`, "utf8"), "of another program");
});

test("a refresh adds nothing to a new file that already has that state", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  journal.write([lost], { second: 1 });
  await journal.flushed();
  // The first write notices that the file is gone, and the second one makes a new file.
  rmSync(path);
  for (const second of [2, 3]) {
    journal.write([], { second });
    await journal.flushed();
  }
  const { size } = statSync(path);
  journal.refresh({ second: 3 });
  await journal.flushed();
  assert.equal(statSync(path).size, size);
});

test("a journal that is emptied under a running exporter is whole again after the next write", async (t) => {
  for (const rest of ["", "\n"]) {
    const path = emptyFile(t);
    const journal = await opened(t, path);
    journal.write([lost], { second: 1 });
    await journal.flushed();
    writeFileSync(path, rest);
    journal.refresh({ second: 2 });
    await journal.flushed();
    const next = await opened(t, path);
    await next.ready;
    assert.deepEqual([await next.restored, next.events().length], [{ second: 2 }, 1]);
  }
});

test("a journal that was emptied and then appended to is opened, and similar files of other programs are left alone", async (t) => {
  for (const start of ["", "\n", '\n{"patch":{"second":1}}', `\n${"\0".repeat(99)}`]) {
    const folder = folderOf(t, { journal: `${start}\n{"events":[],"saved":{"second":2}}` });
    const journal = await opened(t, `${folder}/journal`);
    await journal.ready;
    assert.deepEqual(await journal.restored, { second: 2 });
  }
  for (const text of ['\n{"events":[1]}', '{"events":[],"saved":1}', '\n{"patch":3}', "\nnotes"]) {
    const folder = folderOf(t, { other: text });
    const journal = openJournal({ path: `${folder}/other` }, { log, now: () => at(0), lock: () => true });
    await assert.rejects(journal.ready, /is not a journal/);
    journal.write([lost], {});
    await journal.close();
    assert.deepEqual([readdirSync(folder), readFileSync(`${folder}/other`, "utf8")], [["other"], text]);
  }
});

test("a symbolic link to the journal stays, whether its target is missing, empty or damaged", async (t) => {
  for (const files of [{}, { target: "" }, { target: "\0".repeat(99) }]) {
    const folder = folderOf(t, files);
    symlinkSync("target", `${folder}/link`);
    const journal = await opened(t, `${folder}/link`);
    journal.write([lost], {});
    await journal.flushed();
    assert.equal(readlinkSync(`${folder}/link`), "target");
    assert.equal((await opened(t, `${folder}/target`)).events().length, 1);
  }
});

/** Lets the creation of files beside `target` fail. The mode of the folder would not keep root from it. */
function failBeside(t: TestContext, target: string, code: string, suffix = "."): void {
  failToOpen(t, (path) => path.startsWith(`${target}${suffix}`), code);
}

function failToOpen(t: TestContext, isRefused: (path: string) => boolean, code: string): void {
  const { link, open: openFile } = fs;
  const fail = () => Promise.reject(Object.assign(new Error(code), { code }));
  const mocks = [
    t.mock.method(fs, "open", (path: string, flags: string | number, mode?: number) =>
      isRefused(path) ? fail() : openFile(path, flags, mode),
    ),
    t.mock.method(fs, "link", (from: string, to: string) => (isRefused(to) ? fail() : link(from, to))),
  ];
  syncBuiltinESMExports();
  t.after(() => {
    for (const { mock } of mocks) mock.restore();
    syncBuiltinESMExports();
  });
}

function linkTo(t: TestContext, target: string): string {
  const link = `${folderOf(t)}/link`;
  symlinkSync(target, link);
  return link;
}

test("the journal replaces its symbolic link, with a warning and all events, once the target's folder refuses it", async (t) => {
  const target = emptyFile(t);
  const link = linkTo(t, target);
  const journal = await opened(t, link);
  journal.write([lost], {});
  await journal.flushed();
  failBeside(t, target, "EACCES");
  const warn = t.mock.method(log, "warn");
  // An emptied journal is written anew, as one that has grown is.
  writeFileSync(target, "");
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([lstatSync(link).isFile(), journal.problems()], [true, []]);
  assert.equal((await opened(t, link)).events().length, 2);
  assert.match(JSON.stringify(warn.mock.calls.map((call) => call.arguments)), /Replaced the journal's link/);
});

test("a journal that has replaced its symbolic link does not follow a link that somebody puts there later", async (t) => {
  const target = emptyFile(t);
  const link = linkTo(t, target);
  const journal = await opened(t, link);
  rmSync(target);
  journal.write([lost], {});
  await journal.flushed();
  const moved = `${folderOf(t)}/moved`;
  renameSync(link, moved);
  symlinkSync(moved, link);
  // An emptied journal is written anew, as one that has grown is.
  writeFileSync(moved, "");
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([lstatSync(link).isFile(), readFileSync(moved, "utf8")], [true, ""]);
  assert.equal((await opened(t, link)).events().length, 2);
});

test("a damaged journal behind a symbolic link into a read-only folder is read and kept", async (t) => {
  const damaged = `${"\0".repeat(99)}\n{"events":[],"saved":{"second":1}}`;
  const target = `${folderOf(t, { journal: damaged })}/journal`;
  const link = linkTo(t, target);
  failBeside(t, target, "EROFS");
  const journal = await opened(t, link);
  assert.deepEqual(journal.problems(), []);
  assert.deepEqual([await journal.restored, readFileSync(`${link}.damaged`, "utf8")], [{ second: 1 }, damaged]);
});

test("the journal is saved in place of its symbolic link if the disk of the target is full", async (t) => {
  const target = emptyFile(t);
  const link = linkTo(t, target);
  failBeside(t, target, "ENOSPC");
  const journal = await opened(t, link);
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([journal.problems(), (await opened(t, link)).events().length], [[], 1]);
});

test("a symbolic link through a missing folder is replaced with a warning, and nothing at its target changes", async (t) => {
  const warn = t.mock.method(log, "warn");
  for (const text of ["missing/journal", "missing/../journal"]) {
    const folder = folderOf(t, { journal: "of another program" });
    const link = linkTo(t, `${folder}/${text}`);
    const journal = await opened(t, link);
    assert.deepEqual([lstatSync(link).isFile(), journal.problems()], [true, []]);
    assert.deepEqual(
      [readdirSync(folder), readFileSync(`${folder}/journal`, "utf8")],
      [["journal"], "of another program"],
    );
  }
  assert.equal(warn.mock.callCount(), 2);
});

test("the next start finds all events after another folder has taken the place of that of the link's target", async (t) => {
  for (const files of [{}, { journal: "not read" }]) {
    const disk = `${folderOf(t)}/disk`;
    mkdirSync(disk);
    const link = linkTo(t, `${disk}/journal`);
    const journal = await opened(t, link);
    journal.write([lost], {});
    await journal.flushed();
    // To the journal, this looks like a disk that is mounted late.
    renameSync(disk, `${disk}.hidden`);
    renameSync(folderOf(t, files), disk);
    journal.write([lost], {});
    await journal.flushed();
    assert.equal((await opened(t, link)).events().length, 2);
    assert.deepEqual(
      readdirSync(disk).map((name) => readFileSync(`${disk}/${name}`, "utf8")),
      Object.values(files),
    );
  }
});

test("the next start finds all events after somebody has deleted the link or its target, or linked a copy", async (t) => {
  const changes: readonly ((link: string, target: string) => void)[] = [
    (link) => rmSync(link),
    (_, target) => rmSync(target),
    (link, target) => renameSync(linkTo(t, `${folderOf(t, { copy: readFileSync(target, "utf8") })}/copy`), link),
  ];
  for (const change of changes) {
    const target = emptyFile(t);
    const link = linkTo(t, target);
    const journal = await opened(t, link);
    journal.write([lost], {});
    await journal.flushed();
    change(link, target);
    journal.write([lost], {});
    await journal.flushed();
    assert.equal((await opened(t, link)).events().length, 2);
  }
});

test("the next start finds all events after somebody has moved the journal or its folder, or rotated it", async (t) => {
  const changes: readonly ((path: string) => void)[] = [
    (path) => renameSync(path, `${path}.old`),
    (path) => renameSync(dirname(path), `${folderOf(t)}/old`),
    (path) => {
      renameSync(path, `${path}.1`);
      writeFileSync(path, "");
    },
  ];
  for (const change of changes) {
    const path = emptyFile(t);
    const journal = await opened(t, path);
    journal.write([lost], { losses: 1 });
    await journal.flushed();
    change(path);
    journal.refresh({ losses: 1 });
    await journal.flushed();
    const next = await opened(t, path);
    assert.deepEqual([next.events().length, await next.restored], [1, { losses: 1 }]);
  }
});

/** Puts a new file at the path, as `mv` does. */
function moveInto(path: string, text: string): void {
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

test("whatever takes the place of the journal is kept under another name, and the next start finds all events", async (t) => {
  const backup = `{"journal":"votequorum-exporter"}${'\n{"events":[],"saved":{"losses":7}}'.repeat(20)}`;
  const withoutHeader = '{"patch":{"second":1}}';
  for (const replace of [moveInto, writeFileSync]) {
    for (const text of [backup, withoutHeader, "of another program"]) {
      const warn = t.mock.method(log, "warn");
      const path = emptyFile(t);
      const journal = await opened(t, path);
      journal.write([lost], { losses: 1 });
      await journal.flushed();
      replace(path, text);
      journal.refresh({ losses: 1 });
      await journal.flushed();
      assert.deepEqual([journal.problems(), readFileSync(`${path}.replaced-1`, "utf8")], [[], text]);
      assert.match(JSON.stringify(warn.mock.calls.map((call) => call.arguments)), /journal\.replaced-1/);
      const next = await opened(t, path);
      assert.deepEqual([next.events().length, await next.restored], [1, { losses: 1 }]);
      warn.mock.restore();
    }
  }
});

test("a file that the service may not read takes the place of the journal without stopping its writes", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  moveInto(path, "of root");
  failToOpen(t, (name) => name === path, "EACCES");
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([journal.problems(), readFileSync(`${path}.replaced-1`, "utf8")], [[], "of root"]);
  assert.match(readFileSync(path, "utf8"), /quorum-lost/);
});

test("a journal on a disk that is mounted late is kept, also if the service could not write until then", async (t) => {
  const path = `${folderOf(t)}/journal`;
  let isMounted = false;
  failToOpen(t, () => !isMounted, "EROFS");
  const journal = await opened(t, path);
  assert.match(journal.problems().join(), /EROFS/);
  isMounted = true;
  writeFileSync(path, "the history");
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([journal.problems(), readFileSync(`${path}.replaced-1`, "utf8")], [[], "the history"]);
});

test("of the files that take the journal's place, the first two and the last are kept, and no empty one", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  for (const text of ["", "a", "b", "c", "d", ""]) {
    moveInto(path, text);
    journal.write([lost], {});
    await journal.flushed();
  }
  const kept = readdirSync(dirname(path)).filter((name) => name !== "journal");
  assert.deepEqual(
    kept.map((name) => readFileSync(`${dirname(path)}/${name}`, "utf8")),
    ["a", "b", "d"],
  );
});

test("a line that a full disk has cut short does not make the journal look like another file", async (t) => {
  const path = emptyFile(t);
  const journal = await opened(t, path);
  const handle = await open(path);
  await handle.close();
  async function appendPart(this: FileHandle, text: string): Promise<never> {
    await this.write(text.slice(0, 5));
    throw new Error("ENOSPC");
  }
  t.mock.method(Object.getPrototypeOf(handle) as FileHandle, "appendFile", appendPart, { times: 1 });
  for (const state of [1, 2]) {
    journal.write([lost], state);
    await journal.flushed();
  }
  assert.deepEqual([journal.errors(), readdirSync(dirname(path))], [1, ["journal"]]);
});

test("the journal of another exporter that has started at the path of a moved one stays", async (t) => {
  const path = emptyFile(t);
  let lockedInode: number | undefined = undefined;
  const journal = openJournal({ path }, { log, now: () => at(0), lock: (fd) => fstatSync(fd).ino !== lockedInode });
  t.after(journal.close);
  await journal.flushed();
  renameSync(path, `${path}.old`);
  await opened(t, path);
  lockedInode = statSync(path).ino;
  journal.write([lost], {});
  await journal.flushed();
  assert.equal(statSync(path).ino, lockedInode);
  assert.match(journal.problems().join(), /another exporter uses it/);
});

test("a symbolic link that cannot be replaced is used again, without a warning, when its target is back", async (t) => {
  const warn = t.mock.method(log, "warn");
  const target = emptyFile(t);
  const link = linkTo(t, target);
  failBeside(t, link, "EACCES");
  const journal = await opened(t, link);
  renameSync(target, `${target}.away`);
  journal.write([lost], {});
  await journal.flushed();
  renameSync(`${target}.away`, target);
  journal.write([lost], {});
  await journal.flushed();
  assert.deepEqual([readlinkSync(link), journal.problems(), warn.mock.callCount()], [target, [], 0]);
  assert.equal((await opened(t, link)).events().length, 2);
});

test("a damaged journal of another user, to which no hard link can be made, is not overwritten", async (t) => {
  const damaged = "\0".repeat(99);
  const target = `${folderOf(t, { journal: damaged })}/journal`;
  const link = linkTo(t, target);
  failBeside(t, target, "EPERM", ".damaged");
  const journal = await opened(t, link);
  assert.deepEqual([journal.problems(), readFileSync(`${link}.damaged`, "utf8")], [[], damaged]);
});

test("a symbolic link whose text has .. after a linked folder leads where the kernel takes it", async (t) => {
  const [here, there] = [folderOf(t), folderOf(t)];
  mkdirSync(`${there}/sub`);
  symlinkSync(`${there}/sub`, `${here}/folder`);
  symlinkSync("folder/../journal", `${here}/link`);
  const journal = await opened(t, `${here}/link`);
  journal.write([lost], {});
  await journal.flushed();
  assert.equal((await opened(t, `${there}/journal`)).events().length, 1);
});

test("another program's file stays if a linked folder on the way to the journal later leads to it", async (t) => {
  const [here, first, second] = [folderOf(t), folderOf(t), folderOf(t, { journal: "of another program" })];
  symlinkSync("journal", `${first}/link`);
  symlinkSync(first, `${here}/folder`);
  const journal = await opened(t, `${here}/folder/link`);
  journal.write([lost], {});
  await journal.flushed();
  await fs.unlink(`${here}/folder`);
  symlinkSync(second, `${here}/folder`);
  writeFileSync(`${first}/journal`, "");
  journal.write([lost], {});
  await journal.flushed();
  assert.equal(readFileSync(`${second}/journal`, "utf8"), "of another program");
});
