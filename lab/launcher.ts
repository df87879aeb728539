// Starts the program as users do: through packaging/start.sh.
import { execFileSync } from "node:child_process";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import type { Machine } from "./machine.ts";
import { type Outcome, outcomeOf, SEARCH_PATH } from "./process.ts";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

const changedSources = execFileSync("find", [`${ROOT}src`, "-type", "f", "-newer", `${ROOT}dist/main.js`], {
  encoding: "utf8",
});
if (changedSources !== "") {
  throw new Error("dist/ is older than src/: run `npm run build:ts`");
}

export interface LaunchOptions {
  /** The start.sh of another checkout or of an installed package. */
  readonly launcher?: string;
  /** The path of a file named `node`. Default: the Node.js of this process. */
  readonly nodeBinary?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** A command that runs the launcher, such as `asUser()`. */
  readonly wrapper?: readonly string[];
}

/** The words that stand for `votequorum-exporter`. */
export function launchCommand({
  launcher = `${ROOT}packaging/start.sh`,
  nodeBinary = process.execPath,
  env = {},
  wrapper = [],
}: LaunchOptions = {}): readonly string[] {
  const PATH = `${dirname(nodeBinary)}:${env["PATH"] ?? SEARCH_PATH}`;
  // If this host has the package, a test or the demo would otherwise notify its receivers.
  const CONFIGURATION_DIRECTORY = "/nonexistent";
  const variables = Object.entries({ CONFIGURATION_DIRECTORY, ...env, PATH }).map(
    ([name, value]) => `${name}=${value}`,
  );
  return [...wrapper, "env", ...variables, launcher];
}

/** Runs a command such as `["why", "--json"]`. Resolves whatever its exit code. */
export function runCommand(machine: Machine, args: readonly string[], options: LaunchOptions = {}): Promise<Outcome> {
  const command = [...launchCommand(options), ...args];
  return outcomeOf(machine.spawn(command, { stdio: ["ignore", "pipe", "pipe"] }));
}
