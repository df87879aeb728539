// One request on a new connection: directly, through a proxy, or on a Unix socket. Connections are not reused, because
// days can pass between alerts and firewalls drop idle connections.
import http, { type IncomingMessage } from "node:http";
import type { RequestOptions } from "node:https";
import type { Duplex } from "node:stream";
import type { ConnectionOptions, SecureContext } from "node:tls";
import type { HttpClient, HttpProxy } from "../config/client/http-client.ts";
import { connectOptions, lookupGivingWay } from "./connection.ts";
import { RequestError } from "./request-error.ts";

/** Where to connect if a URL cannot express it. No proxy is used then. */
export type Route =
  | { readonly socketPath: string }
  /** An IPv6 address with its interface: fe80::1%eth0 */
  | { readonly hostname: string };

export interface Exchange {
  readonly client: HttpClient;
  readonly secureContext: () => Promise<SecureContext>;
  readonly method: string;
  /** Without a login. */
  readonly url: URL;
  readonly route: Route | undefined;
  readonly headers: Readonly<Record<string, string>> | undefined;
  readonly body: string | undefined;
  readonly givesWay: boolean;
  readonly signal: AbortSignal;
  readonly onSent: (() => void) | undefined;
}

const connection = { agent: false, ...connectOptions } as const;

/** Resolves when the headers of the response have arrived. */
export async function exchange(what: Exchange): Promise<IncomingMessage> {
  const { client, secureContext, method, url, route, body, signal } = what;
  const { proxy, tls } = client;
  const isTls = url.protocol === "https:";
  const options = {
    method,
    signal,
    headers: {
      ...client.headers,
      "User-Agent": "votequorum-exporter",
      ...(body !== undefined && { "Content-Type": "application/json" }),
      ...what.headers,
    },
    ...(what.givesWay && { lookup: lookupGivingWay }),
    servername: tls.servername,
    rejectUnauthorized: tls.rejectUnauthorized,
    secureContext: isTls ? await secureContext() : undefined,
  };
  if (proxy === undefined || route !== undefined) {
    return request(url, { ...options, ...route }, what);
  }
  if (isTls) {
    const socket = await openTunnel(proxy, url, signal);
    return request(url, { ...options, socket }, what);
  }
  const headers = { ...options.headers, ...proxy.headers, Host: url.host };
  const path = url.origin + url.pathname + url.search;
  return request(new URL(proxy.origin), { ...options, path, headers }, what);
}

function openTunnel(
  proxy: HttpProxy,
  url: URL,
  signal: AbortSignal,
): Promise<Duplex> {
  const path = `${url.hostname}:${url.port || 443}`;
  const headers = { ...proxy.headers, Host: path };
  const options = { ...connection, signal, method: "CONNECT", path, headers };
  return new Promise((resolve, reject) => {
    http
      .request(proxy.origin, options)
      .on("connect", ({ statusCode }, socket) => {
        if (statusCode === 200) {
          resolve(socket);
          return;
        }
        socket.destroy();
        reject(new RequestError("proxy", `the proxy answered ${statusCode}`));
      })
      .on("error", reject)
      .end();
  });
}

async function request(
  url: URL,
  options: RequestOptions & ConnectionOptions,
  { body, signal, onSent }: Exchange,
): Promise<IncomingMessage> {
  // Loaded only for TLS, because it takes memory.
  const protocol =
    url.protocol === "https:" ? await import("node:https") : http;
  return new Promise((resolve, reject) => {
    const outgoing = protocol.request(
      url,
      { ...connection, ...options },
      resolve,
    );
    outgoing
      .on("error", reject)
      .on("finish", () => {
        // Node.js also reports a request as finished if its write has failed, as in a TLS handshake with a plain port.
        if (!signal.aborted && !outgoing.socket?.errored) onSent?.();
      })
      // Without this listener, status 101 ends the request with neither a response nor an error.
      .on("upgrade", (_response, socket) => {
        socket.destroy();
        reject(new RequestError("not-http", "the server switched protocols"));
      })
      // Given a string, Node.js would write the headers with it as UTF-8, and so change a password that is not ASCII.
      .end(body && Buffer.from(body));
  });
}
