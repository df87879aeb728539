// The flags of HTTP server and log, for the exporter and for `qnetd`.
import type { CommandLine, Environment } from "./command-line.ts";
import type { FlagsOf } from "./flag-table.ts";
import { type ListenAddress, systemdSockets } from "./listen-address.ts";

type ServerFlags = FlagsOf<"exporter"> | FlagsOf<"qnetd">;

export interface ServerConfig {
  /** `--config.check`: check flags and files, then exit. */
  readonly isCheck: boolean;
  readonly listen: readonly ListenAddress[];
  readonly telemetryPath: string;
  readonly webConfigFile: string | undefined;
  readonly logLevel: ServerFlags["log.level"];
  readonly logFormat: ServerFlags["log.format"];
  /** Warnings about settings that are valid, but probably not intended. */
  readonly warnings: readonly string[];
}

export function readServerFlags({ flags, warnings }: CommandLine<ServerFlags>, env: Environment): ServerConfig {
  const isCheck = flags["config.check"];
  // systemd passes its sockets only to the service, not to --config.check.
  const isSocketUnit = flags["web.systemd-socket"] && !isCheck;
  return {
    isCheck,
    listen: isSocketUnit ? systemdSockets(env) : flags["web.listen-address"],
    telemetryPath: flags["web.telemetry-path"],
    webConfigFile: flags["web.config.file"],
    logLevel: flags["log.level"],
    logFormat: flags["log.format"],
    warnings,
  };
}
