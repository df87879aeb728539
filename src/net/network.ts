// The addresses and TLS settings that all outgoing connections share, and that can be loaded before they are needed.
import { isIP } from "node:net";
import type { SecureContext, SecureContextOptions } from "node:tls";
import type { HttpClient } from "../config/client/http-client.ts";
import { hostOf } from "./connection.ts";
import { unlessAborted } from "./deadline.ts";
import { type HostLookup, systemLookup } from "./lookup.ts";
import { RequestError } from "./request-error.ts";
import { createSecureContextCache, type SecureContextCache } from "./secure-context.ts";

export interface Network {
  readonly lookup: HostLookup;
  readonly secureContexts: SecureContextCache;
}

export function createNetwork(lookup: HostLookup = systemLookup): Network {
  return { lookup, secureContexts: createSecureContextCache() };
}

/** Resolves the name and loads the TLS settings for this URL, but does not connect. Never rejects. */
export async function prepareConnection(
  { lookup, secureContexts }: Network,
  url: URL,
  { proxy, tls }: HttpClient,
): Promise<{ readonly hasAddress: boolean }> {
  // A proxy resolves the name of the receiver itself.
  const host = hostOf(proxy ? new URL(proxy.origin) : url);
  // smtp:// switches to TLS if the server offers it.
  const mayUseTls = url.protocol !== "http:";
  const [addresses] = await Promise.allSettled([
    isIP(host) ? Promise.resolve([host]) : lookup(host),
    ...(mayUseTls ? [secureContexts.get(tls), import("node:https")] : []),
  ]);
  return { hasAddress: addresses.status === "fulfilled" };
}

/**
 * Returns the TLS context. If the system's CA certificates cannot be read before the request times out, the error blames
 * the disk.
 */
export async function loadSecureContext(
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
