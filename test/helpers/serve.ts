// Starts a server with a fake exporter, and sends requests over real sockets.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { type IncomingHttpHeaders, type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps, type RequestOptions } from "node:https";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { TLSSocket } from "node:tls";
import { until as awaitResult } from "../../lab/until.ts";
import { addRoutes, type RouteDeps } from "../../src/service/http/routes.ts";
import { type Server, type ServerOptions, startServer } from "../../src/service/http/server.ts";
import { addTestAlertRoute } from "../../src/service/http/test-alert.ts";
import { loadDocsAndAssetRoutes } from "../../src/service/http/runbooks.ts";
import { createPageHandlers } from "../../src/service/parts/page-routes.ts";
import type { Pager } from "../../src/alerting/delivery/pager.ts";
import { events, quorate } from "./statuses.ts";
import { healthy } from "./events.ts";

interface Serving {
  readonly server: Server;
  readonly port: number;
  /** The log: each message with its fields as JSON. */
  readonly log: readonly string[];
  readonly get: (path: string, options?: AskOptions) => Promise<Answer>;
}

export interface Answer {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** With TLS, the cipher suite and the common name of the server certificate. */
  readonly cipher: string | undefined;
  readonly server: string | undefined;
}

export interface AskOptions extends RequestOptions {
  readonly tls?: boolean;
}

interface ServeDeps extends RouteDeps {
  readonly testAlert: Pager["test"];
}

export async function serve(
  t: TestContext,
  options: Partial<ServerOptions> = {},
  { testAlert = () => Promise.resolve([]), ...deps }: Partial<ServeDeps> = {},
): Promise<Serving> {
  const log: string[] = [];
  const write = (...args: readonly unknown[]) => log.push(`${String(args.at(-1))} ${JSON.stringify(args[0])}`);
  const routeDeps: RouteDeps = {
    telemetryPath: "/metrics",
    metrics: () => Promise.resolve("votequorum_up 1\n"),
    status: () => quorate,
    state: () => healthy,
    isReady: () => true,
    events: () => events,
    subscribe: () => () => undefined,
    ...deps,
  };
  const pages = createPageHandlers(routeDeps);
  const server = await startServer(
    { listen: [{ kind: "tcp", host: "127.0.0.1", port: 0 }], ...options },
    {
      addRoutes(app, appOptions) {
        addRoutes(app, appOptions, routeDeps);
        addTestAlertRoute(app, appOptions, testAlert);
        for (const [path, handler] of Object.entries(pages)) app.get(path, handler);
        loadDocsAndAssetRoutes()(app);
      },
      log: { debug: write, info: write, warn: write, error: write },
    },
  );
  t.after(() => server.close());
  const port = server.listeners()[0]?.port ?? NaN;
  return { server, port, log, get: (path, more) => ask({ host: "127.0.0.1", port, path, ...more }) };
}

/** Uses a new connection. */
export async function ask(options: AskOptions): Promise<Answer> {
  const request = options.tls === true ? requestHttps : requestHttp;
  const sent = request({ agent: false, ...options }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const { statusCode: status, headers, socket } = response;
  const isTls = socket instanceof TLSSocket;
  return {
    status,
    headers,
    cipher: isTls ? socket.getCipher().name : undefined,
    server: isTls ? String(socket.getPeerCertificate().subject.CN) : undefined,
    body: await text(response),
  };
}

/** Sends raw data. Resolves with the response when the server closes the connection. */
export async function sendRaw(port: number, bytes: string): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => undefined);
  socket.write(bytes);
  let received = "";
  socket.on("data", (chunk) => (received += chunk.toString()));
  await new Promise((resolve) => socket.once("close", resolve));
  return received;
}

/** Waits for a condition, whose source code describes it. */
export async function until(isTrue: () => boolean | Promise<boolean>): Promise<void> {
  await awaitResult(String(isTrue), isTrue);
}

/** Creates a self-signed certificate, NAME.pem and NAME.key. */
export function makeCertificate(folder: string, name: string, subjectAltName = "DNS:localhost,IP:127.0.0.1"): void {
  execFileSync(
    "openssl",
    [
      ...["req", "-x509", "-newkey", "ec", "-pkeyopt"],
      ...["ec_paramgen_curve:P-256", "-nodes", "-days", "2"],
      ...["-subj", `/CN=${name}`, "-addext", `subjectAltName=${subjectAltName}`],
      ...["-out", join(folder, `${name}.pem`)],
      ...["-keyout", join(folder, `${name}.key`)],
    ],
    { stdio: "ignore" },
  );
}
