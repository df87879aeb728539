// The exporter's web server, and what the status says about it. It can be asked before it listens, because corosync is
// watched from the start.
import type { StatusListener } from "../api/status.ts";
import type { Config } from "../config/config.ts";
import type { WebConfig } from "../config/web/web-config.ts";
import type { TlsConfig } from "../config/web/web-tls.ts";
import type { Log } from "../runtime/log.ts";
import { configFindings, missingAddressFindings } from "../state/health/exporter-findings.ts";
import type { Finding } from "../state/health/finding.ts";
import type { AddRoutes } from "./http/app.ts";
import { type Server, startServer } from "./http/server.ts";

export interface Web {
  /** Rejects with a `UsageError` if the web config is invalid, or with a `ListenError`. */
  readonly listen: (addRoutes: AddRoutes) => Promise<void>;
  readonly listeners: () => readonly StatusListener[];
  readonly tls: () => TlsConfig | undefined;
  /** The URL of the status page, or "" if the exporter listens on Unix sockets only. */
  readonly statusPageUrl: () => string;
  /** Whether the last attempt to load the web config succeeded, or undefined without one. */
  readonly isConfigLoaded: () => boolean | undefined;
  readonly checkConfig: Server["checkConfig"];
  readonly problems: () => readonly string[];
  readonly findings: () => readonly Finding[];
  readonly close: () => Promise<void>;
}

export interface WebDeps {
  readonly hostname: string;
  /** Path of a Unix socket for root and this user. */
  readonly controlSocket: string | undefined;
  /** The content of `--web.config.file`, if it has been read already. */
  readonly webConfig?: WebConfig | undefined;
  readonly log: Log;
}

export function createWeb(config: Config, { hostname, controlSocket, webConfig, log }: WebDeps): Web {
  let server: Server | undefined;
  const configProblems = () => server?.configProblems() ?? [];

  function ownUrl(): string {
    // The port of a socket from systemd is known only once the server runs.
    const address = server?.listeners()[0] ?? config.listen.find((each) => each.kind === "tcp");
    if (address === undefined) return "";
    return `${server?.isTls() === true ? "https" : "http"}://${hostname}:${address.port}/`;
  }

  return {
    async listen(addRoutes) {
      server = await startServer({ ...config, controlSocket, webConfig }, { addRoutes, log });
    },
    listeners: () => server?.listeners() ?? [],
    tls: () => server?.tls(),
    statusPageUrl: () => config.externalUrl ?? ownUrl(),
    isConfigLoaded: () => (config.webConfigFile === undefined ? undefined : configProblems().length === 0),
    checkConfig: async () => server?.checkConfig() ?? { warnings: [] },
    problems: () => server?.problems() ?? [],
    findings: () => [...configFindings(configProblems()), ...missingAddressFindings(server?.addressProblems() ?? [])],
    close: async () => server?.close(),
  };
}
