// Asks the system's resolver for the addresses of a name, without letting a dead name server occupy all threads.
import dns from "node:dns";

/** Resolves with at least one IP address, the preferred one first. */
export type HostLookup = (hostname: string) => Promise<readonly string[]>;

export interface HostNames {
  /** The present addresses. Always asks the name servers, so that a receiver that has moved is found at once. */
  readonly lookup: HostLookup;
  /** What the name servers answer now, however long they take. */
  readonly resolve: HostLookup;
  /** The addresses at which a message to this name was last delivered, except those that the name still resolves to. */
  readonly formerAddresses: (hostname: string) => readonly string[];
  readonly recordDelivery: (hostname: string, address: string) => void;
}

/** packaging/start.sh provides 8 threads for lookups, and half of them are kept for the receivers. */
const MAX_LOW_PRIORITY_LOOKUPS = 4;

export const systemLookup = createDeduplicatedLookup(Infinity);

/** The lookup for requests to many hosts, which must leave threads to the receivers. */
export const lowPriorityLookup = createDeduplicatedLookup(MAX_LOW_PRIORITY_LOOKUPS);

/** For a process that is too short-lived to remember addresses. */
export function uncachedNames(lookup: HostLookup = systemLookup): HostNames {
  return { lookup, resolve: lookup, formerAddresses: () => [], recordDelivery: () => undefined };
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
