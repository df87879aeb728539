// How every outgoing connection finds its address.
import dns from "node:dns";
import type { LookupFunction } from "node:net";

type Found = Parameters<LookupFunction>[2];

/** The connections that wait for each lookup. Shared by the process, as are the threads that resolve names. */
const waiting = new Map<string, Found[]>();

/**
 * A lookup cannot be cancelled. While a name server is down, the retries of one receiver would occupy all threads, and
 * delay even a name from /etc/hosts. So each name has at most one lookup.
 */
const lookup: LookupFunction = (hostname, options, found) => {
  const key = JSON.stringify([hostname, options]);
  const callbacks = waiting.get(key) ?? [];
  if (callbacks.push(found) > 1) return;
  dns.lookup(hostname, options, (...result) => {
    waiting.delete(key);
    for (const callback of callbacks) callback(...result);
  });
  waiting.set(key, callbacks);
};

export const connectOptions = {
  lookup,
  // By default Node.js 18 tries only the first address of a name, which can be an unreachable IPv6 address.
  autoSelectFamily: true,
  // Node.js then gives up on an address. Its 250 ms are less than a round trip to another continent.
  autoSelectFamilyAttemptTimeout: 1_000,
} as const;
