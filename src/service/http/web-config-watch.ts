// Reloads the web config when it, or a certificate or key in it, changes.
import { unwatchFile, watchFile } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { UsageError } from "../../config/usage-error.ts";
import { readBytes, readErrorText } from "../../config/files/read.ts";
import { unrestrictedWebConfig, readWebConfig, type WebConfig } from "../../config/web/web-config.ts";
import { createSerialTask } from "../../runtime/background.ts";
import type { Log } from "../../runtime/log.ts";
import { errorText } from "../../text.ts";

interface WebConfigWatch {
  /** The last valid web config. */
  readonly current: () => WebConfig;
  /** Messages for operators. Only the log has the details, because the status may be readable without a login. */
  readonly problems: () => readonly string[];
  readonly close: () => void;
}

const INVALID_CONFIG_MESSAGE =
  "The web config is invalid, so the last valid one is still used: see the log. The exporter would not start with it.";

/** Rejects with a `UsageError` if the web config is invalid at the start. */
export async function watchWebConfig(
  path: string | undefined,
  checkIntervalMs: number,
  log: Log,
  onChange: () => void,
): Promise<WebConfigWatch> {
  let config = path === undefined ? unrestrictedWebConfig : await readWebConfig(path);
  let problem: string | undefined;
  /**
   * The file contents at the previous check. Starting a watch resets this to undefined to force another check, because
   * the watch misses a change made just before it starts.
   */
  let seen: FileContents | undefined;
  let watched: readonly string[] = [];
  let isClosed = false;

  /** Reloads the files if they have changed. Resolves with true if they are stable and match the config in use. */
  async function check(file: string): Promise<boolean> {
    const now = await readFiles(config.files.keys());
    // Wait until two checks read the same. Certificate and key are rarely replaced at the same moment, and an editor
    // may not have finished writing.
    const isSettled = isDeepStrictEqual(now, seen);
    const isNew = !isDeepStrictEqual(now, config.files) || problem !== undefined;
    seen = now;
    if (isSettled && isNew) await reload(file);
    return isSettled && !isNew;
  }

  async function reload(file: string): Promise<void> {
    try {
      const next = await readWebConfig(file);
      if (hasNeitherTlsNorUsers(next) && !hasNeitherTlsNorUsers(config)) {
        // An empty file is a valid config without TLS or login. Refuse to switch to that, because a full disk can
        // truncate a file while it is being saved.
        throw new UsageError(`${file} has neither TLS nor users any more; restart the exporter to use it like that`);
      }
      config = next;
      watchFiles();
      problem = undefined;
      log.info({ file }, "Web config reloaded");
      onChange();
    } catch (error) {
      const message = `Web config is invalid, keeping the last valid one: ${errorText(error)}`;
      if (message !== problem) log.error(message);
      problem = message;
    }
  }

  const checking = createSerialTask(async () => {
    while (path !== undefined && !isClosed && !(await check(path)))
      await sleep(checkIntervalMs, undefined, { ref: false });
  });

  /**
   * `watchFile()` compares the results of stat(2) without running any JavaScript. Unlike inotify, it notices a symbolic
   * link with a new target, and what another node writes to /etc/pve.
   */
  function watchFiles(): void {
    for (const file of watched) unwatchFile(file, checking.start);
    watched = isClosed ? [] : [...config.files.keys()];
    const options = { interval: checkIntervalMs, persistent: false };
    for (const file of watched) watchFile(file, options, checking.start);
    seen = undefined;
  }

  watchFiles();
  checking.start();
  return {
    current: () => config,
    problems: () => (problem === undefined ? [] : [INVALID_CONFIG_MESSAGE]),
    close() {
      isClosed = true;
      watchFiles();
    },
  };
}

/** The contents of files by path. For a file that cannot be read, the value is the error message. */
type FileContents = ReadonlyMap<string, Buffer | string>;

async function readFiles(paths: Iterable<string>): Promise<FileContents> {
  const contents = new Map<string, Buffer | string>();
  for (const path of paths) {
    contents.set(path, await readBytes(path).catch(readErrorText));
  }
  return contents;
}

function hasNeitherTlsNorUsers({ tls, users }: WebConfig): boolean {
  return tls === undefined && users.size === 0;
}
