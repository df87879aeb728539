// The TLS settings of a client, with the certificate authorities of the system unless it has its own.
import type { SecureContext, SecureContextOptions } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { inBackground } from "../runtime/background.ts";
import { systemAuthorities } from "../config/client/system-authorities.ts";

export interface ContextCache {
  readonly get: () => Promise<SecureContext>;
  /** Call after a failure, because a CA may have been installed. Runs in the background, because a disk can be stuck. */
  readonly refresh: () => void;
}

export async function trustedOptions(
  tls: SecureContextOptions,
): Promise<SecureContextOptions> {
  const ca = tls.ca ?? (await systemAuthorities());
  // Prometheus accepts an intermediate CA or the server's own certificate in `ca_file`, whereas OpenSSL wants the root.
  return { ...tls, ca, allowPartialTrustChain: true };
}

export function cacheSecureContext(tls: SecureContextOptions): ContextCache {
  let options: SecureContextOptions | undefined;
  let context: SecureContext | undefined;

  async function update(): Promise<SecureContext> {
    // Loaded only for TLS, because it takes memory.
    const { createSecureContext } = await import("node:tls");
    const next = await trustedOptions(tls);
    // Parsing the system's CAs blocks for 25 ms, so it is repeated only if they have changed.
    if (context === undefined || !isDeepStrictEqual(next, options)) {
      context = createSecureContext(next);
      options = next;
    }
    return context;
  }

  return {
    get: async () => context ?? (await update()),
    refresh: inBackground(async () => {
      // If the files cannot be read now, the last valid settings stay in use.
      if (context !== undefined) await update().catch(() => undefined);
    }).start,
  };
}
