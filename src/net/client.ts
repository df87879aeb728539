// The HTTP client of receivers and commands: TLS, login, redirects, and limits on time and size.
import type { IncomingMessage } from "node:http";
import { type HttpClient, authHeaderFromUrl } from "../config/client/http-client.ts";
import { type Connect, openConnection } from "./connection.ts";
import { withDeadline } from "./deadline.ts";
import { type PreparedRequest, sendPreparedRequest, type ConnectionRoute } from "./exchange.ts";
import { lowPriorityLookup } from "./lookup.ts";
import { createNetwork, type Network } from "./network.ts";
import { RequestError, toRequestError } from "./request-error.ts";

export interface HasClientConfig {
  readonly client: HttpClient;
}

export interface HttpRequest {
  readonly method: "GET" | "POST";
  /** A login in the URL takes precedence over the client's. */
  readonly url: string;
  readonly route?: ConnectionRoute | undefined;
  /** The header `Authorization`. Takes precedence over any other login. */
  readonly authorization?: string | undefined;
  /** These headers take precedence over the client's. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** The body is JSON, unless `headers` has a `Content-Type`. */
  readonly body?: string | undefined;
  /** The timeout for the whole request, from the DNS lookup to the last byte. Default: the client's. */
  readonly timeoutMs?: number | undefined;
  /** Read the whole body, and fail if it is larger. Default: read only its first chunk. */
  readonly maxBytes?: number | undefined;
  /** Takes the body of a successful response while it arrives, and has to limit its size. `text` is then "". */
  readonly consumeBody?: ((body: AsyncIterable<Buffer>) => Promise<void>) | undefined;
  /** Set this if the HTTP status is all that is needed. A body that is late or breaks off is then read as "". */
  readonly isBodyOptional?: boolean | undefined;
  /**
   * Set this for requests to many hosts. Their DNS lookups are then queued, so that threads stay free for sending alerts.
   */
  readonly isLowPriority?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Opens each TCP connection, of which a redirect needs another. Default: to the present addresses of the name. */
  readonly connect?: Connect | undefined;
  /** Called when the request has left this host: it may arrive from then on, even if no response does. */
  readonly onSent?: (() => void) | undefined;
}

export interface HttpResponse {
  readonly status: number;
  /** The body. It is not for logs, because error pages can quote a secret in the path of the request. */
  readonly text: string;
  /** The header `Content-Type`, or "" if the header is missing. */
  readonly contentType: string;
  /** The header `Date`. */
  readonly date: string | undefined;
  /** The delay from the header `Retry-After`, without an upper limit. */
  readonly retryAfterMs: number | undefined;
}

/** Resolves with a response of any status. Rejects with a `RequestError`. */
export type HttpSender = (request: HttpRequest) => Promise<HttpResponse>;

const MAX_REDIRECTS = 5;
const OPTIONAL_BODY_TIMEOUT_MS = 500;

export function isSuccess({ status }: Pick<HttpResponse, "status">): boolean {
  return status >= 200 && status <= 299;
}

export function createHttpClient({ client }: HasClientConfig, network: Network = createNetwork()): HttpSender {
  return async (request) => {
    try {
      return await sendRequest(request, client, network);
    } catch (error) {
      const failure = toRequestError(error);
      if (failure.code === "unknown-ca") network.secureContexts.refresh();
      throw failure;
    }
  };
}

async function sendRequest(request: HttpRequest, client: HttpClient, network: Network): Promise<HttpResponse> {
  const { method, route, body, timeoutMs = client.timeoutMs } = request;
  const url = new URL(request.url);
  const login = request.authorization ?? authHeaderFromUrl(url);
  const headers = { ...client.headers, ...(login !== undefined && { Authorization: [login] }) };
  const lookup = request.isLowPriority ? lowPriorityLookup : network.names.lookup;
  return withDeadline(timeoutMs, request.signal, async (signal) => {
    const response = await followRedirects({
      client: { ...client, headers },
      network,
      method,
      url: withoutLogin(url),
      route,
      headers: request.headers,
      body,
      signal,
      connect: request.connect ?? ((server, stop) => openConnection(server, lookup, stop)),
      onSent: request.onSent,
    });
    return readResponse(response, request);
  });
}

async function followRedirects(first: PreparedRequest): Promise<IncomingMessage> {
  // A POST follows only 307 and 308. The others turn it into a GET without a body, which would succeed and deliver
  // nothing.
  const statuses = first.method === "GET" ? [301, 302, 303, 307, 308] : [307, 308];
  const limit = first.client.followRedirects ? MAX_REDIRECTS : 0;
  let next = first;
  for (let count = 0; ; count += 1) {
    const response = await sendPreparedRequest(next);
    const { statusCode = 0, headers } = response;
    const isFollowed = statuses.includes(statusCode) && count < limit;
    if (!isFollowed || headers.location === undefined) return response;
    response.destroy();
    next = redirectedRequest(next, headers.location);
  }
}

function redirectedRequest(from: PreparedRequest, location: string): PreparedRequest {
  if (!URL.canParse(location, from.url.href)) {
    throw new RequestError("redirect", "redirects to an invalid URL");
  }
  const url = withoutLogin(new URL(location, from.url));
  if (![from.url.protocol, "https:"].includes(url.protocol)) {
    throw new RequestError("redirect", "redirects to a URL without TLS");
  }
  if (url.hostname === from.url.hostname) return { ...from, url };
  // The login is meant for the configured host, so as in Prometheus, a redirect to another does not carry it.
  const headers = Object.entries(from.client.headers).filter(([name]) => !/^(?:authorization|cookie)$/i.test(name));
  const client = { ...from.client, headers: Object.fromEntries(headers) };
  return { ...from, client, url, route: undefined };
}

function withoutLogin(url: URL): URL {
  return Object.assign(new URL(url), { username: "", password: "" });
}

async function readResponse(response: IncomingMessage, request: HttpRequest): Promise<HttpResponse> {
  const { statusCode = 0, headers } = response;
  return {
    status: statusCode,
    text: await readText(response, request),
    contentType: headers["content-type"] ?? "",
    date: headers.date,
    retryAfterMs: parseRetryAfterMs(headers["retry-after"], headers.date),
  };
}

async function readText(response: IncomingMessage, request: HttpRequest): Promise<string> {
  const { maxBytes, consumeBody, isBodyOptional = false } = request;
  if (consumeBody !== undefined && isSuccess({ status: response.statusCode ?? 0 })) {
    await consumeBody(response);
    return "";
  }
  return isBodyOptional ? readOptionalBody(response) : readBody(response, maxBytes);
}

async function readOptionalBody(response: IncomingMessage): Promise<string> {
  const timer = setTimeout(() => response.destroy(), OPTIONAL_BODY_TIMEOUT_MS);
  const text = await readBody(response, undefined).catch(() => "");
  clearTimeout(timer);
  return text;
}

/**
 * Reads up to `maxBytes`, or else only the first chunk. Leaving the loop closes the connection, even if the body is
 * endless.
 */
async function readBody(body: AsyncIterable<Buffer>, maxBytes: number | undefined): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    if (maxBytes === undefined) return chunk.toString();
    bytes += chunk.length;
    if (bytes > maxBytes) {
      const message = `the response is larger than ${maxBytes / 2 ** 20} MiB`;
      throw new RequestError("too-large", message);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/**
 * `Retry-After` holds seconds or a date. A date is compared with the header `Date`, because the server's clock may be
 * skewed.
 */
function parseRetryAfterMs(header = "", date = ""): number | undefined {
  if (/^\d+$/.test(header)) return Number(header) * 1_000;
  const delayMs = Date.parse(header) - (Date.parse(date) || Date.now());
  return delayMs >= 0 ? delayMs : undefined;
}
