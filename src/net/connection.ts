// How every outgoing connection finds its address.
import dns from "node:dns";
import type { LookupFunction } from "node:net";

type Found = Parameters<LookupFunction>[2];

/** packaging/start.sh provides 8 threads for lookups, and half of them are kept for the receivers. */
const MAX_LOOKUPS_GIVING_WAY = 4;

/**
 * A lookup cannot be cancelled. While a name server is down, retries would occupy all threads, and delay even a name
 * from /etc/hosts. So each name has at most one lookup.
 * @param limit with this many names unanswered, further ones wait
 */
function sharedLookup(limit: number): LookupFunction {
  const lookups = new Map<string, Found[]>();
  const queue: (() => void)[] = [];
  return (hostname, options, found) => {
    const key = JSON.stringify([hostname, options]);
    const callbacks = lookups.get(key) ?? [];
    if (callbacks.push(found) > 1) return;
    lookups.set(key, callbacks);
    const start = () =>
      dns.lookup(hostname, options, (...result) => {
        lookups.delete(key);
        queue.shift()?.();
        for (const callback of callbacks) callback(...result);
      });
    if (lookups.size > limit) queue.push(start);
    else start();
  };
}

/** For requests to many hosts, which must leave threads to the receivers. */
export const lookupGivingWay = sharedLookup(MAX_LOOKUPS_GIVING_WAY);

export const connectOptions = {
  lookup: sharedLookup(Infinity),
  // By default Node.js 18 tries only the first address of a name, which can be an unreachable IPv6 address.
  autoSelectFamily: true,
  // Node.js abandons an address after 250 ms by default, which is less than a round trip to another continent.
  autoSelectFamilyAttemptTimeout: 1_000,
} as const;
