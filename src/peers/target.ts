// Where an exporter is, and which login it may be sent.
import { isIPv6 } from "node:net";
import type { ClientFile, PeerAddress } from "../config/client/client-file.ts";
import { netrcAuthHeader } from "../config/client/client-netrc.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { defaultClient } from "../config/client/http-client.ts";
import { createHttpClient, type HttpRequest, type HttpResponse, type HttpSender } from "../net/client.ts";
import { type QueryFailure, type FailureCode, createQueryFailure } from "./failure.ts";

export type ExporterTarget = SocketTarget | PortTarget;

export interface SocketTarget {
  readonly kind: "socket";
  /** The path of the socket. */
  readonly name: string;
}

interface PortTarget {
  readonly kind: "port";
  /** For example https://node2:10064 */
  readonly name: string;
  readonly address: ExporterAddress;
  readonly access: PeerAccess;
}

export type ExporterAddress = Required<PeerAddress>;

/** The client settings and logins that all requests of a command share. */
export interface PeerAccess {
  readonly file: ClientFile;
  readonly env: Environment;
  /** Sends a request with the login and the headers of the file. */
  readonly send: HttpSender;
  /** The header `Authorization` from `--url`. */
  readonly urlLogin: string | undefined;
  /** Whether the cluster uses TLS, so that no password may be sent without it. */
  readonly usesTls: () => Promise<boolean>;
}

type TargetRequest = Pick<HttpRequest, "method" | "timeoutMs" | "maxBytes" | "connect"> & { readonly path: string };

export interface TargetResponse extends HttpResponse {
  readonly login: "none" | "sent" | "withheld";
}

export const DEFAULT_LOCAL_ADDRESS: ExporterAddress = { scheme: "http", host: "localhost", port: 10064, prefix: "" };

const sendToSocket = createHttpClient({ client: { ...defaultClient, timeoutMs: 3_000 } });

export function portTarget(address: ExporterAddress, access: PeerAccess): PortTarget {
  return { kind: "port", name: originOf(address), address, access };
}

/** Rejects with a `RequestError`. */
export async function sendToExporter(target: ExporterTarget, request: TargetRequest): Promise<TargetResponse> {
  if (target.kind === "port") return sendToPort(target, request);
  const url = `http://localhost${request.path}`;
  const route = { socketPath: target.name };
  return { ...(await sendToSocket({ ...request, url, route })), login: "none" };
}

/** @param reason instead of the usual one for the code */
export function failureForTarget(target: ExporterTarget, code: FailureCode, reason?: string): QueryFailure {
  if (target.kind === "socket") {
    // A Unix socket needs its own advice, because the usual one is about networks.
    const fix = code === "no-permission" ? socketPermissionFix() : 'Check "systemctl status" of the service.';
    return { ...createQueryFailure(code, target.name, { reason }), fix };
  }
  const { name, address, access } = target;
  return createQueryFailure(code, name, { reason, port: address.port, clientFile: access.file.path });
}

/** Root is refused only if it lacks its capabilities, as in a container that drops them. */
function socketPermissionFix(): string {
  return process.geteuid?.() === 0
    ? 'Run this as the user of the exporter: in a container, leave "-u" out of "docker exec".'
    : "Run this as root.";
}

async function sendToPort(target: PortTarget, what: TargetRequest): Promise<TargetResponse> {
  const { address, access } = target;
  // Use low priority, so that lookups of peers cannot delay the lookup of an alert receiver while DNS is down.
  const request = { ...what, ...urlAndRoute(address, what.path), isLowPriority: true };
  if (address.scheme === "https") return sendWithLogin(target, request);
  // Plain HTTP starts without any secret, because the port can turn out to expect TLS.
  const { client } = access.file;
  const response = await createHttpClient({ client: { ...client, headers: {} } })(request);
  // If a login or headers are configured, any status but 200 may mean that they are needed: a reverse proxy need not use
  // 401.
  const hasSecrets = access.urlLogin !== undefined || Object.keys(client.headers).length > 0;
  const isRefused = hasSecrets ? response.status !== 200 : response.status === 401;
  if (!isRefused) return { ...response, login: "none" };
  if (await access.usesTls()) return { ...response, login: "withheld" };
  return sendWithLogin(target, request);
}

/**
 * Sends a request with the login of `--url`, else that of the client file, else that of ~/.netrc if the exporter asks for
 * one.
 */
async function sendWithLogin({ address, access }: PortTarget, request: HttpRequest): Promise<TargetResponse> {
  const { send, urlLogin, file, env } = access;
  const response = await send({ ...request, authorization: urlLogin });
  if (urlLogin !== undefined || "Authorization" in file.client.headers) {
    return { ...response, login: "sent" };
  }
  const authorization = response.status === 401 ? await netrcAuthHeader(address.host, env) : undefined;
  if (authorization === undefined) return { ...response, login: "none" };
  return { ...(await send({ ...request, authorization })), login: "sent" };
}

function urlAndRoute(address: ExporterAddress, path: string): Pick<HttpRequest, "url" | "route"> {
  const host = address.host.replace(/%.*/, "");
  // Bypass the proxy for localhost and for addresses with an interface (fe80::1%eth0), which it cannot reach.
  const isDirect = host !== address.host || host === DEFAULT_LOCAL_ADDRESS.host;
  return {
    url: originOf({ ...address, host }) + address.prefix + path,
    route: isDirect ? { hostname: address.host } : undefined,
  };
}

function originOf({ scheme, host, port }: ExporterAddress): string {
  return `${scheme}://${isIPv6(host) ? `[${host}]` : host}:${port}`;
}
