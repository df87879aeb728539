// The client settings of Prometheus' configuration (`http_config`). Only HTTP/1.1 is supported.
import type { OutgoingHttpHeaders } from "node:http";
import { type ConnectionOptions, DEFAULT_CIPHERS } from "node:tls";
import {
  readReferencedFile,
  readDurationMs,
  readMapEntries,
  readHeaderValue,
  readBoolean,
  type YamlItem,
  type YamlFields,
  readKnownKeys,
  readList,
  invalidItemError,
  readString,
  readChoice,
} from "../files/item.ts";
import { cipherString, readCaCertificates, readKeyPair, tlsVersions } from "../files/pem.ts";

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

type HttpClientYamlFields = YamlFields<(typeof httpClientKeys)[number]>;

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
  map: HttpClientYamlFields,
  defaults: Pick<HttpClient, "timeoutMs" | "followRedirects"> = defaultClient,
): Promise<HttpClient> {
  // enable_http2 is checked, but without effect.
  readBoolean(map.enable_http2, true);
  const timeoutMs = readDurationMs(map.timeout) || defaults.timeoutMs;
  const authorization = await readAuthHeader(map);
  return {
    headers: { ...(await readHeaders(map.http_headers)), ...(authorization && { Authorization: [authorization] }) },
    tls: await readTls(map.tls_config),
    proxy: readProxy(map.proxy_url),
    followRedirects: readBoolean(map.follow_redirects, defaults.followRedirects),
    timeoutMs: Math.min(timeoutMs, MAX_TIMEOUT_MS),
  };
}

/** Returns the value of the header `Authorization`. */
async function readAuthHeader(map: HttpClientYamlFields): Promise<string | undefined> {
  const { basic_auth, authorization, bearer_token, bearer_token_file } = map;
  const all = [basic_auth, authorization, bearer_token, bearer_token_file];
  const [first, second] = all.filter((item) => item !== undefined);
  if (first === undefined) return undefined;
  if (second !== undefined) {
    throw invalidItemError(second, "either basic_auth, authorization or bearer_token");
  }
  const basic = readKnownKeys(basic_auth, ["username", "username_file", "password", "password_file"]);
  const user = await readSecret(basic.username, basic.username_file);
  const password = await readSecret(basic.password, basic.password_file);
  // User or password may be empty: ntfy takes a token as the password alone, and other services as the user alone.
  if (user || password) return basicAuthHeader(user ?? "", password ?? "");
  const { type, credentials, credentials_file } = readKnownKeys(authorization, [
    "type",
    "credentials",
    "credentials_file",
  ]);
  const token = await readSecret(bearer_token ?? credentials, bearer_token_file ?? credentials_file);
  if (token) return requireSingleLine(first, `${readString(type).trim() || "Bearer"} ${token}`);
  const accepted = basic_auth ? "username and password" : "credentials";
  throw invalidItemError(first, `${accepted}, each as text or as file`);
}

/**
 * Refuses a text that is not a valid header value. Trailing newlines, which YAML's block style adds, are removed first.
 */
function requireSingleLine(item: YamlItem, text: string): string {
  const line = text.replace(/\n+$/, "");
  if (/^[\t\x20-\x7e\x80-\xff]*$/.test(line)) return line;
  throw invalidItemError(item, "credentials in one line");
}

/** The header `Authorization` for USER:PASSWORD@ in a URL. */
export function authHeaderFromUrl({ username, password }: URL): string | undefined {
  if (username === "" && password === "") return undefined;
  return basicAuthHeader(percentDecoded(username), percentDecoded(password));
}

/** Returns a byte string, because the escaped bytes need not be UTF-8. A % that begins no escape stands for itself. */
function percentDecoded(text: string): string {
  return text.replace(/%([\da-f]{2})/gi, (_escape, digits: string) => String.fromCharCode(parseInt(digits, 16)));
}

/** Builds the `Authorization` header for basic authentication. Both arguments are byte strings (latin1). */
export function basicAuthHeader(user: string, password: string): string {
  const bytes = Buffer.from(`${user}:${password}`, "latin1");
  return `Basic ${bytes.toString("base64")}`;
}

/** Encodes a text with one character for each byte, as in headers, because a password can be in any encoding. */
function toByteString(text: string): string {
  return Buffer.from(text).toString("latin1");
}

/** Reads a secret that is given either inline or as a file, such as `password` or `password_file`. */
async function readSecret(text: YamlItem | undefined, file: YamlItem | undefined): Promise<string | undefined> {
  const content = await readReferencedFile(file);
  if (file === undefined || content === undefined) {
    return text && toByteString(readString(text));
  }
  if (readString(text) !== "") throw invalidItemError(file, "either the text or its file");
  return content.toString("latin1").replace(/^[\t-\r ]+|[\t-\r ]+$/g, "");
}

/**
 * Matches the header names that `http_headers` may set. As in Prometheus, it excludes headers that the HTTP client
 * manages, or that have a setting of their own.
 */
const ALLOWED_HEADER_NAME =
  /^(?!(?:authorization|host|user-agent|connection|keep-alive|transfer-encoding|content-\w+|proxy-\w+|accept-encoding)$)[\w!#$%&'*+.^`|~-]+$/i;

async function readHeaders(item: YamlItem | undefined): Promise<HttpClient["headers"]> {
  const headers: Record<string, string[]> = {};
  for (const [name, header] of readMapEntries(item, "HEADER: { values: [TEXT] }")) {
    if (!ALLOWED_HEADER_NAME.test(name)) {
      throw invalidItemError(header, "the name of a header that can be set");
    }
    const { values, secrets, files } = readKnownKeys(header, ["values", "secrets", "files"]);
    const lines = [values, secrets].flatMap(readList).map(readHeaderValue);
    for (const file of readList(files)) {
      const content = (await readSecret(undefined, file)) ?? "";
      lines.push(requireSingleLine(file, content));
    }
    headers[name] = lines;
  }
  return headers;
}

function readProxy(item: YamlItem | undefined): HttpClient["proxy"] {
  const text = readString(item);
  if (item === undefined || text === "") return undefined;
  if (!/^http:\/\/[^/]/i.test(text) || !URL.canParse(text)) {
    throw invalidItemError(item, "http://HOST:PORT");
  }
  const url = new URL(text);
  // In http://bob:123/x@proxy, the parser takes a part of the login for host and port, which messages show.
  if ((url.pathname + url.search + url.hash).includes("@"))
    throw invalidItemError(item, "%2F, %3F and %23 for /, ? and # in the login");
  const login = authHeaderFromUrl(url);
  const headers = login ? { "Proxy-Authorization": login } : {};
  return { origin: url.origin, headers };
}

async function readTls(item: YamlItem | undefined): Promise<HttpClient["tls"]> {
  if (item === undefined) return {};
  const map = readKnownKeys(item, [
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
  const rejectUnauthorized = !readBoolean(map.insecure_skip_verify, false);
  const minVersion = readChoice(map.min_version, tlsVersions);
  return {
    ca: await readCaCertificates(map.ca, map.ca_file, rejectUnauthorized),
    ...(await readKeyPair(item, map)),
    servername: readString(map.server_name) || undefined,
    rejectUnauthorized,
    minVersion,
    ...(minVersion && { ciphers: cipherString([DEFAULT_CIPHERS], minVersion) }),
    maxVersion: readChoice(map.max_version, tlsVersions),
  };
}
