// A symbolic link at the journal's path stays for as long as it leads to the open journal, and its target can be written.
// Otherwise the journal takes its place, because the next start has to find the journal at that path.
import { type FileHandle, lstat, realpath, stat } from "node:fs/promises";

export async function isSymlink(path: string): Promise<boolean> {
  const found = await lstat(path).catch(() => undefined);
  return found?.isSymbolicLink() === true;
}

/** This becomes false if somebody moves or deletes the file, changes a link to it, or mounts a disk over it. */
export async function leadsTo(path: string, file: FileHandle): Promise<boolean> {
  const found = await stat(path).catch(() => undefined);
  const { dev, ino } = await file.stat();
  return found?.dev === dev && found.ino === ino;
}

/**
 * Runs `create` for the target of the link at `path`. Returns undefined if that fails, as on a full disk, or if the target
 * is not the open journal, and so has not been read.
 */
export async function tryAtTarget<Result>(
  path: string,
  file: FileHandle,
  create: (target: string) => Promise<Result>,
): Promise<Result | undefined> {
  try {
    const target = await realpath(path);
    return (await leadsTo(target, file)) ? await create(target) : undefined;
  } catch {
    return undefined;
  }
}
