// One request on a new connection: directly, through a proxy, or on a Unix socket. Connections are not reused, because
// days can pass between alerts and firewalls drop idle connections.
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https, { type RequestOptions } from "node:https";
import net from "node:net";
import type { Duplex } from "node:stream";
import type { ConnectionOptions } from "node:tls";
import type { HttpClient, HttpProxy } from "../config/client/http-client.ts";
import { type Connect, hostOf } from "./connection.ts";
import { type Network, loadTlsOptions } from "./network.ts";
import { RequestError, toProxyError, toRequestError } from "./request-error.ts";

/** Where to connect if a URL cannot express it. No proxy is used then. */
export type ConnectionRoute =
  | { readonly socketPath: string }
  /** An IPv6 address with its interface: fe80::1%eth0 */
  | { readonly hostname: string };

export interface PreparedRequest {
  readonly client: HttpClient;
  readonly network: Network;
  readonly method: string;
  /** The URL without a login. */
  readonly url: URL;
  readonly route: ConnectionRoute | undefined;
  readonly headers: Readonly<Record<string, string>> | undefined;
  readonly body: string | undefined;
  readonly signal: AbortSignal;
  readonly connect: Connect;
  readonly onSent: (() => void) | undefined;
}

/** Resolves when the headers of the response have arrived. */
export async function sendPreparedRequest(what: PreparedRequest): Promise<IncomingMessage> {
  const { client, network, method, url, route, body, signal } = what;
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
    ...(isTls && (await loadTlsOptions(network, tls, signal))),
  };
  if (proxy === undefined || route !== undefined) {
    return requestOverSocket(url, options, await openSocket(url, what), what);
  }
  if (isTls) return requestOverSocket(url, options, await openProxyTunnel(proxy, what), what);
  const headers = { ...options.headers, ...proxy.headers };
  const path = url.origin + url.pathname + url.search;
  const socket = await openProxySocket(proxy, what);
  return requestOverSocket(url, { ...options, path, headers }, socket, what);
}

async function openSocket(url: URL, { route, signal, connect }: PreparedRequest): Promise<Duplex> {
  if (route !== undefined && "socketPath" in route) {
    const socket = net.connect({ path: route.socketPath, signal });
    await once(socket, "connect");
    return socket;
  }
  const host = route?.hostname ?? hostOf(url);
  return connect({ host, port: portOf(url) }, signal);
}

async function openProxySocket({ origin }: HttpProxy, what: PreparedRequest): Promise<Duplex> {
  try {
    return await openSocket(new URL(origin), what);
  } catch (error) {
    // Keep the error of a name server that was too slow, which says more than the timeout does.
    const isCutShort = what.signal.aborted && toRequestError(error).code !== "unknown-host";
    throw toProxyError(isCutShort ? what.signal.reason : error, origin);
  }
}

function portOf({ protocol, port }: URL): number {
  return Number(port || (protocol === "https:" ? 443 : 80));
}

async function openProxyTunnel(proxy: HttpProxy, what: PreparedRequest): Promise<Duplex> {
  const { url, signal } = what;
  const toProxy = await openProxySocket(proxy, what);
  const path = `${url.hostname}:${portOf(url)}`;
  const headers = { ...proxy.headers, Host: path };
  const createConnection = () => toProxy;
  const options = { createConnection, signal, method: "CONNECT", path, headers };
  return new Promise((resolve, reject) => {
    http
      .request(proxy.origin, options)
      .on("connect", ({ statusCode = 0 }, socket) => {
        if (statusCode === 200) {
          resolve(socket);
          return;
        }
        socket.destroy();
        const code = statusCode >= 500 ? "beyond-proxy" : "proxy";
        reject(new RequestError(code, `the proxy ${proxy.origin} answered ${statusCode}`));
      })
      .on("error", (error) => {
        const failure = toRequestError(signal.aborted ? signal.reason : error);
        // A proxy answers only when it has connected to the server, so its silence is about that connection.
        if (failure.code !== "timeout") reject(toProxyError(failure, proxy.origin));
        else
          reject(new RequestError("beyond-proxy", `the proxy ${proxy.origin} opened no tunnel (${failure.message})`));
      })
      .end();
  });
}

async function requestOverSocket(
  url: URL,
  options: RequestOptions & ConnectionOptions,
  socket: Duplex,
  { body, signal, onSent }: PreparedRequest,
): Promise<IncomingMessage> {
  const isTls = url.protocol === "https:";
  const protocol = isTls ? https : http;
  // The agent of HTTPS starts TLS on the socket, and checks the certificate against the host of the URL.
  const connection = isTls ? { agent: false, socket } : { createConnection: () => socket, defaultPort: 80 };
  return new Promise<IncomingMessage>((resolve, reject) => {
    const outgoing = protocol.request(url, { ...connection, ...options }, resolve);
    outgoing
      .on("error", reject)
      .on("finish", () => {
        // Node.js also reports a request as finished if its write has failed, as in a TLS handshake with a plain port.
        if (!signal.aborted && !outgoing.socket?.errored) onSent?.();
      })
      // Without this listener, status 101 ends the request with neither a response nor an error.
      .on("upgrade", (_response, upgraded) => {
        upgraded.destroy();
        reject(new RequestError("not-http", "the server switched protocols"));
      })
      // Pass a Buffer. With a string body, Node.js would write the headers as UTF-8 too, which corrupts a non-ASCII
      // password.
      .end(body && Buffer.from(body));
  }).catch((error: unknown) => {
    // Close the socket here, because Node.js does not if it refuses to build the request, as for an invalid header.
    socket.destroy();
    throw error;
  });
}
