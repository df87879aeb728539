// The known addresses of receivers and proxies. A name server is often a guest of the cluster, and so is down just when a
// page has to be sent (RFC 8767). A second one may then deny an internal name, or give its public address. So the
// address that last delivered is kept beside the latest answer.
import { isIP } from "node:net";
import * as v from "valibot";
import type { Parsed } from "../api/schema.ts";
import type { Instant } from "../instant.ts";
import { waitAtMost } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";
import { errorCodeOf } from "../text.ts";
import { interleaveIpFamilies } from "./connection.ts";
import type { HostLookup, HostNames } from "./lookup.ts";

/**
 * If DNS takes longer than this, the last known addresses are used. The lookup goes on, and updates them for the next
 * request.
 */
const DNS_WAIT_MS = 200;
/** Known addresses expire at this age, which the manual names. It covers a cluster that was off over the holidays. */
const MAX_ADDRESS_AGE_MS = 7 * 86_400_000;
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
  /** The addresses that last delivered, if the latest answer lacks them, each with the time of its last answer. */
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

type DnsAnswer = Omit<CachedHost, "earlier">;

interface KnownHost extends DnsAnswer {
  /** The address that last delivered. Most receivers get nothing for months, so until then it is the first answer. */
  readonly trusted: CachedHost["earlier"];
  /** Whether the last lookup has failed, which is logged once. */
  readonly isStale?: boolean;
  /** Whether the last delivery went to a former address, which is logged once too. */
  readonly isFormerInUse?: boolean;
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
    hosts.filter(isUnexpired).map((host) => ({ ...host, trusted: host.trusted.filter(isUnexpired) }));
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
      store(withAnswer(before, { hostname, addresses, resolvedAtMs: now().realtimeMs }));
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

  function recordDelivery(hostname: string, address: string): void {
    const host = known(hostname);
    if (host === undefined) return;
    const trusted = [...latestOf(host), ...host.trusted].find((each) => each.address === address);
    if (trusted === undefined) return;
    const isFormerInUse = !host.addresses.includes(address);
    store({ ...host, trusted: [trusted], isFormerInUse });
    if (!isFormerInUse || host.isFormerInUse) return;
    log.warn(
      { hostname, address, resolved: host.addresses },
      "Delivered to an earlier address of a name, and not to its present ones: check this node's name servers",
    );
  }

  return {
    resolve,
    async lookup(hostname) {
      const answer = resolve(hostname);
      await waitAtMost(DNS_WAIT_MS, answer);
      return known(hostname)?.addresses ?? answer;
    },
    formerAddresses(hostname) {
      const host = known(hostname);
      return host === undefined ? [] : formerOf(host).map(({ address }) => address);
    },
    recordDelivery,
    saved: () => ({
      addresses: unexpired().map((host) => {
        const { hostname, addresses, resolvedAtMs } = host;
        return { hostname, addresses, resolvedAtMs, earlier: formerOf(host) };
      }),
    }),
    restore(saved) {
      const { success, output } = v.safeParse(savedDnsCacheSchema, saved);
      for (const { earlier, ...answer } of success ? output.addresses.filter(isUnexpired) : []) {
        const older = { ...answer, trusted: earlier.filter(isUnexpired) };
        const { addresses, resolvedAtMs } = known(older.hostname) ?? older;
        store(withAnswer(older, { ...answer, addresses, resolvedAtMs }));
      }
    },
  };
}

/** An answer renews the trusted addresses that it has, and replaces none. */
function withAnswer(before: KnownHost | undefined, answer: DnsAnswer): KnownHost {
  const kept = before?.trusted.length ? before.trusted : latestOf(before ?? answer);
  const trusted = kept.map((each) => latestOf(answer).find(({ address }) => address === each.address) ?? each);
  return { ...before, ...answer, trusted, isStale: false };
}

function latestOf({ addresses, resolvedAtMs }: DnsAnswer): KnownHost["trusted"] {
  return addresses.map((address) => ({ address, resolvedAtMs }));
}

function formerOf({ trusted, addresses }: KnownHost): KnownHost["trusted"] {
  return trusted.filter(({ address }) => !addresses.includes(address));
}
