// Caches TLS contexts, so that clients with the same settings share one. A client without its own CA uses the system's CA
// certificates, which take megabytes and block for 25 ms when parsed.
import { createSecureContext, type SecureContext, type SecureContextOptions } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { readSystemCaBundles } from "../config/client/system-authorities.ts";
import { createSerialTask } from "../runtime/background.ts";

export interface SecureContextCache {
  /** Waits for the disk only until the system's authorities have been read once. */
  readonly get: (tls: SecureContextOptions) => Promise<SecureContext>;
  /**
   * Reads the authorities again, because one may have been installed. Runs in the background, because a disk can be
   * stuck.
   */
  readonly refresh: () => void;
}

/** The cache is limited, because each renewal of a client certificate adds a context. */
const MAX_CONTEXTS = 8;

export function createSecureContextCache(readAuthorities = readSystemCaBundles): SecureContextCache {
  /** The contexts, by their settings. The one that was used longest ago comes first. */
  const contexts = new Map<string, SecureContext>();
  let authorities: Promise<Buffer[] | undefined> | undefined;

  async function get(tls: SecureContextOptions): Promise<SecureContext> {
    const ca = tls.ca ?? (await (authorities ??= readAuthorities()));
    const key = JSON.stringify(tls);
    // Prometheus accepts an intermediate CA or the server's own certificate in `ca_file`, whereas OpenSSL wants the root.
    const context = contexts.get(key) ?? createSecureContext({ ...tls, ca, allowPartialTrustChain: true });
    contexts.delete(key);
    contexts.set(key, context);
    const [oldest = ""] = contexts.keys();
    if (contexts.size > MAX_CONTEXTS) contexts.delete(oldest);
    return context;
  }

  async function refresh(): Promise<void> {
    if (authorities === undefined) return;
    const previous = await authorities;
    const next = await readAuthorities();
    // If the files cannot be read now, the last authorities stay in use.
    if (next === undefined || isDeepStrictEqual(next, previous)) return;
    authorities = Promise.resolve(next);
    contexts.clear();
  }

  // After an error too, the last authorities stay in use.
  return { get, refresh: createSerialTask(() => refresh().catch(() => undefined)).start };
}
