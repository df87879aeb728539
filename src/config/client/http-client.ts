// The client settings of Prometheus' configuration (`http_config`). Only HTTP/1.1 is supported.
import type { OutgoingHttpHeaders } from "node:http";
import { unescape } from "node:querystring";
import type { ConnectionOptions } from "node:tls";
import {
  contentOf,
  durationOf,
  entriesOf,
  headerOf,
  isOn,
  type Item,
  type Items,
  keysOf,
  listOf,
  invalidItemError,
  textOf,
  choiceOf,
} from "../files/item.ts";
import { loadOnce } from "../files/load-once.ts";

/** The settings for HTTP requests to one server, parsed from keys like those of Prometheus' `http_config`. */
export interface HttpClient {
  /** These headers are sent with each request. */
  readonly headers: Readonly<Record<string, string[]>>;
  readonly tls: ConnectionOptions;
  readonly proxy: HttpProxy | undefined;
  readonly followRedirects: boolean;
  readonly timeoutMs: number;
}

export interface HttpProxy {
  readonly origin: string;
  readonly headers: OutgoingHttpHeaders;
}

export const httpClientKeys = [
  "basic_auth",
  "authorization",
  "bearer_token",
  "bearer_token_file",
  "http_headers",
  "proxy_url",
  "follow_redirects",
  "enable_http2",
  "timeout",
  "tls_config",
] as const;

type ClientItems = Items<(typeof httpClientKeys)[number]>;

/** The client of a receiver without any settings. */
export const defaultClient: HttpClient = {
  headers: {},
  tls: {},
  proxy: undefined,
  followRedirects: true,
  // Resolving the name can take 8 s if two of three name servers are down.
  timeoutMs: 9_000,
};

/**
 * Configured timeouts are capped at this value, because a hanging request delays the next attempt, and an urgent message
 * has to be retried within 10 minutes.
 */
const MAX_TIMEOUT_MS = 600_000;

/** Reads the client settings, and the files that they name. */
export async function readHttpClient(
  map: ClientItems,
  defaults: Pick<HttpClient, "timeoutMs" | "followRedirects"> = defaultClient,
): Promise<HttpClient> {
  // enable_http2 is checked, but without effect.
  isOn(map.enable_http2, true);
  const timeoutMs = durationOf(map.timeout) || defaults.timeoutMs;
  const authorization = await readLogin(map);
  return {
    headers: {
      ...(await readHeaders(map.http_headers)),
      ...(authorization && { Authorization: [authorization] }),
    },
    tls: await readTls(map.tls_config),
    proxy: readProxy(map.proxy_url),
    followRedirects: isOn(map.follow_redirects, defaults.followRedirects),
    timeoutMs: Math.min(timeoutMs, MAX_TIMEOUT_MS),
  };
}

/** Returns the value of the header `Authorization`. */
async function readLogin(map: ClientItems): Promise<string | undefined> {
  const { basic_auth, authorization, bearer_token, bearer_token_file } = map;
  const all = [basic_auth, authorization, bearer_token, bearer_token_file];
  const [first, second] = all.filter((item) => item !== undefined);
  if (first === undefined) return undefined;
  if (second !== undefined) {
    throw invalidItemError(
      second,
      "either basic_auth, authorization or bearer_token",
    );
  }
  const basic = keysOf(basic_auth, [
    "username",
    "username_file",
    "password",
    "password_file",
  ]);
  const user = await readSecret(basic.username, basic.username_file);
  const password = await readSecret(basic.password, basic.password_file);
  // User or password may be empty: ntfy takes a token as the password alone, and other services as the user alone.
  if (user || password) return basicLogin(user ?? "", password ?? "");
  const { type, credentials, credentials_file } = keysOf(authorization, [
    "type",
    "credentials",
    "credentials_file",
  ]);
  const token = await readSecret(
    bearer_token ?? credentials,
    bearer_token_file ?? credentials_file,
  );
  if (token)
    return oneLine(first, `${textOf(type).trim() || "Bearer"} ${token}`);
  const accepted = basic_auth ? "username and password" : "credentials";
  throw invalidItemError(first, `${accepted}, each as text or as file`);
}

/**
 * Refuses a text that is not a valid header value. Trailing newlines, which YAML's block style adds, are removed first.
 */
function oneLine(item: Item, text: string): string {
  const line = text.replace(/\n+$/, "");
  if (/^[\t\x20-\x7e\x80-\xff]*$/.test(line)) return line;
  throw invalidItemError(item, "credentials in one line");
}

/** The header `Authorization` for USER:PASSWORD@ in a URL. */
export function loginOfUrl({ username, password }: URL): string | undefined {
  if (username === "" && password === "") return undefined;
  return basicLogin(
    toByteString(unescape(username)),
    toByteString(unescape(password)),
  );
}

/** Builds the `Authorization` header for basic authentication. Both arguments are byte strings (latin1). */
export function basicLogin(user: string, password: string): string {
  const bytes = Buffer.from(`${user}:${password}`, "latin1");
  return `Basic ${bytes.toString("base64")}`;
}

/** Encodes a text with one character for each byte, as in headers, because a password can be in any encoding. */
function toByteString(text: string): string {
  return Buffer.from(text).toString("latin1");
}

/** Reads a secret that is given either inline or as a file, such as `password` or `password_file`. */
async function readSecret(
  text: Item | undefined,
  file: Item | undefined,
): Promise<string | undefined> {
  const content = await contentOf(file);
  if (file === undefined || content === undefined) {
    return text && toByteString(textOf(text));
  }
  if (textOf(text) !== "")
    throw invalidItemError(file, "either the text or its file");
  return content.toString("latin1").replace(/^[\t-\r ]+|[\t-\r ]+$/g, "");
}

/**
 * Matches the header names that `http_headers` may set. As in Prometheus, it excludes headers that the HTTP client
 * manages, or that have a setting of their own.
 */
const headerName =
  /^(?!(?:authorization|host|user-agent|connection|keep-alive|transfer-encoding|content-\w+|proxy-\w+|accept-encoding)$)[\w!#$%&'*+.^`|~-]+$/i;

async function readHeaders(
  item: Item | undefined,
): Promise<HttpClient["headers"]> {
  const headers: Record<string, string[]> = {};
  for (const [name, header] of entriesOf(item, "HEADER: { values: [TEXT] }")) {
    if (!headerName.test(name)) {
      throw invalidItemError(header, "the name of a header that can be set");
    }
    const { values, secrets, files } = keysOf(header, [
      "values",
      "secrets",
      "files",
    ]);
    const lines = [values, secrets].flatMap(listOf).map(headerOf);
    for (const file of listOf(files)) {
      lines.push((await readSecret(undefined, file)) ?? "");
    }
    headers[name] = lines;
  }
  return headers;
}

function readProxy(item: Item | undefined): HttpClient["proxy"] {
  const text = textOf(item);
  if (item === undefined || text === "") return undefined;
  if (!/^http:\/\/[^/]/i.test(text) || !URL.canParse(text)) {
    throw invalidItemError(item, "http://HOST:PORT");
  }
  const url = new URL(text);
  const login = loginOfUrl(url);
  const headers = login ? { "Proxy-Authorization": login } : {};
  return { origin: url.origin, headers };
}

/** Load the PEM parser lazily, so that setups with plain HTTP never load TLS. */
const loadPem = loadOnce(() => import("../files/pem.ts"));

async function readTls(item: Item | undefined): Promise<HttpClient["tls"]> {
  if (item === undefined) return {};
  const { readAuthorities, readKeyPair, tlsVersions } = await loadPem();
  const map = keysOf(item, [
    "ca",
    "ca_file",
    "cert",
    "cert_file",
    "key",
    "key_file",
    "server_name",
    "insecure_skip_verify",
    "min_version",
    "max_version",
  ]);
  const rejectUnauthorized = !isOn(map.insecure_skip_verify, false);
  return {
    ca: await readAuthorities(map.ca, map.ca_file, rejectUnauthorized),
    ...(await readKeyPair(item, map)),
    servername: textOf(map.server_name) || undefined,
    rejectUnauthorized,
    minVersion: choiceOf(map.min_version, tlsVersions),
    maxVersion: choiceOf(map.max_version, tlsVersions),
  };
}
