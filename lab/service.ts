// A daemon that can be started, frozen, stopped and killed repeatedly.
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { Machine } from "./machine.ts";
import { collect, kill } from "./process.ts";
import { until } from "./until.ts";

export interface Service {
  /** undefined if it is not running. */
  readonly pid: number | undefined;
  readonly stderr: string;
  /** How it crashed, or failed after it had answered, each time. */
  readonly failures: readonly string[];
  /** Resolves when it answers. */
  readonly start: () => Promise<void>;
  /** Its connections stay open. */
  readonly freeze: () => boolean;
  readonly thaw: () => boolean;
  readonly kill: () => Promise<void>;
  /** Sends SIGTERM. Resolves with the exit code, or null if a signal ended it. */
  readonly stop: () => Promise<number | null>;
}

const SENT_SIGNALS: readonly NodeJS.Signals[] = ["SIGKILL", "SIGTERM"];

/**
 * @param isReady throws or returns false until the daemon answers
 * @param stopDependents stops what systemd would stop before it
 */
export function createService(
  machine: Pick<Machine, "name" | "spawn">,
  command: readonly string[],
  isReady: () => Promise<boolean>,
  name = command[0],
  stopDependents?: () => Promise<void>,
): Service {
  const title = `${name} on ${machine.name}`;
  let child: ChildProcess | undefined;
  let stderr = () => "";
  const failures: string[] = [];

  function running(): ChildProcess | undefined {
    const hasEnded = child?.exitCode !== null || child.signalCode !== null;
    return hasEnded ? undefined : child;
  }
  function get(): ChildProcess {
    const found = running();
    if (found !== undefined) return found;
    throw new Error(`${title} is not running`);
  }
  return {
    get pid() {
      return running()?.pid;
    },
    get stderr() {
      return stderr();
    },
    failures,
    async start(): Promise<void> {
      if (running() !== undefined) throw new Error(`${title} is already running`);
      child = machine.spawn(command, { stdio: ["ignore", "ignore", "pipe"] });
      stderr = collect(child.stderr);
      let hasAnswered = false;
      child.once("close", (code, signal) => {
        const hasCrashed = signal !== null && !SENT_SIGNALS.includes(signal);
        if (!hasCrashed && !(hasAnswered && code)) return;
        const failure = `${title} ended with ${signal ?? `exit code ${code}`}: ${stderr().slice(-2000)}`;
        failures.push(failure);
        // A test that fails because of it would not show the cause.
        if (hasCrashed) console.error(failure);
      });
      await until(`${title} answers`, async () => {
        return running() === undefined || (await isReady());
      });
      hasAnswered = running() !== undefined;
      if (hasAnswered) return;
      throw new Error(`${title} exited: ${stderr()}`);
    },
    freeze: () => get().kill("SIGSTOP"),
    thaw: () => get().kill("SIGCONT"),
    kill: () => kill(get()),
    async stop(): Promise<number | null> {
      const stopped = get();
      const exit = once(stopped, "exit");
      if (stopDependents !== undefined) {
        stopped.kill("SIGCONT");
        await stopDependents();
      }
      stopped.kill("SIGTERM");
      // Like systemd: a frozen process would never exit.
      stopped.kill("SIGCONT");
      await exit;
      return stopped.exitCode;
    },
  };
}
