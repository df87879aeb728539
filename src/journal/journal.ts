// Stores changes and the state for the next start. Writes in the background, so that a full, stuck or read-only disk
// delays nothing.
import type { FileHandle } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { inBackground } from "../runtime/background.ts";
import { UsageError } from "../config/usage-error.ts";
import type { Log } from "../runtime/log.ts";
import {
  type Change,
  isKnownChange,
  record,
  type RecordedChange,
  type RecordedEvent,
} from "../state/quorum/change.ts";
import type { Instant } from "../instant.ts";
import { errorText } from "../text.ts";
import type { Entry } from "./content.ts";
import {
  append,
  type Lock,
  markStale,
  readJournal,
  replaceJournal,
} from "./file.ts";
import { MAX_EVENTS } from "./size.ts";

export interface Journal {
  /**
   * Resolves with the last readable state, or undefined if there is none or the disk did not answer within 5 s.
   * Rejects with a UsageError if the file is not a journal.
   */
  readonly restored: Promise<unknown>;
  /** Whether the previous exporter had a newer state than the restored one, which is lost. */
  readonly wasStale: () => boolean;
  /** Returns immediately. Call it every 10 s, even if nothing changed. */
  readonly write: (changes: readonly Change[], saved: unknown) => void;
  /** The last 10,000 events, oldest first. */
  readonly events: () => readonly RecordedEvent[];
  /** The same, without the events of a newer version. */
  readonly history: () => readonly RecordedChange[];
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: Listener) => () => void;
  /** The number of failed reads and writes. */
  readonly errors: () => number;
  /** Why it cannot be read or written now, for people. */
  readonly problems: () => readonly string[];
  /** Writes pending entries, for at most 1 s. */
  readonly close: () => Promise<void>;
}

type Listener = (changes: readonly RecordedChange[]) => void;

export interface JournalDeps {
  readonly log: Log;
  readonly now: () => Instant;
  readonly lock: Lock;
}

/** A larger file is written anew, with the newest changes only. */
const REWRITE_ABOVE_BYTES = 16 * 1024 * 1024;
/** After this time the disk is considered stuck. */
const DISK_TIMEOUT_MS = 5_000;
const NO_ANSWER = "the disk does not answer";
const CLOSE_TIMEOUT_MS = 1_000;

export function openJournal(
  { path }: { readonly path: string },
  { log, now, lock }: JournalDeps,
): Journal {
  let events: readonly RecordedEvent[] = [];
  let history: readonly RecordedChange[] = [];
  const listeners = new Set<Listener>();

  let file: FileHandle | undefined;
  let isRead = false;
  let wasStale = false;
  /** If there is no file, it is too large, or a write to it failed. */
  let isNewFileDue = true;
  let unwritten: Entry | undefined;

  let errors = 0;
  /** Why it cannot be read or written now. */
  let problem: string | undefined;
  /** Start of the oldest write that is not synced. */
  let busySinceMs: number | undefined;

  const firstRead = read();
  const writing = inBackground(writeNew);
  const syncing = inBackground(sync);
  // Write immediately, so that a new file is locked and an unwritable disk is reported at the start.
  firstRead.then(writing.start).catch(() => undefined);

  async function read(): Promise<unknown> {
    const found = await readJournal(path, lock);
    const { damaged, saved, keptAs } = found;
    if (keptAs !== undefined)
      log.warn({ path, keptAs }, "The start of the journal is damaged");
    if (damaged > 0)
      log.warn({ path, damaged }, "Skipped damaged entries of the journal");
    events = newest([...found.events, ...events]);
    history = events.filter(isKnownChange);
    file = found.file;
    wasStale = found.isStale;
    isNewFileDue = !found.canAppend;
    // Writing a stale state again would pass it off as the last one.
    if (!wasStale) unwritten ??= { events: [], saved };
    isRead = true;
    return saved;
  }

  function add(changes: readonly Change[]): readonly RecordedChange[] {
    if (changes.length === 0) return [];
    // Based on the time, so that IDs increase even if the old events could not be read.
    const firstId = Math.max(
      (events.at(-1)?.id ?? 0) + 1,
      Math.trunc(now().realtimeMs),
    );
    const added = changes.map((change, index) =>
      record(change, firstId + index),
    );
    events = newest([...events, ...added]);
    history = newest([...history, ...added]);
    return added;
  }

  async function restore(): Promise<unknown> {
    try {
      return await Promise.race([firstRead, diskTimeout()]);
    } catch (error) {
      if (error instanceof UsageError) throw error;
      fail("Cannot read the journal, counters begin at 0", error);
      return undefined;
    }
  }

  async function writeNew(): Promise<void> {
    await firstRead.catch(() => undefined);
    try {
      // Do not replace a file that has not been read.
      if (!isRead) await read();
      if (unwritten === undefined) return;
      const entry = unwritten;
      unwritten = undefined;
      if (file === undefined || isNewFileDue) {
        const old = file;
        file = await replaceJournal(path, { ...entry, events }, lock);
        old?.close().catch(() => undefined);
      } else {
        await append(file, entry);
      }
      const { size, nlink } = await file.stat();
      isNewFileDue = size > REWRITE_ABOVE_BYTES || nlink === 0;
      syncing.start();
    } catch (error) {
      await failWrite(error);
    }
  }

  /** Separate from writing, because a busy disk syncs slowly. Written data survives a crash of the exporter, synced data a power failure. */
  async function sync(): Promise<void> {
    try {
      await file?.datasync();
      busySinceMs = undefined;
      if (problem) log.info({ path }, "Writing the journal works again");
      problem = undefined;
    } catch (error) {
      await failWrite(error);
    }
  }

  async function failWrite(error: unknown): Promise<void> {
    isNewFileDue = true;
    fail("Cannot write the journal", error);
    if (file !== undefined) await markStale(file).catch(() => undefined);
  }

  function fail(message: string, error: unknown): void {
    errors += 1;
    busySinceMs = undefined;
    if (!problem) log.error({ path, error: errorText(error) }, message);
    problem = `${message}: ${errorText(error)}`;
  }

  return {
    restored: restore(),
    wasStale: () => wasStale,
    write(changes, saved) {
      const added = add(changes);
      unwritten = {
        events: newest([...(unwritten?.events ?? []), ...added]),
        saved,
      };
      const { monotonicMs } = now();
      if (monotonicMs - (busySinceMs ?? monotonicMs) > DISK_TIMEOUT_MS) {
        fail("Cannot write the journal", NO_ANSWER);
      }
      busySinceMs ??= monotonicMs;
      writing.start();
      if (added.length === 0) return;
      for (const listener of listeners) listener(added);
    },
    events: () => events,
    history: () => history,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    errors: () => errors,
    problems: () => (problem === undefined ? [] : [problem]),
    async close(): Promise<void> {
      const written = writing
        .ended()
        .then(syncing.ended)
        .then(() => file?.close())
        .catch(() => undefined);
      await Promise.race([
        written,
        delay(CLOSE_TIMEOUT_MS, undefined, { ref: false }),
      ]);
    },
  };
}

/** In steps, so that time in which this process gets no CPU is not blamed on the disk: that would cost the counters. */
async function diskTimeout(): Promise<never> {
  const stepMs = 20;
  for (let waitedMs = 0; waitedMs < DISK_TIMEOUT_MS; waitedMs += stepMs) {
    await delay(stepMs, undefined, { ref: false });
  }
  throw new Error(NO_ANSWER);
}

function newest<Event>(events: readonly Event[]): readonly Event[] {
  return events.length > MAX_EVENTS ? events.slice(-MAX_EVENTS) : events;
}
