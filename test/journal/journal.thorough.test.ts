// Counters survive crashes and disk failures, and the disk never blocks the exporter.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  closeSync,
  createReadStream,
  existsSync,
  fstatSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { now } from "../../src/runtime/clock.ts";
import { UsageError } from "../../src/config/usage-error.ts";
import { parseJournalContent } from "../../src/journal/content.ts";
import type { FileLocker } from "../../src/journal/file.ts";
import { type Journal, openJournal } from "../../src/journal/journal.ts";
import type { Change } from "../../src/state/quorum/change.ts";

const MIB = 1024 * 1024;
const lost = (): Change => ({ kind: "quorum-lost", at: now() });

function folder(context: TestContext): string {
  const path = mkdtempSync(join(tmpdir(), "journal-"));
  context.after(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

/** A journal with a number or text as state, and its log. */
function openAt(path: string, lock: FileLocker = () => true): Journal & { readonly logged: readonly string[] } {
  const logged: string[] = [];
  const logAs = (level: string) => (_: unknown, message?: string) => logged.push(`${level}: ${message ?? ""}`);
  const log = { debug: logAs("debug"), info: logAs("info"), warn: logAs("warn"), error: logAs("error") };
  return { ...openJournal({ path }, { log, now, lock }), logged };
}

test("a restart restores the last state and the events", async (context) => {
  const path = join(folder(context), "made/when/missing/journal");
  const first = openAt(path);
  assert.equal(await first.restored, undefined);
  first.write([lost(), { kind: "quorum-gained", at: now() }], 1);
  first.write([], 2);
  await first.close();
  assert.equal(statSync(path).mode & 0o777, 0o640);

  const second = openAt(path);
  assert.equal(await second.restored, 2);
  second.write([lost()], 3);
  const [a, b, c] = second.knownEvents();
  assert.deepEqual([a, b], first.knownEvents());
  assert.ok(a && b && c && a.id < b.id && b.id < c.id);
  await second.close();
  assert.deepEqual([first.errors(), first.logged, second.logged], [0, [], []]);
});

test("a new journal is created and locked at the start, before anything is written", async (context) => {
  const path = join(folder(context), "journal");
  const lock = context.mock.fn(() => true);
  const journal = openAt(path, lock);
  await journal.flushed();
  assert.deepEqual([existsSync(path), lock.mock.callCount()], [true, 1]);
  await journal.close();
});

test("a truncated line loses only its own entry", async (context) => {
  const path = join(folder(context), "journal");
  const first = openAt(path);
  await first.restored;
  first.write([lost()], 1);
  await first.close();
  const wholeBytes = statSync(path).size;
  const second = openAt(path);
  await second.restored;
  second.write([lost()], 2);
  await second.close();
  truncateSync(path, statSync(path).size - 1);
  assert.ok(statSync(path).size > wholeBytes);
  // After a power failure, some file systems fill unwritten data with zeros.
  appendFileSync(path, "\0".repeat(100));

  const third = openAt(path);
  assert.equal(await third.restored, 1);
  assert.equal(third.wasStale(), false);
  third.write([lost()], 3);
  await third.close();
  const fourth = openAt(path);
  assert.equal(await fourth.restored, 3);
  assert.equal(fourth.knownEvents().length, 2);
  await fourth.close();
});

test("a journal of a newer version can be read", async (context) => {
  const path = join(folder(context), "journal");
  const event = { id: 7, time: "2030-01-01T00:00:00.000Z", kind: "new-kind" };
  const lines = [
    { journal: "votequorum-exporter", version: 9 },
    { events: [event], saved: "newest", checksum: 1 },
    { index: { unknown: true } },
    null,
  ];
  writeFileSync(path, lines.map((line) => JSON.stringify(line)).join("\n"));
  const journal = openAt(path);
  assert.equal(await journal.restored, "newest");
  assert.deepEqual(journal.events(), [event]);
  assert.deepEqual(journal.knownEvents(), []);
  await journal.close();
});

const HEADER = '{"journal":"votequorum-exporter"}';

test("a damaged event is skipped and logged, and its neighbours are kept", async (context) => {
  const path = join(folder(context), "journal");
  const good = { id: 1, time: "2030-01-01T00:00:00.000Z", kind: "quorum-lost" };
  const damaged = [
    { id: 2, time: good.time, kimd: "quorum-lost" },
    { ...good, time: "2030-13-01T00:00:00.000Z" },
    { ...good, kind: "node-left" },
    { ...good, kind: "corosync-paused", seconds: 1e300 },
    { ...good, colour: "x".repeat(4000) },
    null,
  ];
  const entry = { events: [good, ...damaged, good], saved: 1 };
  writeFileSync(path, `${HEADER}\n${JSON.stringify(entry)}`);
  const journal = openAt(path);
  assert.equal(await journal.restored, 1);
  assert.deepEqual(journal.events(), [good, good]);
  assert.deepEqual(journal.logged, ["warn: Skipped damaged entries of the journal"]);
  await journal.close();
});

test("the longest line that version 0.1.0 wrote is read whole", async (context) => {
  const path = join(folder(context), "journal");
  const time = "2030-01-01T00:00:00.000Z";
  const events = Array.from({ length: 10_000 }, (_, index) => ({
    id: Date.parse(time) + index,
    time,
    since: time,
    kind: "link-down",
    nodeId: 2 ** 32 - 1,
    nodeName: "n".repeat(255),
    link: 7,
  }));
  const saved = "s".repeat(100_000);
  writeFileSync(path, `${HEADER}\n${JSON.stringify({ events, saved })}`);
  const journal = openAt(path);
  assert.equal(await journal.restored, saved);
  assert.deepEqual(journal.events(), events);
  await journal.close();
});

test("if the last line is truncated at any byte, the previous state is restored and not marked as stale", async (context) => {
  const path = join(folder(context), "journal");
  const last = '{"saved":{"a":{},"b":{}}}';
  for (let length = 0; length < last.length; length += 1) {
    writeFileSync(path, [HEADER, '{"saved":1}', last.slice(0, length)].join("\n"));
    const journal = openAt(path);
    assert.equal(await journal.restored, 1);
    assert.equal(journal.wasStale(), false, last.slice(0, length));
    await journal.close();
  }
});

function canBeWritten(json: string): boolean {
  try {
    JSON.stringify(JSON.parse(json));
    return true;
  } catch {
    return false;
  }
}

test("if the last line is complete but invalid, the previous state is restored and marked as stale", async (context) => {
  const path = join(folder(context), "journal");
  const nested = `{"saved":${"[".repeat(1e5)}${"]".repeat(1e5)}}`;
  // Such a line is invalid only where it could not be written again. Node.js 26 can write any depth.
  const tooDeep = canBeWritten(nested) ? [] : [nested];
  for (const last of ['{"saved";2}', '{"savde":2}', ...tooDeep]) {
    writeFileSync(path, [HEADER, '{"saved":1}', last].join("\n"));
    const journal = openAt(path);
    assert.equal(await journal.restored, 1);
    assert.equal(journal.wasStale(), true);
    await journal.close();
  }
});

test("a journal whose first sector is zeroes is kept as .damaged, and its remaining lines are restored", async (context) => {
  const path = join(folder(context), "journal");
  for (const saved of [7, undefined]) {
    const damaged = "\0".repeat(512) + (saved ? `\n{"saved":${saved}}` : "");
    writeFileSync(path, damaged);
    const journal = openAt(path);
    assert.equal(await journal.restored, saved);
    assert.equal(journal.logged[0], "warn: The start of the journal is damaged");
    journal.write([], 8);
    await until("it is replaced", () => readFileSync(path, "utf8").startsWith(HEADER));
    await journal.close();
    assert.equal(readFileSync(`${path}.damaged`, "utf8"), damaged);
  }
});

test("a file that is not a journal is refused and not changed", async (context) => {
  const path = folder(context);
  const other = join(path, "important.json");
  writeFileSync(other, '{"journal":"of somebody else"}\n');
  for (const wrong of [path, "/dev/null", other]) {
    await assert.rejects(openAt(wrong).ready, (error: Error) => {
      return error instanceof UsageError && error.message.includes(wrong);
    });
  }
  assert.equal(readFileSync(other, "utf8"), '{"journal":"of somebody else"}\n');
});

test("a zeroed file is not taken for a damaged journal if it is as large as a disk image, or if its start is only partly zeroes", async (context) => {
  const path = join(folder(context), "image");
  for (const [start, size] of [
    ["", 33 * MIB],
    ["\0\0\0ftyp", 512],
  ] as const) {
    writeFileSync(path, start);
    truncateSync(path, size);
    await assert.rejects(openAt(path).ready, UsageError);
    assert.equal(statSync(path).size, size);
    assert.equal(existsSync(`${path}.damaged`), false);
  }
});

test("a second exporter can neither read nor write a locked journal, even after the first has compacted it", async (context) => {
  const path = join(folder(context), "journal");
  const locked = new Set<number>();
  const lock: FileLocker = (fd) => {
    const { ino } = fstatSync(fd);
    if (locked.has(ino)) return false;
    locked.add(ino);
    return true;
  };
  const first = openAt(path, lock);
  await first.restored;
  for (const files of [1, 2]) {
    // Large enough that the file is replaced by the write after the second.
    for (const state of ["s", "s".repeat(MIB)]) {
      first.write([], state);
      await first.flushed();
    }
    assert.equal(locked.size, files);
    const second = openAt(path, lock);
    await second.ready;
    assert.ok(second.isUnreadable());
    assert.equal(second.errors() > 0, true);
    second.write([lost()], 0);
    await second.close();
  }
  await first.close();
  assert.deepEqual(first.knownEvents(), []);
  const next = openAt(path);
  assert.match(String(await next.restored), /^s+$/);
  await next.close();
});

test("after 30,000 events, 10,000 are kept, and the file is less than 1 MiB larger than they are", async (context) => {
  const path = join(folder(context), "journal");
  const journal = openAt(path);
  await journal.restored;
  for (let index = 1; index <= 100; index += 1) {
    journal.write(Array.from({ length: 300 }, lost), `${index}`.padEnd(50_000));
    await journal.flushed();
    assert.ok(statSync(path).size < JSON.stringify(journal.events()).length + MIB);
  }
  assert.equal(journal.knownEvents().length, 10_000);
  await journal.close();
  const next = openAt(path);
  assert.match(String(await next.restored), /^100 /);
  assert.deepEqual(next.knownEvents(), journal.knownEvents());
  await next.close();
});

test("a full disk is logged once and counted, and nothing is lost once there is space again", async (context) => {
  const path = join(folder(context), "journal");
  const journal = openAt(path);
  await journal.flushed();
  // A file that was deleted is replaced by the write after the next.
  rmSync(path);
  journal.write([], 0);
  await journal.flushed();
  const full = await open("/dev/full", "w");
  const prototype = Object.getPrototypeOf(full) as FileHandle;
  const appending = context.mock.method(prototype, "appendFile", (text: string) => full.writeFile(text));
  for (const failures of [1, 2, 3]) {
    journal.write([lost()], failures);
    await until("each failure is counted", () => journal.errors() === failures);
  }
  assert.match(String(journal.problems()), /^Cannot write the journal: ENOSPC/);
  assert.ok(!existsSync(`${path}.tmp`), "no temporary file keeps the disk full");
  appending.mock.restore();
  await full.close();
  journal.write([lost()], "room");
  await until("both lines are logged", () => journal.logged.length === 2);
  assert.deepEqual(journal.logged, ["error: Cannot write the journal", "info: Writing the journal works again"]);
  assert.deepEqual(journal.problems(), []);
  await journal.close();
  const next = openAt(path);
  assert.equal(await next.restored, "room");
  assert.equal(next.knownEvents().length, 4);
  await next.close();
});

test("an exporter that gets no CPU time while it opens the journal logs no disk timeout", async (context) => {
  const path = join(folder(context), "journal");
  writeFileSync(path, `${HEADER}\n{"saved":1}`);
  const journal = openAt(path);
  // Longer than it waits for a disk.
  execFileSync("sleep", ["5.5"]);
  await journal.ready;
  assert.deepEqual(journal.logged, []);
  assert.equal(await journal.restored, 1);
  await journal.close();
});

test("a stuck disk delays neither start nor exit, and its journal is not overwritten", async (context) => {
  const directory = folder(context);
  const path = join(directory, "journal");
  const before = openAt(path);
  await before.restored;
  before.write([lost()], "old");
  await before.close();

  // Block all threads that Node.js uses for files, like a stuck disk.
  const fifo = join(directory, "fifo");
  execFileSync("mkfifo", [fifo]);
  const stuck = [1, 2, 3, 4].map(() => open(fifo, "r"));
  const journal = openAt(path);
  journal.write([lost()], "new");
  assert.equal(journal.knownEvents().length, 1);
  await journal.ready;
  assert.equal(journal.isUnreadable(), false);
  await journal.close();
  assert.deepEqual(journal.logged, ["error: Cannot read the journal yet"]);

  closeSync(openSync(fifo, "w"));
  for (const handle of await Promise.all(stuck)) await handle.close();
  await until("both lines are logged", () => journal.logged.length === 2);
  assert.equal(await journal.restored, "old");
  assert.deepEqual(journal.knownEvents(), before.knownEvents());
  await journal.close();
  const next = openAt(path);
  assert.equal(await next.restored, "old");
  assert.deepEqual(next.knownEvents(), journal.knownEvents());
  await next.close();
});

test("a periodic refresh appends only a short patch, and a restart restores the whole patched state", async (context) => {
  const path = join(folder(context), "journal");
  const config = "c".repeat(2_000);
  const journal = openAt(path);
  await journal.restored;
  journal.write([], { state: { config, savedAtMs: 0 } });
  await journal.flushed();
  const { size } = statSync(path);
  for (const savedAtMs of [10_000, 20_000]) {
    journal.refresh({ state: { config, savedAtMs } });
    await journal.flushed();
  }
  await journal.close();
  assert.ok(statSync(path).size < size + 100);
  const next = openAt(path);
  assert.deepEqual(await next.restored, { state: { config, savedAtMs: 20_000 } });
  assert.equal(next.wasStale(), false);
  await next.close();
});

test("a refresh saves any state, also one that gains keys, loses them or changes back", async (context) => {
  const path = join(folder(context), "journal");
  const journal = openAt(path);
  await journal.restored;
  const states = [
    { a: { b: 1 } },
    { a: { b: 2 } },
    { a: { b: 1 } },
    { a: { b: 1, c: [1] } },
    { a: { b: null, c: [] } },
    { a: {} },
    [1],
  ];
  for (const state of states) {
    journal.refresh(state);
    await journal.flushed();
    const { saved } = await parseJournalContent(createReadStream(path, "utf8"));
    assert.deepEqual(saved, state);
  }
  const { size } = statSync(path);
  journal.refresh([1]);
  await journal.close();
  assert.equal(statSync(path).size, size, "the same state is not written again");
});

test("a patch after a damaged line is not applied to an older state, which is restored as stale", async (context) => {
  const path = join(folder(context), "journal");
  writeFileSync(path, [HEADER, '{"saved":{"at":1}}', '{"saved":{"at', '{"patch":{"at":3}}'].join("\n"));
  const journal = openAt(path);
  assert.deepEqual(await journal.restored, { at: 1 });
  assert.equal(journal.wasStale(), true);
  await journal.close();
});

test("a journal full of repeated states, as earlier versions wrote it, is compacted when it is opened", async (context) => {
  const path = join(folder(context), "journal");
  writeFileSync(path, HEADER + `\n{"saved":"${"s".repeat(2_000)}"}`.repeat(1_000));
  const journal = openAt(path);
  await journal.flushed();
  await journal.close();
  assert.ok(statSync(path).size < 3_000);
});
