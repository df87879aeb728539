// Stores changes and the state for the next start. Writes in the background, so that a full, stuck or read-only disk
// delays nothing.
import type { FileHandle } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { inBackground } from "../background.ts";
import { UsageError } from "../config/usage-error.ts";
import type { Log } from "../log.ts";
import {
  type Change,
  record,
  type RecordedChange,
  type RecordedEvent,
} from "../quorum/change.ts";
import type { Instant } from "../quorum/corosync-event.ts";
import { errorText } from "../text.ts";
import {
  append,
  type Entry,
  type Lock,
  readJournal,
  replaceJournal,
} from "./file.ts";

export type Journal<Saved> = ReturnType<typeof openJournal<Saved>>;

type Listener = (changes: readonly RecordedChange[]) => void;

export interface JournalDeps {
  readonly log: Log;
  readonly now: () => Instant;
  readonly lock: Lock;
}

/** Changes that are kept, on disk and in memory: 2 of 48 MiB (packaging/start.sh). docs/openapi.yaml and why.md name it. */
const MAX_HISTORY = 10_000;
/** A larger file is written anew, with the newest changes only. */
const REWRITE_ABOVE_BYTES = 16 * 1024 * 1024;
/** After this time the disk is considered stuck. */
const DISK_TIMEOUT_MS = 5_000;
const NO_ANSWER = "the disk does not answer";
const CLOSE_TIMEOUT_MS = 1_000;

export function openJournal<Saved>(
  { path }: { readonly path: string },
  { log, now, lock }: JournalDeps,
) {
  let history: readonly RecordedChange[] = [];
  const listeners = new Set<Listener>();

  let file: FileHandle | undefined;
  let isRead = false;
  /** If there is no file, it is too large, or a write to it failed. */
  let isNewFileDue = true;
  let unwritten: Entry<Saved> | undefined;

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

  async function read(): Promise<Saved | undefined> {
    const found = await readJournal<Saved>(path, lock);
    history = newest([...found.events, ...history]);
    file = found.file;
    isNewFileDue = !found.canAppend;
    unwritten ??= { events: [], saved: found.saved };
    isRead = true;
    return found.saved;
  }

  async function restore(): Promise<Saved | undefined> {
    const timeout = delay(DISK_TIMEOUT_MS, undefined, { ref: false });
    try {
      return await Promise.race([
        firstRead,
        timeout.then(() => {
          throw new Error(NO_ANSWER);
        }),
      ]);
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
        file = await replaceJournal(path, { ...entry, events: history }, lock);
        old?.close().catch(() => undefined);
      } else {
        await append(file, entry);
      }
      const { size, nlink } = await file.stat();
      isNewFileDue = size > REWRITE_ABOVE_BYTES || nlink === 0;
      syncing.start();
    } catch (error) {
      isNewFileDue = true;
      fail("Cannot write the journal", error);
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
      isNewFileDue = true;
      fail("Cannot write the journal", error);
    }
  }

  function fail(message: string, error: unknown): void {
    errors += 1;
    busySinceMs = undefined;
    if (!problem) log.error({ path, error: errorText(error) }, message);
    problem = `${message}: ${errorText(error)}`;
  }

  return {
    /**
     * Resolves with the last readable state, or undefined if there is none or the disk did not answer within 5 s.
     * Rejects with a UsageError if the file is not a journal.
     */
    restored: restore(),
    /** Returns immediately. Call it every 10 s, even if nothing changed. */
    write(changes: readonly Change[], saved: Saved): void {
      const added = changes.map((change) => {
        // Based on the time, so that IDs increase even if the old changes could not be read.
        const nextId = (history.at(-1)?.id ?? 0) + 1;
        const id = Math.max(nextId, Math.trunc(now().realtimeMs));
        const recorded = record(change, id);
        history = newest([...history, recorded]);
        return recorded;
      });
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
    /** The last 10,000 changes, oldest first. */
    history: () => history,
    /** The same, with the events of a newer version. */
    events: (): readonly RecordedEvent[] => history,
    /** Returns a function that unsubscribes. */
    subscribe(listener: Listener): () => void {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    /** Number of failed reads and writes. */
    errors: () => errors,
    /** Why it cannot be read or written now, for people. */
    problems: () => (problem === undefined ? [] : [problem]),
    /** Writes pending entries, for at most 1 s. */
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

function newest(changes: readonly RecordedChange[]): readonly RecordedChange[] {
  return changes.length > MAX_HISTORY ? changes.slice(-MAX_HISTORY) : changes;
}
