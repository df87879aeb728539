// The lines of a journal. Any of them can be damaged, or come from another version.
import * as v from "valibot";
import { parseEvent } from "../api/events.ts";
import type { RecordedEvent } from "../quorum/change.ts";

/** One line: changes and the state after them. In one line, so that a crash cannot separate them. */
export interface Entry {
  readonly events: readonly RecordedEvent[];
  /** undefined if there is none yet. Whoever saved it also parses it. */
  readonly saved: unknown;
}

/** The newest events and the last state of all lines. */
export interface Content extends Entry {
  /** The number of lines and events that were skipped. */
  readonly damaged: number;
  /** Whether there was a newer state than `saved`, which is lost. */
  readonly isStale: boolean;
}

/** Events that are kept, on disk and in memory: 2 of the 48 MiB in packaging/start.sh. The manual names this number. */
export const MAX_EVENTS = 10_000;
/** For a line, and for all events together. 10,000 events with the longest node names take less than half of it. */
const MAX_BYTES = 10 * 1024 * 1024;
const BYTES_PER_OBJECT = 64;

const entrySchema = v.object({
  events: v.fallback(v.array(v.unknown()), []),
  saved: v.optional(v.unknown()),
});

export async function parseContent(
  chunks: AsyncIterable<string>,
): Promise<Content> {
  const newest = keepNewest();
  let saved: unknown;
  let damaged = 0;
  let isStale = false;
  for await (const line of lines(chunks)) {
    const entry = parseLine(line);
    if (entry === undefined) damaged += 1;
    for (const input of entry?.events ?? []) {
      const event = parseEvent(input);
      if (event.isValid) newest.add(event.value);
      else damaged += 1;
    }
    saved = entry?.saved ?? saved;
    // A line that is cut short is what a power failure leaves: the state before it is the last one.
    if (entry !== undefined || !isCutShort(line))
      isStale = entry?.saved === undefined;
  }
  return { events: newest.events(), saved, damaged, isStale };
}

/** Without empty lines. A line over the limit is cut short. */
async function* lines(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let line = "";
  for await (const chunk of chunks) {
    // Without splitting `line` again, which takes seconds for several MiB.
    const [end = "", ...starts] = chunk.split("\n");
    if (line.length < MAX_BYTES) line += end;
    for (const start of starts) {
      if (line !== "") yield line;
      line = start;
    }
  }
  if (line !== "") yield line;
}

function parseLine(
  line: string,
): v.InferOutput<typeof entrySchema> | undefined {
  if (parsedBytes(line) >= MAX_BYTES) return undefined;
  try {
    const entry = v.parse(entrySchema, JSON.parse(line));
    // It will be written again, which fails for values that are nested thousands of levels deep.
    JSON.stringify(entry);
    return entry;
  } catch {
    return undefined;
  }
}

/** An estimate of the memory that it takes once it is parsed. */
function parsedBytes(json: string): number {
  return json.length + BYTES_PER_OBJECT * occurrences(/[{[]/g, json);
}

function isCutShort(line: string): boolean {
  return (
    !line.endsWith("}") || occurrences(/{/g, line) !== occurrences(/}/g, line)
  );
}

/** Without collecting them, as `match` would. */
function occurrences(pattern: RegExp, text: string): number {
  let count = 0;
  while (pattern.test(text)) count += 1;
  return count;
}

interface NewestEvents {
  readonly add: (event: RecordedEvent) => void;
  readonly events: () => readonly RecordedEvent[];
}

function keepNewest(): NewestEvents {
  const kept: { readonly event: RecordedEvent; readonly size: number }[] = [];
  let bytes = 0;
  return {
    add(event) {
      const size = parsedBytes(JSON.stringify(event));
      kept.push({ event, size });
      bytes += size;
      while (kept.length > MAX_EVENTS || bytes > MAX_BYTES) {
        bytes -= kept.shift()?.size ?? 0;
      }
    },
    events: () => kept.map(({ event }) => event),
  };
}
