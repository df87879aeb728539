// Serves HTTP, or HTTPS if the web config has a certificate, on all listen addresses.
import { createServer, type RequestListener, type Server as HttpServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { StatusListener } from "../../api/status.ts";
import { formatListenAddress, type ListenAddress } from "../../config/flags/listen-address.ts";
import { unrestrictedWebConfig } from "../../config/web/web-config.ts";
import type { TlsConfig } from "../../config/web/web-tls.ts";
import type { Log } from "../../runtime/log.ts";
import { errorText } from "../../text.ts";
import { type AddRoutes, createApp } from "./app.ts";
import { admitSameClients, enforceClientCertificates } from "./client-auth.ts";
import { NonPipelinedRequest } from "./connection-limit.ts";
import type { FileCheck } from "./file-warnings.ts";
import { createRateLimitedWarn, type Warn } from "./http-error.ts";
import { type BoundListener, listen } from "./listen.ts";
import { startListeners } from "./listeners.ts";
import { watchWebConfig, type WebConfigOptions } from "./web-config-watch.ts";

export interface ServerOptions extends WebConfigOptions {
  readonly listen: readonly ListenAddress[];
  /** Path of a Unix socket for root and this user, without login and with POST /-/test-alert and /-/reload. */
  readonly controlSocket?: string | undefined;
}

export interface Server {
  /** The bound TCP addresses. */
  readonly listeners: () => readonly StatusListener[];
  /** Whether it serves HTTPS. May change with the web config. */
  readonly isTls: () => boolean;
  readonly tls: () => TlsConfig | undefined;
  /** The messages of `problems` that are about an invalid web config. */
  readonly configProblems: () => readonly string[];
  /** Checks the web config as it is on the disk now. The warnings name files, unlike `problems`. */
  readonly checkConfig: FileCheck;
  /** Messages for operators, for example about an invalid web config. */
  readonly problems: () => readonly string[];
  /** For each listen address that is still missing, why it cannot be bound. */
  readonly addressProblems: () => readonly string[];
  readonly close: () => Promise<void>;
}

/** The timeout for clients that send nothing or do not read the response. */
const IDLE_TIMEOUT_MS = 10_000;
/** Idle connections are kept for longer than a scrape interval, so that Prometheus reuses its connection. */
const KEEP_ALIVE_MS = 75_000;
const WILDCARD_HOSTS = ["::", "0.0.0.0"];

/** Rejects with a `UsageError` if the web config is invalid, or with a `ListenError`. */
export async function startServer(
  options: ServerOptions,
  { addRoutes, log }: { readonly addRoutes: AddRoutes; readonly log: Log },
): Promise<Server> {
  const warn = createRateLimitedWarn(log);
  const web = await watchWebConfig(options, log, ({ tls }) => {
    const next = createPublicServer(tls);
    // New connections use the new settings. Existing ones are closed after their next response.
    server.keepAliveTimeout = 1;
    server = next;
  });
  const app = createApp({ web: web.current, isControl: false }, warn, addRoutes);
  let server = createPublicServer(web.current().tls);

  function createPublicServer(tls: TlsConfig | undefined): HttpServer {
    const serve: RequestListener = (request, response) => {
      // A certificate is checked once for each connection, and a password for each request. After a move from passwords
      // to certificates, a connection from before would need neither, so its client has to connect again.
      if (admitSameClients(tls, web.current().tls)) app(request, response);
      else request.socket.destroy();
    };
    return createHttpServer(serve, tls, warn);
  }

  const problems: string[] = [];
  const listeners = await startListeners(options.listen, {
    // Mode 660 lets a reverse proxy in the service's group connect to a Unix socket.
    listen: (address) => listen(address, 0o660, () => server, warn),
    log,
  }).catch((error: unknown) => {
    web.close();
    throw error;
  });
  const addresses = listeners.addresses().map(formatListenAddress);
  const isTls = () => web.current().tls !== undefined;
  log.info({ addresses, tls: isTls() }, "Listening");

  let controlListener: BoundListener | undefined;
  if (options.controlSocket !== undefined) {
    const controlApp = createApp({ web: () => unrestrictedWebConfig, isControl: true }, warn, addRoutes);
    const control = createHttpServer(controlApp, undefined, warn);
    const address = { kind: "unix", path: options.controlSocket } as const;
    try {
      controlListener = await listen(address, 0o600, () => control, warn);
    } catch (error) {
      // A missing control socket is not fatal, because only the commands need it.
      problems.push(`Commands cannot connect: ${errorText(error)}`);
      log.warn({ error: errorText(error) }, "Commands cannot connect");
    }
  }
  return {
    listeners: () =>
      listeners
        .addresses()
        .filter((address) => address.kind === "tcp")
        .map(({ host, port }) => ({
          scheme: isTls() ? "https" : "http",
          host: WILDCARD_HOSTS.includes(host) ? null : host,
          port,
        })),
    isTls,
    tls: () => web.current().tls,
    configProblems: web.problems,
    checkConfig: web.checkFiles,
    problems: () => [...web.problems(), ...problems],
    addressProblems: listeners.problems,
    async close() {
      web.close();
      await Promise.all([listeners.close(), controlListener?.close()]);
    },
  };
}

/** Creates an HTTP or HTTPS server without binding it. `listen` passes connections to it. */
function createHttpServer(app: RequestListener, tls: TlsConfig | undefined, warn: Warn): HttpServer {
  const options = { IncomingMessage: NonPipelinedRequest, keepAliveTimeout: KEEP_ALIVE_MS };
  const server: HttpServer = tls ? createHttpsServer({ ...options, ...tls.options }, app) : createServer(options, app);
  server.timeout = IDLE_TIMEOUT_MS;
  server.on("upgrade", (_request, socket) => socket.destroy());
  if (tls !== undefined) enforceClientCertificates(server, tls, warn);
  return server;
}
