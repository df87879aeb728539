// The last known addresses of receivers and proxies, which are used while the name servers fail (RFC 8767). A name server
// is often a guest of the cluster, and so is down just when a page has to be sent.
import { isIP } from "node:net";
import * as v from "valibot";
import type { Parsed } from "../api/schema.ts";
import type { Instant } from "../instant.ts";
import { waitAtMost } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";
import { errorCodeOf } from "../text.ts";
import { interleaveIpFamilies } from "./connection.ts";
import type { HostLookup } from "./lookup.ts";

/**
 * If DNS takes longer than this, the last known addresses are used. The lookup goes on, and updates them for the next
 * request.
 */
const DNS_WAIT_MS = 200;
/** Known addresses expire at this age, which the manual names. It covers a cluster that was off over the holidays. */
const MAX_ADDRESS_AGE_MS = 7 * 86_400_000;
const MAX_CACHED_HOSTS = 64;
const MAX_ADDRESSES_PER_HOST = 8;

const cachedHostSchema = v.object({
  hostname: v.pipe(v.string(), v.maxLength(255)),
  addresses: v.pipe(
    v.array(v.string()),
    v.minLength(1),
    v.maxLength(MAX_ADDRESSES_PER_HOST),
    v.everyItem((address) => isIP(address) !== 0),
  ),
  /** The time of the answer, on the real-time clock, because it has to outlast a reboot. */
  resolvedAtMs: v.number(),
});

const savedDnsCacheSchema = v.object({ addresses: v.pipe(v.array(cachedHostSchema), v.maxLength(MAX_CACHED_HOSTS)) });

type CachedHost = Parsed<typeof cachedHostSchema>;
export type SavedDnsCache = Parsed<typeof savedDnsCacheSchema>;

export interface DnsCache {
  /** Always asks the name servers, so that a receiver that has moved is found at once. */
  readonly lookup: HostLookup;
  /** The state for the journal, as plain JSON. */
  readonly saved: () => SavedDnsCache;
  /** Restores the cached addresses from the journal. Invalid data is ignored. */
  readonly restore: (saved: unknown) => void;
}

interface DnsCacheDeps {
  readonly lookup: HostLookup;
  /** Whether a lookup failed because the name does not exist, rather than because no name server answered. */
  readonly isNoSuchName: (hostname: string, error: unknown) => Promise<boolean>;
  readonly log: Log;
  readonly now: () => Instant;
}

export function createDnsCache(deps: DnsCacheDeps): DnsCache {
  const { log, now } = deps;
  /** The name that was resolved longest ago comes first. */
  let names: readonly CachedHost[] = [];
  /** The entries whose renewal has failed, which is logged once. */
  const stale = new WeakSet<CachedHost>();

  const unexpired = () => names.filter((each) => now().realtimeMs - each.resolvedAtMs <= MAX_ADDRESS_AGE_MS);
  const lastKnown = (hostname: string) => unexpired().find((each) => each.hostname === hostname);

  async function renew(hostname: string): Promise<readonly string[]> {
    try {
      const addresses = await deps.lookup(hostname);
      remember(hostname, addresses);
      return addresses;
    } catch (error) {
      await noteFailure(hostname, error);
      throw error;
    }
  }

  function remember(hostname: string, found: readonly string[]): void {
    const previous = lastKnown(hostname);
    if (previous !== undefined && stale.has(previous)) log.info({ hostname }, "The name is resolved again");
    const addresses = interleaveIpFamilies(found).slice(0, MAX_ADDRESSES_PER_HOST);
    names = [
      ...names.filter((each) => each.hostname !== hostname),
      { hostname, addresses, resolvedAtMs: now().realtimeMs },
    ].slice(-MAX_CACHED_HOSTS);
  }

  async function noteFailure(hostname: string, error: unknown): Promise<void> {
    const known = lastKnown(hostname);
    if (known === undefined) return;
    if (await deps.isNoSuchName(hostname, error)) {
      names = names.filter((each) => each !== known);
    } else if (!stale.has(known)) {
      stale.add(known);
      log.warn(
        { hostname, code: errorCodeOf(error), addresses: known.addresses },
        "Cannot resolve a name, so its last known addresses are used: check this node's name servers",
      );
    }
  }

  return {
    async lookup(hostname) {
      const renewal = renew(hostname);
      await waitAtMost(DNS_WAIT_MS, renewal);
      return lastKnown(hostname)?.addresses ?? renewal;
    },
    saved: () => ({ addresses: unexpired() }),
    restore(saved) {
      const { success, output } = v.safeParse(savedDnsCacheSchema, saved);
      if (!success) return;
      const older = output.addresses.filter(({ hostname }) => lastKnown(hostname) === undefined);
      names = [...older, ...names].slice(-MAX_CACHED_HOSTS);
    },
  };
}
