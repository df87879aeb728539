// Reading a journal takes bounded memory, whatever the file holds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Readable } from "node:stream";
import { parseJournalContent } from "../../src/journal/content.ts";

const time = "2030-01-01T00:00:00.000Z";

function parse(lines: readonly string[]) {
  return parseJournalContent(Readable.from(lines.map((line) => `${line}\n`)));
}

function linesOf(count: number, fields: object = {}): readonly string[] {
  return Array.from({ length: count }, (_, index) =>
    JSON.stringify({ events: [{ id: index + 1, time, kind: "quorum-lost", ...fields }] }),
  );
}

test("of more than 10,000 events, the newest are kept", async () => {
  const { events } = await parse(linesOf(10_100));
  assert.ok(events.length > 9_000 && events.length <= 10_000);
  assert.equal(events.at(-1)?.id, 10_100);
});

test("fewer events are kept if each takes much memory", async () => {
  const { events } = await parse(linesOf(1_000, { extra: Array<number>(1_500).fill(0) }));
  assert.ok(events.length > 10 && events.length < 1_000);
  assert.equal(events.at(-1)?.id, 1_000);
});

test("a line that is no JSON or has a million values counts as damaged, but an empty one does not", async () => {
  const huge = `{"saved":[${"0,".repeat(1_000_000)}0]}`;
  const { damaged, saved } = await parse(['{"saved":1}', "", "?", huge]);
  assert.deepEqual([damaged, saved === 1], [2, true]);
});

test("if an unsynced line reads as zeroes, including its line break, the synced line before it is kept", async () => {
  const synced = JSON.stringify({ events: [{ id: 1, time, kind: "quorum-lost" }], saved: 1 });
  for (const unsynced of ["\0".repeat(120), `${"\0".repeat(120)}"saved":2}`]) {
    const { events, saved, damaged, isStale } = await parse([synced + unsynced]);
    assert.deepEqual([events.length, saved, damaged, isStale], [1, 1, 1, false]);
  }
});

test("a valid line brings the state up to date, even if a text in it has a brace", async () => {
  const { saved, isStale } = await parse(['{"savde":1}', '{"saved":"{"}']);
  assert.deepEqual([saved, isStale], ["{", false]);
});
