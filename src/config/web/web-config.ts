// `--web.config.file`: TLS, users, headers and rate limit, in the format of Prometheus' exporter-toolkit.
import {
  readDurationMs,
  readMapEntries,
  readHeaderValue,
  readBoolean,
  type YamlItem,
  readKnownKeys,
  invalidItemError,
  readString,
  readChoice,
} from "../files/item.ts";
import { type Access, protectionWarnings } from "./protection.ts";
import { readTls } from "./web-tls.ts";
import { type ReadOptions, readYaml } from "../files/yaml.ts";

export interface WebConfig extends Access {
  /** These headers are added to every response. */
  readonly headers: Readonly<Record<string, string>>;
  readonly rateLimit: RateLimit | undefined;
  /** The contents of the web config file, and of the certificates and keys that it refers to, by path. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** Warnings about a file that is valid, but probably protects less than intended. */
  readonly warnings: readonly string[];
}

/** A token bucket: `burst` requests at once, then one per interval. */
interface RateLimit {
  readonly intervalMs: number;
  readonly burst: number;
}

/** The default without a web config. */
export const unrestrictedWebConfig: WebConfig = {
  tls: undefined,
  users: new Map(),
  headers: {},
  rateLimit: undefined,
  files: new Map(),
  warnings: [],
};

/** Rejects with a `UsageError`, also if a certificate or key cannot be used. */
export async function readWebConfig(path: string, options: Pick<ReadOptions, "read"> = {}): Promise<WebConfig> {
  const file = await readYaml(path, options);
  const map = readKnownKeys(file, ["tls_server_config", "http_server_config", "basic_auth_users", "rate_limit"]);
  const access = { tls: await readTls(map.tls_server_config), users: readUsers(map.basic_auth_users) };
  return {
    ...access,
    headers: readHeaders(map.http_server_config),
    rateLimit: readRateLimit(map.rate_limit),
    files: file.files,
    warnings: protectionWarnings(path, access, [...readMapEntries(file).keys()]),
  };
}

const EXPECTED_USER_SYNTAX =
  "USER: HASH, as `htpasswd -nBC 10 USER` prints it, but with a space after the colon, and without a dash before it";

function readUsers(item: YamlItem | undefined): ReadonlyMap<string, string> {
  const users = [...readMapEntries(item, EXPECTED_USER_SYNTAX)].map(([user, value]) => {
    const hash = readString(value);
    const isHash = /^\$2[aby]\$(?:0[4-9]|[12]\d|3[01])\$[./A-Za-z0-9]{53}$/.test(hash);
    if (isHash) return [user, hash] as const;
    throw invalidItemError(value, EXPECTED_USER_SYNTAX);
  });
  return new Map(users);
}

function readHeaders(item: YamlItem | undefined): Readonly<Record<string, string>> {
  // http2 has no effect: only HTTP/1.1 is supported.
  const map = readKnownKeys(item, ["http2", "headers"]);
  readBoolean(map.http2, true);
  const headers = readKnownKeys(map.headers, [
    "Strict-Transport-Security",
    "X-Content-Type-Options",
    "X-Frame-Options",
    "X-XSS-Protection",
    "Content-Security-Policy",
  ]);
  readChoice(headers["X-Content-Type-Options"], { nosniff: true });
  readChoice(headers["X-Frame-Options"], { deny: true, sameorigin: true });
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, readHeaderValue(value)]));
}

function readRateLimit(item: YamlItem | undefined): RateLimit | undefined {
  const map = readKnownKeys(item, ["interval", "burst"]);
  const intervalMs = readDurationMs(map.interval);
  const burst = Number(readString(map.burst));
  if (map.burst !== undefined && !(Number.isInteger(burst) && burst >= 0)) {
    throw invalidItemError(map.burst, "a whole number from 0", readString(map.burst));
  }
  return intervalMs > 0 ? { intervalMs, burst } : undefined;
}
