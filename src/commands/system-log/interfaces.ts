// Finds the network interfaces that carry corosync's rings. It runs `ip`, because os.networkInterfaces() leaves out
// interfaces without carrier.
import { isIP } from "node:net";
import * as v from "valibot";
import type { RunTool } from "../subprocess.ts";

const interfaceSchema = v.object({
  ifname: v.string(),
  /** The bridge or bond to which this interface belongs. */
  master: v.optional(v.string()),
  /** The parent of a VLAN. */
  link: v.nullish(v.string()),
  linkinfo: v.optional(v.object({ info_kind: v.optional(v.string()) })),
  addr_info: v.optional(v.array(v.object({ local: v.optional(v.string()) })), []),
});
const ipAddressOutputSchema = v.pipe(v.string(), v.parseJson(), v.array(interfaceSchema));
type Interface = v.InferOutput<typeof interfaceSchema>;

/**
 * Returns the names of the interfaces with these addresses, including their VLAN parents and bridge ports. The list is
 * empty if they cannot be determined.
 */
export async function ringInterfaces(ringAddresses: readonly string[], run: RunTool): Promise<readonly string[]> {
  const { stdout } = await run("ip", ["-json", "-details", "address"]);
  const { success, output: all } = v.safeParse(ipAddressOutputSchema, stdout);
  if (!success) return [];
  const resolved = await Promise.all(ringAddresses.map((address) => resolveWithGetent(address, run)));
  const addresses = resolved.flat();
  const found = new Set(
    all.filter(({ addr_info }) => addr_info.some(({ local }) => local !== undefined && addresses.includes(local))),
  );
  // The loop also visits the interfaces that it adds to the set.
  for (const upper of found) {
    for (const lower of lowerInterfacesOf(upper, all)) found.add(lower);
  }
  return [...found].map(({ ifname }) => ifname);
}

function lowerInterfacesOf(upper: Interface, all: readonly Interface[]): readonly Interface[] {
  switch (upper.linkinfo?.info_kind) {
    case "vlan":
      return all.filter(({ ifname }) => ifname === upper.link);
    case "bridge":
      return all.filter(({ master }) => master === upper.ifname);
    case undefined:
    default:
      // Do not descend into a bond: it survives the loss of one port, and itself logs the loss of the last one.
      return [];
  }
}

/** Resolves a name with getent, because a lookup in this process could not be cancelled. */
async function resolveWithGetent(address: string, run: RunTool): Promise<readonly string[]> {
  if (isIP(address) !== 0) return [address];
  const { stdout } = await run("getent", ["ahosts", "--", address]);
  return stdout.match(/^\S+/gm) ?? [];
}
