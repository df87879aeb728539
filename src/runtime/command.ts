// What all commands have in common. Each has a file with its name, which exports `command`.
import type {
  CommandLine,
  Environment,
  Syntax,
} from "../config/flags/command-line.ts";

export interface Command {
  /** Its entry in `flagTable`. */
  readonly flags: Syntax;
  /** Returns the exit code. */
  readonly run: (line: CommandLine, deps: CommandDeps) => Promise<number>;
  /** Whether Nagios and Icinga run it: then a usage error is UNKNOWN, because exit code 2 would mean CRITICAL. */
  readonly isPlugin?: boolean;
}

export interface CommandDeps {
  readonly env: Environment;
  /** Folder of the native addons. */
  readonly addonDirectory: string;
  readonly build: { readonly version: string; readonly revision: string };
  readonly print: (line: string) => void;
}
