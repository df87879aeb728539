// The fully qualified name of this host. On Debian and Proxmox VE, the host name itself has no domain.
import dns from "node:dns";
import { hostname } from "node:os";
import { withBoundedWait } from "../runtime/background.ts";
import { systemLookup } from "./lookup.ts";

/** The name is usually in /etc/hosts. If it is not, a dead name server must not hold up a page. */
const LOOKUP_WAIT_MS = 200;

let qualifiedName: string | undefined;

const lookUp = withBoundedWait(LOOKUP_WAIT_MS, async () => {
  const shortName = hostname();
  // Node.js does not return the canonical name that `hostname --fqdn` prints, so ask for the names of the addresses.
  for (const address of await systemLookup(shortName)) {
    const found = await dns.promises.lookupService(address, 0).catch(() => undefined);
    if (found?.hostname.toLowerCase().startsWith(`${shortName.toLowerCase()}.`)) qualifiedName ??= found.hostname;
  }
});

/** Resolves with undefined if no such name is known. Never rejects. */
export async function fullyQualifiedHostname(): Promise<string | undefined> {
  if (hostname().includes(".")) return hostname();
  if (qualifiedName === undefined) await lookUp();
  return qualifiedName;
}
