// Queries a running exporter through its Unix socket, which only root and the service can open, or at a URL.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import {
  type IncomingMessage,
  request as requestHttp,
  type RequestOptions,
} from "node:http";
import { request as requestHttps } from "node:https";
import { homedir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { urlToHttpOptions } from "node:url";
import type { Environment } from "../config/command-line.ts";
import { UsageError } from "../config/usage-error.ts";
import type { StatusDocument } from "../api/status-document.ts";
import { codeOf, errorText } from "../text.ts";

/**
 * Node.js' options for a Unix socket or a URL. `hostname` can have a zone (fe80::1%eth0), which a URL cannot. `path` is
 * put before the path of a request.
 */
export type Target = RequestOptions;

export const DEFAULT_TARGET = parseUrl("http://localhost:10064");

/** In the folder that systemd creates for `RuntimeDirectory=`. */
export function controlSocketPath({ RUNTIME_DIRECTORY }: Environment): string {
  return join(RUNTIME_DIRECTORY ?? "/run/votequorum-exporter", "control.sock");
}

export interface Exporter {
  readonly target: Target;
  readonly status: StatusDocument;
}

/**
 * Finds the exporter at `--url` or on this host. Users who cannot open the socket use the port. If none answers, there is
 * one problem per target.
 */
export async function findExporter(url: string | undefined, env: Environment) {
  const onHost = [{ socketPath: controlSocketPath(env) }, DEFAULT_TARGET];
  const targets = url === undefined ? onHost : [parseUrl(url)];
  const problems: string[] = [];
  for (const target of targets) {
    try {
      return { target, status: await askStatus(target) };
    } catch (error) {
      problems.push(`${targetName(target)}: ${errorText(error)}`);
    }
  }
  return { problems };
}

function parseUrl(text: string): Target {
  if (/^https?:\/\/[^/]/.test(text) && URL.canParse(text)) {
    const url = new URL(text);
    const path = url.pathname.replace(/\/$/, "");
    return { ...urlToHttpOptions(url), path };
  }
  throw new UsageError(
    "--url: expected http://HOST:PORT or https://USER:PASSWORD@HOST:PORT",
  );
}

/** Without the password. */
export function targetName(target: Target): string {
  const { socketPath, protocol, hostname, port } = target;
  return socketPath ?? `${protocol}//${hostname}${port ? `:${port}` : ""}`;
}

export async function askStatus(target: Target): Promise<StatusDocument> {
  const answer = await ask(target, "GET", "/api/v1/status");
  const isStatus =
    typeof answer === "object" && answer !== null && "quorum" in answer;
  if (isStatus) return answer as StatusDocument;
  throw new Error(FOREIGN);
}

const TIMEOUT_MS = 3_000;
export const FOREIGN = "the response is not from votequorum-exporter";

/** Resolves with the value of a JSON response. Rejects with an error for people. */
export async function ask(
  target: Target,
  method: "GET" | "POST",
  path: string,
  timeoutMs = TIMEOUT_MS,
): Promise<unknown> {
  const signal = AbortSignal.timeout(timeoutMs);
  const fullPath = `${target.path ?? ""}${path}`;
  try {
    const response = await send({ ...target, path: fullPath, method, signal });
    const body = await text(response);
    if (response.statusCode === 200) return JSON.parse(body);
    const status = String(response.statusCode);
    throw new Error(reasons[status] ?? `HTTP status ${status}`);
  } catch (error) {
    throw new Error(signal.aborted ? "no answer in time" : reason(error), {
      cause: error,
    });
  }
}

/** Uses TLS and a login if the port requires them, so that root can ask all nodes without typing a password. */
async function send(options: RequestOptions): Promise<IncomingMessage> {
  const request = options.protocol === "https:" ? requestHttps : requestHttp;
  try {
    const answer = await once(request(options).end(), "response");
    const [response] = answer as [IncomingMessage];
    if (response.statusCode !== 401 || options.auth) return response;
    const auth = await loginFor(options.hostname);
    return auth === undefined ? response : await send({ ...options, auth });
  } catch (error) {
    // So does a port with TLS answer plain HTTP.
    const isClosed = codeOf(error) === "ECONNRESET";
    if (!isClosed || options.protocol !== "http:") throw error;
    return send({ ...options, protocol: "https:" });
  }
}

/** From ~/.netrc, like curl: other users can see the arguments of a command. */
async function loginFor(host: unknown): Promise<string | undefined> {
  const path = join(homedir(), ".netrc");
  const netrc = await readFile(path, "utf8").catch(() => "");
  const entries = netrc.matchAll(
    /(?:\bmachine\s+(\S+)|\bdefault)\s+login\s+(\S+)\s+password\s+(\S+)/g,
  );
  const [, , user, password] =
    [...entries].find(([, machine = host]) => machine === host) ?? [];
  return user && `${user}:${password}`;
}

const UNKNOWN_CA =
  'unknown certificate authority: set "NODE_EXTRA_CA_CERTS=FILE" for this command';

/** By error code or HTTP status: what is wrong, then what to do. */
const reasons: Readonly<Record<string, string>> = {
  401: 'a login is required: write "default login USER password PASSWORD" into ~/.netrc',
  404: FOREIGN,
  ENOENT: "does not exist",
  EACCES: "only root and the service can open it",
  ECONNREFUSED: "connection refused",
  ECONNRESET: "connection closed",
  EHOSTUNREACH: "host unreachable",
  ENETUNREACH: "host unreachable",
  EINVAL: "host unreachable",
  DEPTH_ZERO_SELF_SIGNED_CERT: UNKNOWN_CA,
  SELF_SIGNED_CERT_IN_CHAIN: UNKNOWN_CA,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNKNOWN_CA,
};

function reason(error: unknown): string {
  if (error instanceof SyntaxError) return FOREIGN;
  if (errorText(error).includes("EINVAL fe80:"))
    return "address without interface";
  return reasons[codeOf(error)] ?? errorText(error);
}
