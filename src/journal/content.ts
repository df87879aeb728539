// The lines of a journal. Any of them can be damaged, or come from another version.
import * as v from "valibot";
import { parseEvent } from "../api/events.ts";
import type { RecordedEvent } from "../state/quorum/change.ts";
import {
  MAX_BYTES,
  MAX_EVENT_LENGTH,
  MAX_EVENTS,
  MAX_LINE_LENGTH,
  occurrences,
  parsedBytes,
} from "./size.ts";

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
      const event = parseSizedEvent(input);
      if (event !== undefined) newest.add(event);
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
    if (line.length < MAX_LINE_LENGTH) line += end;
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
    JSON.stringify(entry.saved);
    return entry;
  } catch {
    return undefined;
  }
}

interface SizedEvent {
  readonly event: RecordedEvent;
  readonly bytes: number;
}

function parseSizedEvent(input: unknown): SizedEvent | undefined {
  try {
    const json = JSON.stringify(input);
    if (json.length > MAX_EVENT_LENGTH) return undefined;
    const parsed = parseEvent(input);
    return parsed.isValid
      ? { event: parsed.value, bytes: parsedBytes(json) }
      : undefined;
  } catch {
    // Nested too deeply.
    return undefined;
  }
}

function isCutShort(line: string): boolean {
  return (
    !line.endsWith("}") || occurrences("{", line) !== occurrences("}", line)
  );
}

interface NewestEvents {
  readonly add: (event: SizedEvent) => void;
  readonly events: () => readonly RecordedEvent[];
}

function keepNewest(): NewestEvents {
  const kept: SizedEvent[] = [];
  let bytes = 0;
  return {
    add(event) {
      kept.push(event);
      bytes += event.bytes;
      while (kept.length > MAX_EVENTS || bytes > MAX_BYTES) {
        bytes -= kept.shift()?.bytes ?? 0;
      }
    },
    events: () => kept.map(({ event }) => event),
  };
}
