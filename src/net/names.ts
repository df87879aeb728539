// The known addresses of receivers and proxies. A name server is often a guest of the cluster, and so is down just when a
// page has to be sent (RFC 8767). A second one may then deny an internal name, or give its public address. So no answer
// removes an address: only its age does, or a delivery through a newer one.
import { isIP } from "node:net";
import * as v from "valibot";
import type { Parsed } from "../api/schema.ts";
import type { Instant } from "../instant.ts";
import { waitAtMost } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";
import { errorCodeOf } from "../text.ts";
import { interleaveIpFamilies } from "./connection.ts";
import type { ConnectedHost, HostLookup, HostNames } from "./lookup.ts";

/**
 * If DNS takes longer than this, the last known addresses are used. The lookup goes on, and updates them for the next
 * request.
 */
const DNS_WAIT_MS = 200;
/** Known addresses expire at this age, which the manual names. It covers a cluster that was off over the holidays. */
const MAX_ADDRESS_AGE_MS = 7 * 86_400_000;
/** After a failure at one of the latest addresses, the earlier ones come first for this long, which covers the retries. */
const PREFER_EARLIER_MS = 5 * 60_000;
const MAX_CACHED_HOSTS = 64;
const MAX_ADDRESSES_PER_HOST = 8;

const addressSchema = v.pipe(
  v.string(),
  v.check((address) => isIP(address) !== 0),
);

const cachedHostSchema = v.object({
  hostname: v.pipe(v.string(), v.maxLength(255)),
  /** The latest answer. */
  addresses: v.pipe(v.array(addressSchema), v.minLength(1), v.maxLength(MAX_ADDRESSES_PER_HOST)),
  /** The time of the answer, on the real-time clock, because it has to outlast a reboot. */
  resolvedAtMs: v.number(),
  /** The addresses of earlier answers, in the order in which they are tried. */
  earlier: v.optional(
    v.pipe(
      v.array(v.object({ address: addressSchema, resolvedAtMs: v.number() })),
      v.maxLength(MAX_ADDRESSES_PER_HOST),
    ),
    [],
  ),
});

const savedDnsCacheSchema = v.object({ addresses: v.pipe(v.array(cachedHostSchema), v.maxLength(MAX_CACHED_HOSTS)) });

type CachedHost = Parsed<typeof cachedHostSchema>;
export type SavedDnsCache = Parsed<typeof savedDnsCacheSchema>;

interface KnownHost extends CachedHost {
  /** Whether the last lookup has failed, which is logged once. */
  readonly isStale?: boolean;
  /** Whether the last delivery went to an earlier address, which is logged once too. */
  readonly isEarlierInUse?: boolean;
  /** Where the last attempt has failed, and when on the monotonic clock. */
  readonly failure?: { readonly at: "latest" | "earlier"; readonly atMs: number } | undefined;
}

export interface DnsCache extends HostNames {
  /** The state for the journal, as plain JSON. */
  readonly saved: () => SavedDnsCache;
  /** Restores the cached addresses from the journal. Invalid data is ignored. */
  readonly restore: (saved: unknown) => void;
}

interface DnsCacheDeps {
  readonly lookup: HostLookup;
  readonly log: Log;
  readonly now: () => Instant;
}

export function createDnsCache(deps: DnsCacheDeps): DnsCache {
  const { log, now } = deps;
  /** The host that was updated longest ago comes first. */
  let hosts: readonly KnownHost[] = [];

  const isUnexpired = (each: Pick<CachedHost, "resolvedAtMs">) =>
    now().realtimeMs - each.resolvedAtMs <= MAX_ADDRESS_AGE_MS;
  const unexpired = () =>
    hosts.filter(isUnexpired).map((host) => ({ ...host, earlier: host.earlier.filter(isUnexpired) }));
  const known = (hostname: string) => unexpired().find((each) => each.hostname === hostname);

  function store(host: KnownHost): void {
    hosts = [...hosts.filter(({ hostname }) => hostname !== host.hostname), host].slice(-MAX_CACHED_HOSTS);
  }

  async function resolve(hostname: string): Promise<readonly string[]> {
    try {
      const found = await deps.lookup(hostname);
      const before = known(hostname);
      if (before?.isStale) log.info({ hostname }, "The name is resolved again");
      const addresses = interleaveIpFamilies(found).slice(0, MAX_ADDRESSES_PER_HOST);
      store(withAnswer(before, { hostname, addresses, resolvedAtMs: now().realtimeMs, earlier: [] }));
      return found;
    } catch (error) {
      const host = known(hostname);
      if (host !== undefined && !host.isStale) {
        store({ ...host, isStale: true });
        log.warn(
          { hostname, code: errorCodeOf(error), addresses: host.addresses },
          "Cannot resolve a name, so its last known addresses are used: check the name, and this node's name servers",
        );
      }
      throw error;
    }
  }

  function prefersEarlier({ failure }: KnownHost): boolean {
    return failure?.at === "latest" && now().monotonicMs - failure.atMs < PREFER_EARLIER_MS;
  }

  function takeCandidates(host: KnownHost): readonly string[] {
    const { addresses, failure } = host;
    const earlier = host.earlier.map(({ address }) => address);
    if (failure?.at === "earlier") {
      // Leave them out once, because a former server that connects faster would otherwise get every attempt.
      store({ ...host, failure: undefined });
      return addresses;
    }
    return prefersEarlier(host) ? [...earlier, ...addresses] : [...addresses, ...earlier];
  }

  function recordDelivery({ host: hostname, address }: ConnectedHost): void {
    const host = known(hostname);
    if (host === undefined) return;
    const used = host.earlier.filter((each) => each.address === address);
    store({ ...host, earlier: used, isEarlierInUse: used.length > 0 });
    if (used.length === 0 || host.isEarlierInUse) return;
    log.warn(
      { hostname, address, resolved: host.addresses },
      "Delivered to an earlier address of a name, and not to its present ones: check this node's name servers",
    );
  }

  function recordFailure({ host: hostname, address }: ConnectedHost): boolean {
    const host = known(hostname);
    if (host === undefined || host.earlier.length === 0) return false;
    const used = host.earlier.filter((each) => each.address === address);
    const at = used.length === 0 ? "latest" : "earlier";
    const earlier = [...host.earlier.filter((each) => !used.includes(each)), ...used];
    store({ ...host, earlier, failure: { at, atMs: now().monotonicMs } });
    return at === "latest" && !prefersEarlier(host);
  }

  return {
    resolve,
    async lookup(hostname) {
      const answer = resolve(hostname);
      await waitAtMost(DNS_WAIT_MS, answer);
      const host = known(hostname);
      return host === undefined ? answer : takeCandidates(host);
    },
    recordDelivery,
    recordFailure,
    saved: () => ({
      addresses: unexpired().map(({ hostname, addresses, resolvedAtMs, earlier }) => ({
        hostname,
        addresses,
        resolvedAtMs,
        earlier,
      })),
    }),
    restore(saved) {
      const { success, output } = v.safeParse(savedDnsCacheSchema, saved);
      for (const older of success ? output.addresses.filter(isUnexpired) : []) {
        const newer = known(older.hostname);
        store(newer === undefined ? older : withAnswer(older, newer));
      }
    },
  };
}

/** Keeps the oldest of the addresses that the answer lacks, because the last one that delivered is among those. */
function withAnswer(before: KnownHost | undefined, answer: CachedHost): KnownHost {
  if (before === undefined) return answer;
  const replaced = before.addresses.map((address) => ({ address, resolvedAtMs: before.resolvedAtMs }));
  const earlier = [...before.earlier, ...replaced].filter(({ address }) => !answer.addresses.includes(address));
  return { ...before, ...answer, earlier: earlier.slice(0, MAX_ADDRESSES_PER_HOST), isStale: false };
}
