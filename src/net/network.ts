// The addresses and TLS settings that all outgoing connections share, and that can be loaded before they are needed.
import { isIP } from "node:net";
import { checkServerIdentity, type ConnectionOptions, type SecureContext, type SecureContextOptions } from "node:tls";
import type { HttpClient } from "../config/client/http-client.ts";
import { hostOf } from "./connection.ts";
import { unlessAborted } from "./deadline.ts";
import { type HostNames, uncachedNames } from "./lookup.ts";
import { RequestError } from "./request-error.ts";
import { createSecureContextCache, type SecureContextCache } from "./secure-context.ts";

export interface Network {
  readonly names: HostNames;
  readonly secureContexts: SecureContextCache;
}

export function createNetwork(names: HostNames = uncachedNames()): Network {
  return { names, secureContexts: createSecureContextCache() };
}

/** Resolves the name and loads the TLS settings for this URL, but does not connect. Never rejects. */
export async function prepareConnection(
  { names, secureContexts }: Network,
  url: URL,
  { proxy, tls }: HttpClient,
): Promise<{ readonly isResolved: boolean }> {
  // A proxy resolves the name of the receiver itself.
  const host = hostOf(proxy ? new URL(proxy.origin) : url);
  // smtp:// switches to TLS if the server offers it.
  const mayUseTls = url.protocol !== "http:";
  const [addresses] = await Promise.allSettled([
    isIP(host) ? Promise.resolve([host]) : names.resolve(host),
    mayUseTls ? secureContexts.get(tls) : undefined,
  ]);
  return { isResolved: addresses.status === "fulfilled" };
}

/** Returns the options for starting TLS on a connection. */
export async function loadTlsOptions(
  network: Network,
  tls: HttpClient["tls"],
  signal: AbortSignal,
): Promise<ConnectionOptions> {
  const { servername, rejectUnauthorized } = tls;
  const options = { rejectUnauthorized, secureContext: await loadSecureContext(network, tls, signal) };
  if (servername === undefined || isIP(servername) === 0) return { ...options, servername };
  // Prometheus allows an IP address as `server_name`. SNI does not, and Node.js refuses one from version 25 on.
  return { ...options, checkServerIdentity: (_host, certificate) => checkServerIdentity(servername, certificate) };
}

/**
 * Returns the TLS context. If the system's CA certificates cannot be read before the request times out, the error blames
 * the disk.
 */
async function loadSecureContext(
  { secureContexts }: Network,
  tls: SecureContextOptions,
  signal: AbortSignal,
): Promise<SecureContext> {
  try {
    return await unlessAborted(secureContexts.get(tls), signal);
  } catch (error) {
    if (!(error instanceof RequestError && error.code === "timeout")) throw error;
    throw new RequestError("other", "cannot read the system's certificate authorities in time: check this node's disk");
  }
}
