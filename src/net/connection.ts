// Requests to one Alertmanager. Each uses a new connection, because days can pass between alerts and firewalls drop
// idle connections.
import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import type { RequestOptions } from "node:https";
import type { Socket } from "node:net";
import type {
  ConnectionOptions,
  SecureContext,
  SecureContextOptions,
} from "node:tls";
import { isDeepStrictEqual } from "node:util";
import type { AlertmanagerConfig } from "../config/alertmanager-config.ts";
import type { HttpClient } from "../config/http-client.ts";
import { systemAuthorities } from "../config/system-authorities.ts";
import { errorText } from "../text.ts";

/** Rejects unless the status is 2xx. */
export type Request = (
  method: "GET" | "POST",
  path: string,
  body?: string,
) => Promise<Answer>;

export interface Answer {
  /** Start of the body. */
  readonly text: string;
  /** The header `Date`. */
  readonly date: string | undefined;
}

/** By default Node.js 18 tries only the first address of a name, which can be an unreachable IPv6 address. */
const connection = { agent: false, autoSelectFamily: true } as const;
const MAX_REDIRECTS = 5;

interface Attempt {
  readonly client: HttpClient;
  readonly secureContext: () => Promise<SecureContext>;
  readonly method: string;
  readonly body: string | undefined;
  readonly signal: AbortSignal;
}

export function connectTo(config: AlertmanagerConfig): Request {
  let { client } = config;
  let tls: SecureContextOptions | undefined;
  let context: SecureContext | undefined;
  let isReloading = false;

  async function createContext(): Promise<SecureContext> {
    // Only for TLS, because it takes memory.
    const { createSecureContext } = await import("node:tls");
    const ca = client.tls.ca ?? (await systemAuthorities());
    // As in Go, an intermediate authority or the certificate itself is enough.
    const next = { ...client.tls, ca, allowPartialTrustChain: true };
    // The authorities of the system take 25 ms.
    if (context === undefined || !isDeepStrictEqual(next, tls)) {
      context = createSecureContext(next);
      tls = next;
    }
    return context;
  }

  /** Certificates and passwords may have changed. In the background, because a disk can be stuck. */
  async function reload(): Promise<void> {
    if (isReloading) return;
    isReloading = true;
    try {
      client = await config.reload();
      if (context !== undefined) await createContext();
    } catch {
      // The last ones stay in use.
    }
    isReloading = false;
  }

  return async (method, path, body) => {
    const secureContext = async () => context ?? (await createContext());
    const { timeoutMs } = client;
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), timeoutMs);
    const { signal } = stop;
    const attempt = { client, secureContext, method, body, signal };
    try {
      return await readAnswer(await send(attempt, new URL(config.url + path)));
    } catch (error) {
      void reload();
      if (!signal.aborted) throw error;
      const seconds = timeoutMs / 1_000;
      throw new Error(`no answer within ${seconds} s`, { cause: error });
    } finally {
      clearTimeout(timer);
    }
  };
}

async function send(
  attempt: Attempt,
  url: URL,
  redirects = 0,
): Promise<IncomingMessage> {
  const { client } = attempt;
  const response = await exchange(attempt, url);
  const { statusCode = 0, headers } = response;
  const target = [307, 308].includes(statusCode) ? headers.location : undefined;
  const isLast = !client.followRedirects || redirects === MAX_REDIRECTS;
  if (target === undefined || isLast) return response;
  response.destroy();
  const next = new URL(target, url);
  if (url.protocol === "https:" && next.protocol !== "https:") {
    throw new Error("redirects to a URL without TLS");
  }
  if (next.hostname === url.hostname) return send(attempt, next, redirects + 1);
  // As in Prometheus, another host does not get the login.
  const others = Object.entries(client.headers).filter(
    ([name]) => !/^(?:authorization|cookie)$/i.test(name),
  );
  const stranger = { ...client, headers: Object.fromEntries(others) };
  return send({ ...attempt, client: stranger }, next, redirects + 1);
}

async function exchange(
  { client, secureContext, method, body, signal }: Attempt,
  url: URL,
): Promise<IncomingMessage> {
  const { proxy, tls } = client;
  const isTls = url.protocol === "https:";
  const options = {
    method,
    signal,
    headers: {
      ...client.headers,
      "User-Agent": "votequorum-exporter",
      "Content-Type": "application/json",
    },
    servername: tls.servername,
    rejectUnauthorized: tls.rejectUnauthorized,
    secureContext: isTls ? await secureContext() : undefined,
  };
  if (proxy === undefined) return request(url, options, body);
  if (!isTls) {
    const headers = { ...options.headers, ...proxy.headers, Host: url.host };
    const toProxy = { ...options, path: url.href, headers };
    return request(new URL(proxy.origin), toProxy, body);
  }
  const path = `${url.hostname}:${url.port || 443}`;
  const headers = { ...proxy.headers, Host: path };
  const tunnel = { ...connection, signal, method: "CONNECT", path, headers };
  const asked = http.request(proxy.origin, tunnel).end();
  const [{ statusCode }, socket] = (await once(asked, "connect")) as [
    IncomingMessage,
    Socket,
  ];
  if (statusCode === 200) return request(url, { ...options, socket }, body);
  socket.destroy();
  throw new Error(`the proxy answered ${statusCode}`);
}

async function request(
  url: URL,
  options: RequestOptions & ConnectionOptions,
  body: string | undefined,
): Promise<IncomingMessage> {
  const isTls = url.protocol === "https:";
  const { request } = isTls ? await import("node:https") : http;
  return new Promise((resolve, reject) => {
    request(url, { ...options, ...connection }, resolve)
      .on("error", (error) => reject(new Error(describe(error))))
      // Node.js would write headers and a text together as UTF-8.
      .end(body && Buffer.from(body));
  });
}

async function readAnswer(response: IncomingMessage): Promise<Answer> {
  const { statusCode = 0, headers } = response;
  const text = await readStart(response);
  // The login page of a proxy can have status 200.
  if (/html/i.test(headers["content-type"] ?? "")) {
    throw new Error(`answered ${statusCode} with a web page`);
  }
  if (statusCode < 200 || statusCode > 299) {
    const words = text.replace(/\s+/g, " ").trim().slice(0, 200);
    throw new Error(`answered ${statusCode}${words && `: ${words}`}`);
  }
  return { text, date: headers.date };
}

/** Leaving the loop closes the connection, so an endless body does no harm. */
async function readStart(response: IncomingMessage): Promise<string> {
  for await (const chunk of response) return String(chunk);
  return "";
}

function describe(error: unknown): string {
  // One error for each address of a name.
  const cause: unknown =
    error instanceof AggregateError ? error.errors[0] : error;
  const text = errorText(cause);
  if (/ECONNRESET|socket hang up/.test(text))
    return "connection closed without a response";
  // OpenSSL: "…:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:../deps/…"
  const reason = /SSL routines:[^:]*:([^:]+)/.exec(text)?.[1];
  return reason === undefined ? text : `TLS failed: ${reason}`;
}
