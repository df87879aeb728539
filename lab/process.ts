// Processes that end with this one, even if it is killed.
import { type ChildProcess, spawn as spawnChild, type SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { resolve } from "node:path";

/** corosync and ip are in sbin, which is not in the PATH of all users. */
const HOST_PATH = `${process.env["PATH"]}:/usr/sbin:/sbin`;

/** For each process. With COROSYNC_PREFIX, it finds the daemon, tools and libraries there first. */
export const SEARCH_VARIABLES = searchVariables(process.env["COROSYNC_PREFIX"] ?? "");
export const SEARCH_PATH = SEARCH_VARIABLES.PATH;

function searchVariables(prefix: string): { readonly PATH: string; readonly LD_LIBRARY_PATH?: string } {
  if (prefix === "") return { PATH: HOST_PATH };
  const folders = (...names: readonly string[]) => names.map((name) => resolve(prefix, name)).join(":");
  // Otherwise the host's corosync would pass for the one that was asked for.
  if (!existsSync(folders("sbin/corosync"))) {
    throw new Error(`COROSYNC_PREFIX=${prefix}: expected a folder with sbin/corosync`);
  }
  return { PATH: `${folders("sbin", "bin")}:${HOST_PATH}`, LD_LIBRARY_PATH: folders("lib", "lib64") };
}

// The kernel sends the signal when the parent ends. Check whether it has already ended before.
const ORPHAN_CHECK = '[ "$PPID" = "$0" ] && exec "$@"';

/** Children of the command are not killed, so it should `exec` them. */
export function spawn(command: readonly string[], options: SpawnOptions = {}): ChildProcess {
  const wrapper = ["--pdeathsig", "KILL", "sh", "-c", ORPHAN_CHECK];
  return spawnChild("setpriv", [...wrapper, String(process.pid), ...command], {
    ...options,
    env: { ...process.env, ...SEARCH_VARIABLES },
    // So that Ctrl-C only reaches this process.
    detached: true,
  });
}

/** Resolves when the process has ended. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.kill("SIGKILL")) await once(child, "exit");
}

export interface Outcome {
  /** null if a signal ended the process. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Resolves when the process has ended and its output is read. */
export async function outcomeOf(child: ChildProcess): Promise<Outcome> {
  const stdout = collect(child.stdout);
  const stderr = collect(child.stderr);
  await once(child, "close");
  return { exitCode: child.exitCode, stdout: stdout(), stderr: stderr() };
}

/**
 * Runs a shell script. Resolves with its standard output, and rejects with its standard error if a command fails.
 * @param wrapper a command that runs the shell, such as nsenter
 */
export async function run(script: string, wrapper: readonly string[] = []): Promise<string> {
  const child = spawn([...wrapper, "sh", "-ec", script], { stdio: ["ignore", "pipe", "pipe"] });
  const { exitCode, stdout, stderr } = await outcomeOf(child);
  if (exitCode === 0) return stdout;
  const reason = child.signalCode ?? `exit code ${exitCode}`;
  const output = (stderr || stdout).trim();
  throw new Error(`\`${script}\` failed with ${reason}: ${output}`);
}

/** Returns the last megabyte of a stream. */
export function collect(stream: ChildProcess["stdout"]): () => string {
  let text = "";
  stream?.setEncoding("utf8").on("data", (chunk: string) => {
    text = (text + chunk).slice(-1_000_000);
  });
  return () => text;
}
