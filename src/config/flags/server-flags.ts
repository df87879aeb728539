// The flags of HTTP server and log, for the exporter and for `qnetd`.
import {
  type CommandLine,
  type Environment,
  type Format,
  oneOf,
  textOf,
  valueOf,
  valuesOf,
} from "./command-line.ts";
import {
  type ListenAddress,
  listenAddress,
  systemdSockets,
} from "./listen-address.ts";

export interface ServerConfig {
  /** `--config.check`: check flags and files, then exit. */
  readonly isCheck: boolean;
  readonly listen: readonly ListenAddress[];
  readonly telemetryPath: string;
  readonly webConfigFile: string | undefined;
  readonly logLevel: "debug" | "info" | "warn" | "error";
  readonly logFormat: "logfmt" | "json";
  /** What is valid, but probably not meant. */
  readonly warnings: readonly string[];
}

const path: Format<string> = {
  accepted: "a path such as /metrics, not below /-/ or /api/",
  parse(text) {
    const isFree = !/^\/(?:-|api)(?:\/|$)/.test(text);
    return isFree && /^\/[\w./~-]*$/.test(text) ? text : undefined;
  },
};

const logLevel = oneOf(["debug", "info", "warn", "error"]);
const logFormat = oneOf(["logfmt", "json"]);

export function readServerFlags(
  line: CommandLine,
  env: Environment,
): ServerConfig {
  const isCheck = line.flags.has("config.check");
  // systemd passes its sockets only to the service, not to --config.check.
  const isSocketUnit = line.flags.has("web.systemd-socket") && !isCheck;
  return {
    isCheck,
    listen: isSocketUnit
      ? systemdSockets(env)
      : valuesOf(line, "web.listen-address", listenAddress),
    telemetryPath: valueOf(line, "web.telemetry-path", path),
    webConfigFile: textOf(line, "web.config.file"),
    logLevel: valueOf(line, "log.level", logLevel),
    logFormat: valueOf(line, "log.format", logFormat),
    warnings: line.warnings,
  };
}
