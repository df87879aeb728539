// Keeps a copy of the last valid configuration file, with its secrets and certificates, as a fallback if the file cannot
// be used at startup. The copy is not part of the journal, because people share journals with others.
import { mkdir, open, rename, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { readBytes } from "../config/files/read.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { allReceivers, readReceiversFile, type ReceiversFile } from "../config/receivers/receivers-file.ts";

/** This size allows for the largest configuration file plus several CA bundles, and still fits into the heap. */
const MAX_CONFIG_COPY_KIB = 8 * 1_024;

/** The content of each file in Base64, by path. */
const configCopySchema = v.object({ files: v.record(v.string(), v.string()) });

export function configCopyPath(journalPath: string): string {
  return join(dirname(journalPath), "last-valid-config.json");
}

/** Saves the copy, or removes it if the configuration file is missing or empty. */
export async function saveConfigCopy(copyPath: string, file: ReceiversFile | undefined): Promise<void> {
  const draftPath = `${copyPath}.new`;
  await rm(draftPath, { force: true });
  if (file === undefined || hasNoSettings(file)) return rm(copyPath, { force: true });
  const files = [...file.files]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, bytes]) => [path, bytes.toString("base64")] as const);
  const text = JSON.stringify({ files: Object.fromEntries(files) });
  if (text.length > MAX_CONFIG_COPY_KIB * 1_024) throw new Error(`it would be larger than ${MAX_CONFIG_COPY_KIB} KiB`);
  if (text === (await readOwnedFile(copyPath).catch(() => undefined))) return;
  await mkdir(dirname(copyPath), { recursive: true });
  const draft = await open(draftPath, "wx", 0o600);
  try {
    await draft.writeFile(text);
    await draft.sync();
  } finally {
    await draft.close();
  }
  await rename(draftPath, copyPath);
}

/** Rejects unless there is an intact copy of the file at `path`. */
export async function readConfigCopy(copyPath: string, path: string, env: Environment): Promise<ReceiversFile> {
  const { files } = v.parse(configCopySchema, JSON.parse(await readOwnedFile(copyPath)));
  let isLoaded = false;
  const file = await readReceiversFile(path, env, {
    read(name) {
      // Receivers call this again later, because a secret may have been renewed, so those calls read the real file. If that
      // fails, a receiver keeps the secret that it got from the copy.
      if (isLoaded) return readBytes(name);
      const content = files[name];
      return content === undefined
        ? Promise.reject(new Error("it is not in the copy"))
        : Promise.resolve(Buffer.from(content, "base64"));
    },
  });
  isLoaded = true;
  return file;
}

/** Whether a file configures nothing. Labels and relabel rules count, because they also apply to receivers from flags. */
export function hasNoSettings(file: ReceiversFile): boolean {
  const { externalLabels, relabelRules = [] } = file;
  return [allReceivers(file), Object.keys(externalLabels), relabelRules].every(({ length }) => length === 0);
}

/** Reads a file only if this user owns it. In a shared folder, another user could otherwise plant their own receivers. */
async function readOwnedFile(path: string): Promise<string> {
  const { uid } = await stat(path);
  if (uid !== process.geteuid?.()) throw new Error("it has another owner");
  return (await readBytes(path, MAX_CONFIG_COPY_KIB)).toString();
}
