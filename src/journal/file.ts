// The format of the journal: a first line that identifies the file, then one line of JSON per write.
import { constants, type Stats } from "node:fs";
import { appendFile, type FileHandle, link, lstat, mkdir, open, rename, rm, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { UsageError } from "../config/usage-error.ts";
import { errorCodeOf } from "../text.ts";
import { type JournalContent, type JournalFileEntry, parseJournalContent, type PatchEntry } from "./content.ts";
import { MAX_FILES_KEPT_ASIDE, MAX_GROWTH_BYTES } from "./size.ts";
import { isSymlink, leadsTo, tryAtTarget } from "./symlink.ts";

/** `flock(2)`, exclusive and non-blocking. Returns false if another process holds the lock. */
export type FileLocker = (fd: number) => boolean;

const IN_USE_ERROR = "another exporter uses it";
/** The start of the first line. It has no closing brace, because newer versions may add fields. */
const HEADER_PREFIX = '{"journal":"votequorum-exporter"';

/**
 * A rewritten journal has at most this many events per line, so that serializing a line does not block the event loop for
 * long.
 */
const EVENTS_PER_LINE = 500;
/** The modification time of a journal whose last write failed. */
const STALE_MARKER_MTIME = new Date(0);
/**
 * A power failure can leave a journal that starts with zeroes, but disk images start with zeroes too. Such a file counts
 * as a damaged journal only up to this size, which is about twice that of the largest journal.
 */
const MAX_DAMAGED_FILE_BYTES = 32 * 1024 * 1024;
/**
 * Matches the start of a journal that was emptied under a running exporter, which then appended a line. Unlike other
 * files of JSON, it begins with a line break.
 */
const HEADERLESS_START = /^\n+\{"(?:patch":\{|events":\[.*\],"saved":)/;
/** This is enough for the events of one write. */
const START_BYTES = 64 * 1024;
const FILE_MODE = 0o640;

interface JournalFile extends JournalContent {
  /**
   * Whether the path is a symbolic link whose target may be written anew. A damaged target may not, unless it is kept
   * under another name.
   */
  readonly followsLink: boolean;
  /** The open journal, or undefined if it does not exist. */
  readonly file: FileHandle | undefined;
  /** If false, the file has to be replaced. */
  readonly canAppend: boolean;
  /** The size of the file when it was read. */
  readonly size: number;
  /** If the start of the journal is damaged, this is a second name of the file, which stays when the journal is replaced. */
  readonly keptAs?: string | undefined;
}

/** Reads the journal and keeps it open and locked. Rejects if the file is not a journal. */
export async function readJournalFile(path: string, lock: FileLocker): Promise<JournalFile> {
  const isLink = await isSymlink(path);
  // This creates the missing target of a link. If it fails, the journal will replace the link.
  if (isLink && !(await regularFileExists(path)))
    await appendFile(path, "", { mode: FILE_MODE }).catch(() => undefined);
  if (!(await regularFileExists(path))) {
    return {
      followsLink: false,
      file: undefined,
      canAppend: false,
      size: 0,
      events: [],
      eventBytes: 0,
      saved: undefined,
      damaged: 0,
      isStale: false,
    };
  }
  const { file, isWritable } = await openForAppending(path);
  try {
    if (!lock(file.fd)) throw new Error(IN_USE_ERROR);
    const start = await classifyFileStart(file, path);
    const isDamaged = start === "damaged";
    const keptAtTarget = isDamaged && isLink ? await tryAtTarget(path, file, keepDamagedFile) : undefined;
    const keptAs = isDamaged ? (keptAtTarget ?? (await keepDamagedFile(path))) : undefined;
    const followsLink = isLink && (!isDamaged || keptAtTarget !== undefined);
    const { mtimeMs, size } = await file.stat();
    const content = await parseJournalContent(file.createReadStream({ encoding: "utf8", start: 0, autoClose: false }));
    const canAppend = start === "header" && isWritable && size - content.eventBytes <= MAX_GROWTH_BYTES;
    // A read-only journal counts as stale, because the previous exporter could neither write to it nor mark it.
    const isStale = content.isStale || mtimeMs === STALE_MARKER_MTIME.getTime() || !isWritable;
    return { ...content, followsLink, file, canAppend, size, isStale, keptAs };
  } catch (error) {
    await file.close();
    throw error;
  }
}

/**
 * Renames the file that has taken the place of the journal, and returns its new name. Returns undefined if there is nothing
 * to keep: no file, an empty one, or a symbolic link, whose target is not touched. Rejects if another exporter uses it.
 * @param own the open journal, which is still at the path if somebody has overwritten it in place
 */
export async function keepAside(
  path: string,
  own: FileHandle | undefined,
  lock: FileLocker,
): Promise<string | undefined> {
  const found = await lstatIfExists(path);
  if (found === undefined || found.isSymbolicLink()) return undefined;
  if (found.isFile()) {
    const isOwn = own !== undefined && (await leadsTo(path, own));
    if (!isOwn && (await isLocked(path, lock))) throw new Error(IN_USE_ERROR);
    if (found.size === 0) return undefined;
  }
  // If all numbers are in use, the file with the highest is overwritten. The files that were kept first stay, because they
  // are likely to hold the most events.
  let number = 1;
  while (number < MAX_FILES_KEPT_ASIDE && (await lstatIfExists(`${path}.replaced-${number}`))) number += 1;
  const keptAs = `${path}.replaced-${number}`;
  await rename(path, keptAs);
  return keptAs;
}

/** A file that cannot be opened counts as unlocked, because an exporter of the same user could not open it either. */
async function isLocked(path: string, lock: FileLocker): Promise<boolean> {
  const file = await open(path, "r").catch((error: unknown) => {
    if (errorCodeOf(error) === "EACCES") return undefined;
    throw error;
  });
  try {
    return file !== undefined && !lock(file.fd);
  } finally {
    await file?.close();
  }
}

async function lstatIfExists(path: string): Promise<Stats | undefined> {
  return lstat(path).catch((error: unknown) => {
    if (errorCodeOf(error) === "ENOENT") return undefined;
    throw error;
  });
}

/** Starts a new line first, because a power failure can truncate the last one. */
export async function appendEntry(file: FileHandle, entry: JournalFileEntry | PatchEntry): Promise<void> {
  await file.appendFile(`\n${JSON.stringify(entry)}`);
}

/**
 * Sets the modification time to 0, to tell the next process that a write failed. That works on a full disk, and the next
 * write undoes it.
 */
export async function markJournalStale(file: FileHandle): Promise<void> {
  await file.utimes(STALE_MARKER_MTIME, STALE_MARKER_MTIME);
}

/** Replaces the file atomically. */
export async function replaceJournal(path: string, entry: JournalFileEntry, lock: FileLocker): Promise<FileHandle> {
  await mkdir(dirname(path), { recursive: true, mode: 0o750 });
  const temporary = `${path}.tmp`;
  const file = await openLocked(temporary, lock);
  try {
    await file.truncate();
    await file.appendFile(`${HEADER_PREFIX}}`);
    for (let start = 0; start < entry.events.length; start += EVENTS_PER_LINE) {
      const events = entry.events.slice(start, start + EVENTS_PER_LINE);
      await appendEntry(file, { events, saved: undefined });
    }
    await appendEntry(file, { events: [], saved: entry.saved });
    await file.sync();
    await rename(temporary, path);
    // Ignore errors, because the rename has succeeded, and some file systems cannot sync a folder.
    await syncFolder(dirname(path)).catch(() => undefined);
    return file;
  } catch (error) {
    await file.close();
    // A temporary file that is left behind would keep a full disk full.
    await rm(temporary, { force: true });
    throw error;
  }
}

/**
 * Opens or creates a file without changing it, because another exporter may be writing it. A symbolic link is refused,
 * because it can lead to any file.
 */
async function openLocked(path: string, lock: FileLocker): Promise<FileHandle> {
  const file = await open(path, constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW, FILE_MODE);
  try {
    if (!lock(file.fd)) throw new Error(IN_USE_ERROR);
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}

/** Without a sync of its folder, a power failure can undo a rename, and with it all that was appended to the new file. */
async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, "r");
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

async function regularFileExists(path: string): Promise<boolean> {
  try {
    const found = await stat(path);
    if (found.isFile()) return true;
    const kind = found.isDirectory() ? "a directory" : "not a regular file";
    throw new UsageError(`--journal.path=${path} is ${kind}; name a file`);
  } catch (error) {
    if (errorCodeOf(error) === "ENOENT") return false;
    throw error;
  }
}

/** Falls back on opening the file read-only, so that a journal on a read-only disk can still be restored. */
async function openForAppending(path: string): Promise<{ file: FileHandle; isWritable: boolean }> {
  try {
    const file = await open(path, constants.O_RDWR | constants.O_APPEND);
    return { file, isWritable: true };
  } catch {
    return { file: await open(path, "r"), isWritable: false };
  }
}

/**
 * Keeps the damaged file as PATH.damaged. A hard link needs no free space, and the journal stays locked until it is
 * replaced. If PATH is a symbolic link, only that link is kept, so it is PATH that has to be replaced, and not its target.
 */
async function keepDamagedFile(path: string): Promise<string> {
  const keptAs = `${path}.damaged`;
  await rm(keptAs, { force: true });
  await link(path, keptAs);
  return keptAs;
}

/** Reads the start of the file, which a power failure or a bad sector can have filled with zeroes. */
async function classifyFileStart(file: FileHandle, path: string): Promise<"header" | "empty" | "damaged"> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(START_BYTES), { position: 0 });
  const start = buffer.toString("latin1", 0, bytesRead);
  if (start === "") return "empty";
  if (start.startsWith(HEADER_PREFIX)) return "header";
  // `echo >FILE` leaves a line break, and an exporter that writes on at its old position leaves zeroes after that.
  const isBlank = /^\n?\0*$/.test(start.slice(0, HEADER_PREFIX.length));
  const { size } = await file.stat();
  if ((isBlank || HEADERLESS_START.test(start)) && size <= MAX_DAMAGED_FILE_BYTES) return "damaged";
  throw new UsageError(`--journal.path=${path} is not a journal of this exporter; name another file`);
}
