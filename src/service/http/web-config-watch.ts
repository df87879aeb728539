// Reloads the web config when it, or a certificate or key in it, changes.
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { UsageError } from "../../config/usage-error.ts";
import { readBytes, readFailure } from "../../config/files/read.ts";
import {
  openToAll,
  readWebConfig,
  type WebConfig,
} from "../../config/web/web-config.ts";
import type { Log } from "../../runtime/log.ts";
import { errorText } from "../../text.ts";

export interface WebConfigWatch {
  /** The last valid web config. */
  readonly current: () => WebConfig;
  /** Messages for operators. Only the log has the details, because the status may be readable without a login. */
  readonly problems: () => readonly string[];
  readonly close: () => void;
}

const OUTDATED =
  "The web config is invalid, so the last valid one is still used: see the log";

/** Rejects with a `UsageError` if the web config is invalid at the start. */
export async function watchWebConfig(
  path: string | undefined,
  checkIntervalMs: number,
  log: Log,
  onChange: () => Promise<void>,
): Promise<WebConfigWatch> {
  let config = path === undefined ? openToAll : await readWebConfig(path);
  let problem: string | undefined;
  let seen: FileContents = config.files;
  let isClosed = false;

  async function check(file: string): Promise<void> {
    const now = await readFiles(config.files.keys());
    // Wait until two checks read the same. Certificate and key are rarely replaced at the same moment, and an editor
    // may not have finished writing.
    const isSettled = isDeepStrictEqual(now, seen);
    const isNew =
      !isDeepStrictEqual(now, config.files) || problem !== undefined;
    seen = now;
    if (!isSettled || !isNew) return;
    try {
      const next = await readWebConfig(file);
      if (isOpen(next) && !isOpen(config)) {
        // A full disk can truncate an edited file. That must not disable authentication.
        throw new UsageError(
          `${file} has neither TLS nor users any more; restart the exporter to use it like that`,
        );
      }
      config = next;
      seen = next.files;
      problem = undefined;
      log.info({ file }, "Web config reloaded");
      await onChange();
    } catch (error) {
      const message = `Web config is invalid, keeping the last valid one: ${errorText(error)}`;
      if (message !== problem) log.error(message);
      problem = message;
    }
  }

  async function watch(file: string): Promise<void> {
    while (!isClosed) {
      await check(file);
      await sleep(checkIntervalMs, undefined, { ref: false });
    }
  }
  if (path !== undefined) void watch(path);
  return {
    current: () => config,
    problems: () => (problem === undefined ? [] : [OUTDATED]),
    close() {
      isClosed = true;
    },
  };
}

/** By path. A text says why the file cannot be read. */
type FileContents = ReadonlyMap<string, Buffer | string>;

async function readFiles(paths: Iterable<string>): Promise<FileContents> {
  const contents = new Map<string, Buffer | string>();
  for (const path of paths) {
    contents.set(path, await readBytes(path).catch(readFailure));
  }
  return contents;
}

function isOpen({ tls, users }: WebConfig): boolean {
  return tls === undefined && users.size === 0;
}
