// Asks the system's resolver for the addresses of a name, without letting a dead name server occupy all threads.
import dns from "node:dns";
import { errorCodeOf } from "../text.ts";

/** Resolves with at least one IP address, the preferred one first. */
export type HostLookup = (hostname: string) => Promise<readonly string[]>;

/** packaging/start.sh provides 8 threads for lookups, and half of them are kept for the receivers. */
const MAX_LOW_PRIORITY_LOOKUPS = 4;

export const systemLookup = createDeduplicatedLookup(Infinity);

/** The lookup for requests to many hosts, which must leave threads to the receivers. */
export const lowPriorityLookup = createDeduplicatedLookup(MAX_LOW_PRIORITY_LOOKUPS);

/**
 * The resolver is created at startup, because that reads /etc/resolv.conf on the main thread, which must not delay a
 * page. The cost: if those name servers go away, a deleted host name goes unnoticed until its cached addresses expire.
 */
const resolver = new dns.promises.Resolver({ tries: 1 });

/**
 * Whether a lookup failed because a name server said that the name does not exist. If another source follows `dns` in
 * nsswitch.conf, such as `myhostname`, getaddrinfo(3) reports the same error while all name servers are down. So they
 * are asked directly.
 */
export async function isNonexistentHostname(hostname: string, lookupError: unknown): Promise<boolean> {
  if (errorCodeOf(lookupError) !== dns.NOTFOUND) return false;
  const denials: readonly string[] = [dns.NOTFOUND, dns.NODATA];
  const answers = await Promise.allSettled([resolver.resolve4(hostname), resolver.resolve6(hostname)]);
  return answers.every((answer) => answer.status === "rejected" && denials.includes(errorCodeOf(answer.reason)));
}

/**
 * Returns a lookup that shares one pending call per host name. Calls cannot be cancelled, so while a name server is down,
 * retries would otherwise occupy all threads, and delay even a name from /etc/hosts.
 * @param limit how many names are looked up at once
 */
function createDeduplicatedLookup(limit: number): HostLookup {
  const lookups = new Map<string, Promise<readonly string[]>>();
  const queue: (() => void)[] = [];

  async function lookUpInTurn(hostname: string): Promise<readonly string[]> {
    if (lookups.size >= limit) await new Promise<void>((resolve) => queue.push(resolve));
    try {
      return await getaddrinfo(hostname);
    } finally {
      lookups.delete(hostname);
      queue.shift()?.();
    }
  }

  return (hostname) => {
    const lookup = lookups.get(hostname) ?? lookUpInTurn(hostname);
    lookups.set(hostname, lookup);
    return lookup;
  };
}

function getaddrinfo(hostname: string): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    dns.lookup(hostname, { all: true, hints: dns.ADDRCONFIG }, (error, found) =>
      error ? reject(error) : resolve(found.map(({ address }) => address)),
    );
  });
}
