// Runs `--config.check` under the conditions of the systemd service: with its flags, its user and its sandbox.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { readBytes, readFailure, type ReadFile } from "../config/files/read.ts";
import { sandboxRules, whyHidden } from "../config/files/sandbox.ts";
import type { Environment } from "../config/flags/command-line.ts";
import {
  parseEnvironmentFile,
  SERVICE,
  splitWords,
  type Unit,
} from "../config/flags/environment-file.ts";
import { UsageError } from "../config/usage-error.ts";

/**
 * This variable passes the unit's sandbox settings to the child process that runs the check. As the service's user, the
 * child cannot query systemd on a host without D-Bus.
 */
const SANDBOX_VARIABLE = "VOTEQUORUM_EXPORTER_SANDBOX";
const TOOL_TIMEOUT_MS = 5_000;

interface UnitStart {
  /** The flags from ARGS. */
  readonly argv: readonly string[];
  readonly env: Environment;
  /** Reads a file, but rejects if the service's sandbox would hide it. */
  readonly read: ReadFile;
}

/** Returns the exit code, or rejects as `check` does. */
export async function checkAsUnit(
  unit: Unit,
  env: Environment,
  check: (start: UnitStart) => Promise<void>,
): Promise<number> {
  // The child process that runs as the service's user inherits the unit's variables, because it may be unable to read the
  // environment files itself.
  const hasVariables = env["USER"] === unit.user && env["ARGS"] !== undefined;
  const files = hasVariables ? [] : unit.environmentFiles.filter(existsSync);
  const variables = Object.fromEntries(
    files.flatMap((path) => Object.entries(readEnvironmentFile(path))),
  );
  const ARGS = (hasVariables ? env : variables)["ARGS"] ?? "";
  const unitEnv = { ...env, ...variables, ARGS };
  if (files.length > 0 && canRunAsUnitUser(unit))
    return runAgainAs(unit, unitEnv);
  await check({
    argv: splitWords(ARGS),
    env: unitEnv,
    read: inSandbox(env[SANDBOX_VARIABLE] ?? ""),
  });
  return 0;
}

function readEnvironmentFile(path: string): Readonly<Record<string, string>> {
  try {
    return parseEnvironmentFile(readFileSync(path, "utf8"));
  } catch (error) {
    throw new UsageError(`Cannot read ${path}: ${readFailure(error)}`);
  }
}

/** The unit's user may not exist on a host where the exporter was installed without the package. */
function canRunAsUnitUser({ user }: Unit): boolean {
  return process.geteuid?.() === 0 && outputOf("id", user) !== "";
}

/**
 * Runs this command again as the service's user, because root can read files that the service cannot, and returns the
 * exit code. It needs a new process, because Node.js refuses setuid() where libuv may use io_uring, as on Debian 13.
 */
function runAgainAs({ name, user }: Unit, env: Environment): number {
  // Add the group votequorum-exporter to the user's own groups, because the node and qnetd services both run with it.
  const groups =
    `${outputOf("id", "-G", user)} ${outputOf("id", "-g", SERVICE)}`
      .trim()
      .split(" ");
  const identity = [
    `--reuid=${user}`,
    `--regid=${outputOf("id", "-g", user)}`,
    `--groups=${groups.join()}`,
  ];
  const sandbox = outputOf(
    "systemctl",
    "show",
    "--property=ProtectHome,PrivateTmp",
    name,
  );
  const { status, error } = spawnSync(
    "setpriv",
    [...identity, ...process.argv],
    {
      env: { ...env, USER: user, [SANDBOX_VARIABLE]: sandbox },
      cwd: "/",
      stdio: "inherit",
    },
  );
  if (error !== undefined) throw error;
  return status ?? 1;
}

/** Returns "" if the program fails. */
function outputOf(program: string, ...args: readonly string[]): string {
  const { status, stdout } = spawnSync(program, args, {
    encoding: "utf8",
    timeout: TOOL_TIMEOUT_MS,
  });
  return status === 0 ? stdout.trim() : "";
}

function inSandbox(settings: string): ReadFile {
  const rules = sandboxRules.filter(({ setting }) =>
    settings.split("\n").includes(setting),
  );
  return async (path, maxKib) => {
    const hidden = await whyHidden(path, rules);
    if (hidden !== undefined) throw new Error(hidden);
    return readBytes(path, maxKib);
  };
}
