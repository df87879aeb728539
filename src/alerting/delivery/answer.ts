// Decides whether a receiver has accepted a request, and builds an error with advice if it has not. The errors never
// quote the response: they are logged and shown in the status, and a response can repeat the secret part of a URL.
import { STATUS_CODES } from "node:http";
import * as v from "valibot";
import type { HttpProxy } from "../../config/client/http-client.ts";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import { type RequestErrorCode, toRequestError } from "../../net/request-error.ts";

/** The receiver has refused the request, and will do so again until its settings or the exporter's are changed. */
export class RejectedError extends Error {}

/** The receiver may have stored the message but has not confirmed it, so a retry can be a duplicate. */
export class UnconfirmedError extends Error {}

/** Returns an error text with advice that is specific to the receiver, or undefined to let the HTTP status decide. */
export type RefusalExplainer = (response: HttpResponse) => string | undefined;

/** How a request goes to its receiver. */
export interface RequestPath {
  readonly proxy: HttpProxy | undefined;
  readonly isTls: boolean;
}

/**
 * Throws unless the receiver accepted the request: a `RejectedError`, an `UnconfirmedError`, or a plain error for a temporary
 * failure.
 */
export function assertAccepted(response: HttpResponse, explainRefusal: RefusalExplainer, path: RequestPath): void {
  const specific = explainRefusal(response);
  if (specific === undefined && isSuccess(response)) return;
  const { status } = response;
  const mayBeOfProxy = status === 403 || status >= 500;
  const reason =
    (specific ?? `${statusText(response)}: ${httpStatusAdvice(response)}`) + (mayBeOfProxy ? proxyCaveat(path) : "");
  // After a gateway timeout (504, or Cloudflare's 524), the request was passed on and may have arrived.
  if (status === 504 || status === 524) throw new UnconfirmedError(reason);
  const isTemporary = status === 408 || status === 429 || status >= 500;
  throw isTemporary ? new Error(reason) : new RejectedError(reason);
}

/**
 * Checks the body of a response that has a successful status. Returns an error text if the body suggests that the
 * message was not delivered after all, as a web page or `"ok": false` does. Otherwise returns undefined.
 */
export function doubtAboutSuccess(response: HttpResponse): string | undefined {
  const { status, text } = response;
  // Recognize a web page by its body. The content type is not enough, because Slack sends its plain "ok" as text/html.
  if (/^\s*</.test(text) && /<(?:!doctype|html)/i.test(text)) return webPageText(response);
  if (v.is(jsonRefusalSchema, text))
    return `answered ${status} with "ok": false: check the URL, which for a chat has to be that of an incoming webhook`;
  return undefined;
}

/** Slack's Web API and others refuse a request with status 200 and this body. */
const jsonRefusalSchema = v.pipe(v.string(), v.parseJson(), v.object({ ok: v.literal(false) }));

/** Returns the error text for a web page with a successful status. Such a page can be the login form of a proxy. */
export function webPageText({ status }: HttpResponse): string {
  return `answered ${status} with a web page: check the URL, and exempt its path from the login page of a proxy`;
}

export function statusText({ status }: HttpResponse): string {
  return `answered ${status} ${STATUS_CODES[status] ?? ""}`.trim();
}

/** Advice for a response that is no success, from any kind of receiver. */
export function httpStatusAdvice({ status, text }: HttpResponse): string {
  // Go, nginx and Apache each word the error about plain HTTP on a TLS port differently.
  if (/HTTP request (?:was sent )?to (?:an )?HTTPS|speaking plain HTTP/.test(text))
    return "this port expects TLS, so use https://";
  if (status >= 300 && status < 400)
    return "use the URL that it redirects to, which often has https://; if that is a login page, exempt this path from the login";
  switch (status) {
    case 400:
    case 415:
    case 422:
      return "check the URL, and whether the receiver takes this format";
    case 401:
      return "check the login or token";
    case 403:
      return "check the login or token, and whether it may send from this node";
    case 404:
    case 405:
    case 410:
      return "check the port and the path in the URL";
    case 407:
      return "check the login in proxy_url";
    case 429:
      return "raise the receiver's rate limit if this lasts";
    case 502:
    case 503:
    case 504:
      return "check that the receiver is running, also behind its proxy";
    default:
      return "see the receiver's log";
  }
}

const CHECK_ADDRESS_ADVICE = "check the host and the port in the URL";
const CHECK_NETWORK_ADVICE = `${CHECK_ADDRESS_ADVICE}, and this node's routes and firewall`;

/** Advice for each reason why no response came, or undefined where nothing is known that would help. */
export const adviceByNetworkError: Readonly<Record<RequestErrorCode, string | undefined>> = {
  "unknown-host": "check the host in the URL, and this node's name servers",
  refused: `${CHECK_ADDRESS_ADVICE}, and that the receiver is running`,
  unreachable: CHECK_NETWORK_ADVICE,
  timeout: CHECK_NETWORK_ADVICE,
  "no-permission": "check this node's firewall and SELinux or AppArmor policy",
  closed: "see the receiver's log; its port may need https:// or a client certificate",
  "not-http": `${CHECK_ADDRESS_ADVICE}, and whether that port needs https://`,
  "not-tls": "this port does not use TLS, so use another port or http://",
  "unknown-ca":
    "set tls_config.ca_file in the receiver's entry to the certificate of its CA, or to its own if that is self-signed; if that CA is trusted already, check that the receiver sends the whole chain",
  "wrong-name": "use a name from the certificate in the URL, or set tls_config.server_name",
  expired: "renew the receiver's certificate, or correct this node's clock",
  tls: "compare tls_config with the receiver's TLS settings; it may need a client certificate",
  "unknown-proxy": "check the host in proxy_url, and this node's name servers",
  "proxy-unreachable": "check proxy_url, and that the proxy is running and can be reached from this node",
  "beyond-proxy": `${CHECK_ADDRESS_ADVICE}, and that the proxy can reach the receiver`,
  proxy: "check the login in proxy_url, and that the proxy allows this host and port",
  redirect: "correct the redirect, or use the URL of the receiver itself",
  "too-large": CHECK_ADDRESS_ADVICE,
  "no-socket": undefined,
  aborted: undefined,
  other: undefined,
};

/** These errors occur if the network lets requests out only through a proxy, and none is configured. */
const codesWithoutProxy: readonly RequestErrorCode[] = ["unknown-host", "unreachable", "timeout"];

/**
 * Returns the error for an HTTP request that got no response. `wasSent` says whether the request has left this host. If
 * so, it may have arrived, and the result is an `UnconfirmedError`.
 */
export function noResponseError(error: unknown, wasSent: boolean, path: RequestPath): Error {
  const { code, message } = toRequestError(error);
  if (!wasSent) return new Error(appendAdvice(message, adviceBeforeSending(code, path)));
  const remedy =
    code === "timeout" ? "the request was sent, so check the receiver's load and its log" : adviceByNetworkError[code];
  return new UnconfirmedError(appendAdvice(message, remedy) + proxyCaveat(path));
}

function adviceBeforeSending(code: RequestErrorCode, { proxy }: RequestPath): string | undefined {
  const advice = adviceByNetworkError[code];
  if (advice === undefined || !codesWithoutProxy.includes(code)) return advice;
  // If a proxy is configured, the errors in `codesWithoutProxy` occur only after the proxy has opened its tunnel. This
  // node has therefore reached the proxy, and the trouble lies between the proxy and the receiver.
  if (proxy !== undefined) return adviceByNetworkError["beyond-proxy"];
  return `${advice}; if it needs a proxy, set proxy_url, because https_proxy is ignored`;
}

/**
 * Returns a note that the error may come from the proxy, or "" if it cannot. A request without TLS uses no tunnel
 * through the proxy, so an error of the proxy looks like an error of the receiver.
 */
function proxyCaveat({ proxy, isTls }: RequestPath): string {
  return proxy === undefined || isTls ? "" : `; this can also come from the proxy ${proxy.origin}`;
}

export function appendAdvice(what: string, remedy: string | undefined): string {
  return remedy === undefined ? what : `${what}: ${remedy}`;
}
