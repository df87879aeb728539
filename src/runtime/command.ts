// What all commands have in common. Each has a file with its name, which exports `command`.
import type { CommandLine, Environment } from "../config/flags/command-line.ts";
import type { CommandName, FlagsOf, flagTable } from "../config/flags/flag-table.ts";

export interface Command<Name extends CommandName> {
  readonly flags: (typeof flagTable)[Name];
  /** Returns the exit code. */
  readonly run: (line: CommandLine<FlagsOf<Name>>, deps: CommandDeps) => Promise<number>;
  /** Whether the command runs as a service with these flags. Warnings about the command line then go to its log. */
  readonly hasLog?: (flags: FlagsOf<Name>) => boolean;
  /**
   * Whether the command is a plugin for Nagios and Icinga. A usage error is then UNKNOWN, because exit code 2 would mean
   * CRITICAL.
   */
  readonly isPlugin?: boolean;
}

export interface CommandDeps {
  readonly env: Environment;
  /** Folder of the native addons. */
  readonly addonDirectory: string;
  readonly build: { readonly version: string; readonly revision: string };
  readonly print: (line: string) => void;
  /** The terminal that shows what is printed. Returns undefined for a pipe or a file. */
  readonly terminal?: () => Terminal | undefined;
}

export interface Terminal {
  readonly columns: number;
  readonly rows: number;
  /** Whether standard input is a terminal too, so that somebody can press a key. */
  readonly hasKeyboard: boolean;
}
