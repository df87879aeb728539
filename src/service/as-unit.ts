// Runs `--config.check` under the conditions of the systemd service: with its flags, its user and its sandbox.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { readBytes, readErrorText, type ReadFile } from "../config/files/read.ts";
import { sandboxRules, explainHiddenBySandbox } from "../config/files/sandbox.ts";
import type { Environment } from "../config/flags/command-line.ts";
import {
  environmentFileMistakes,
  parseEnvironmentFile,
  SERVICE_NAME,
  splitWords,
  type SystemdUnit,
} from "../config/flags/environment-file.ts";
import { UsageError } from "../config/usage-error.ts";

/**
 * This variable passes the unit's sandbox settings to the child process that runs the check. As the service's user, the
 * child cannot query systemd on a host without D-Bus.
 */
const SANDBOX_VARIABLE = "VOTEQUORUM_EXPORTER_SANDBOX";
const TOOL_TIMEOUT_MS = 5_000;

interface UnitContext {
  /** The flags from ARGS. */
  readonly argv: readonly string[];
  readonly env: Environment;
  /** Reads a file, but rejects if the service's sandbox would hide it. */
  readonly read: ReadFile;
}

/** Returns the exit code, or rejects as `check` does. */
export async function runCheckAsService(
  unit: SystemdUnit,
  env: Environment,
  check: (start: UnitContext) => Promise<void>,
): Promise<number> {
  // The child process that runs as the service's user inherits the unit's variables, because it may be unable to read the
  // environment files itself.
  const hasVariables = env["USER"] === unit.user && env["ARGS"] !== undefined;
  const files = hasVariables ? [] : unit.environmentFiles.filter(existsSync);
  const variables = readEnvironmentFiles(files);
  const ARGS = (hasVariables ? env : variables)["ARGS"] ?? "";
  const unitEnv = { ...env, ...variables, ARGS };
  if (files.length > 0 && canRunAsUnitUser(unit)) return rerunAsUnitUser(unit, unitEnv);
  await check({ argv: splitWords(ARGS), env: unitEnv, read: createSandboxedReader(env[SANDBOX_VARIABLE] ?? "") });
  return 0;
}

function readEnvironmentFiles(paths: readonly string[]): Readonly<Record<string, string>> {
  const files = paths.map((path) => ({ path, text: readText(path) }));
  const [mistake] = environmentFileMistakes(files);
  if (mistake !== undefined) throw new UsageError(mistake);
  return Object.fromEntries(files.flatMap(({ text }) => Object.entries(parseEnvironmentFile(text))));
}

function readText(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new UsageError(`Cannot read ${path}: ${readErrorText(error)}`);
  }
}

/** The unit's user may not exist on a host where the exporter was installed without the package. */
function canRunAsUnitUser({ user }: SystemdUnit): boolean {
  return process.geteuid?.() === 0 && programOutput("id", user) !== "";
}

/**
 * Runs this command again as the service's user, because root can read files that the service cannot, and returns the
 * exit code. It needs a new process, because Node.js refuses setuid() where libuv may use io_uring, as on Debian 13.
 */
function rerunAsUnitUser({ name, user }: SystemdUnit, env: Environment): number {
  // Add the group votequorum-exporter to the user's own groups, because the node and qnetd services both run with it.
  const groups = `${programOutput("id", "-G", user)} ${programOutput("id", "-g", SERVICE_NAME)}`.trim().split(" ");
  const identity = [`--reuid=${user}`, `--regid=${programOutput("id", "-g", user)}`, `--groups=${groups.join()}`];
  const sandbox = programOutput("systemctl", "show", "--property=ProtectHome,PrivateTmp", name);
  // Without the launcher's flags for Node.js, an early SIGUSR1 would open the debugger of the new process.
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const { status, error } = spawnSync("setpriv", [...identity, ...command], {
    env: { ...env, USER: user, [SANDBOX_VARIABLE]: sandbox },
    cwd: "/",
    stdio: "inherit",
  });
  if (error !== undefined) throw error;
  return status ?? 1;
}

/** Returns "" if the program fails. */
function programOutput(program: string, ...args: readonly string[]): string {
  const { status, stdout } = spawnSync(program, args, { encoding: "utf8", timeout: TOOL_TIMEOUT_MS });
  return status === 0 ? stdout.trim() : "";
}

function createSandboxedReader(settings: string): ReadFile {
  const rules = sandboxRules.filter(({ setting }) => settings.split("\n").includes(setting));
  return async (path, maxKib) => {
    const hidden = await explainHiddenBySandbox(path, rules);
    if (hidden !== undefined) throw new Error(hidden);
    return readBytes(path, maxKib);
  };
}
