// Reads the configuration files again and applies them. An invalid one changes nothing.
import { type Config, settingsOf } from "../config/config.ts";
import type { Log } from "../runtime/log.ts";
import { errorText } from "../text.ts";

export interface Reloader {
  /** Resolves with the reason if the configuration was refused. Never rejects. */
  readonly reload: () => Promise<string | undefined>;
  /** Whether the last attempt succeeded, be it the start. */
  readonly isLoaded: () => boolean;
  /** Messages for operators. They lack the reason, because the status may be readable without a login. */
  readonly problems: () => readonly string[];
}

export interface ReloaderDeps {
  readonly read: () => Promise<Config>;
  readonly apply: (config: Config) => Promise<void>;
  readonly log: Log;
}

const ADVICE =
  'Run "votequorum-exporter --config.check", correct the file, and reload.';

/** @param startError why the exporter has started without its configuration file, if it has */
export function createReloader(
  startError: string | undefined,
  { read, apply, log }: ReloaderDeps,
): Reloader {
  let problem: string | undefined;
  let hasFile = startError === undefined;
  let latest: Promise<string | undefined> = Promise.resolve(undefined);
  let isWaiting = false;

  function refuse(reason: string): void {
    const effect = hasFile
      ? "the previous one is still used"
      : "its receivers are not notified";
    log.error(`The configuration is invalid, so ${effect}: ${reason}`);
    problem = `The configuration is invalid, so ${effect}. ${ADVICE}`;
  }

  async function load(): Promise<string | undefined> {
    isWaiting = false;
    try {
      const config = await read();
      await apply(config);
      for (const warning of config.warnings) log.warn(warning);
      log.info(settingsOf(config), "Configuration reloaded");
      problem = undefined;
      hasFile = true;
      return undefined;
    } catch (error) {
      refuse(errorText(error));
      return errorText(error);
    }
  }

  if (startError !== undefined) refuse(startError);
  return {
    reload() {
      // A read that is under way may have missed the change, so another one follows it. Further requests share that one,
      // and do not pile up on a stuck disk.
      if (!isWaiting) latest = latest.then(load);
      isWaiting = true;
      return latest;
    },
    isLoaded: () => problem === undefined,
    problems: () => (problem === undefined ? [] : [problem]),
  };
}
