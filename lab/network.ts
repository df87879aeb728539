// The networks between the nodes. Each is a bridge on a separate machine, the hub.
import { createLink, type Impairment, type Link } from "./link.ts";
import { type Machine, startMachine } from "./machine.ts";
import { run } from "./process.ts";

/** corosync uses the rings. Monitoring and the quorum device use `management`. */
export type NetworkName = "ring0" | "ring1" | "management";

/** The last byte of the hub's addresses. */
const HUB_NUMBER = 253;

export interface Network {
  readonly rings: readonly NetworkName[];
  /** Also runs the server of the quorum device, Prometheus and Alertmanager. */
  readonly hub: Machine;
  /** In the management network. */
  readonly hubAddress: string;
  readonly hubAddressIn: (name: NetworkName) => string;
  /** The address at which the machines reach this host. */
  readonly hostAddress: string;
  /** @param number the last byte of the node's addresses */
  readonly connect: (node: Machine, number: number) => Promise<Cables>;
}

/** The connections of one node. Where `names` is left out, it means all rings. */
export interface Cables {
  /** In the management network, reachable from this host. */
  readonly address: string;
  readonly ringAddresses: readonly string[];
  readonly cut: (names?: readonly NetworkName[]) => Promise<void>;
  /** Disconnects all networks, including the one to this host. */
  readonly unplug: () => Promise<void>;
  /** Moves the node to a second partition. */
  readonly separate: () => Promise<void>;
  /** Undoes `cut()`, `unplug()` and `separate()`. */
  readonly heal: () => Promise<void>;
  /** Adds loss, delay or a small MTU, until `impair({})`. */
  readonly impair: (impairment: Impairment, names?: readonly NetworkName[]) => Promise<void>;
}

export async function startNetwork(rings: readonly NetworkName[] = []): Promise<Network> {
  const all = [...rings, "management"] as const;
  const hub = await startMachine("hub");
  // The second bridge is for `separate()`. Without a fixed address, a bridge takes that of a changing port.
  const bridges = all.flatMap((name) => [name, `${name}-b`]);
  await hub.run(bridges.map((name) => `ip link add ${name} up address 02:00:00:00:00:01 type bridge`).join("\n"));
  const subnet = await connectHost(hub);
  await hub.run("ip link set host up master management");

  const addressIn = (name: NetworkName, number: number) =>
    `${name === "management" ? subnet : `10.0.${rings.indexOf(name)}`}.${number}`;
  for (const name of all) {
    await hub.run(`ip addr add ${addressIn(name, HUB_NUMBER)}/24 dev ${name}`);
  }

  async function connect(node: Machine, number: number): Promise<Cables> {
    const links = new Map<NetworkName, Link>();
    for (const network of all) {
      const port = `${network}-${number}`;
      const address = addressIn(network, number);
      links.set(network, await createLink({ hub, node, network, port, address }));
    }
    async function change(
      names: readonly NetworkName[],
      act: (link: Link, name: NetworkName) => Promise<void>,
    ): Promise<void> {
      const chosen = [...links].filter(([name]) => names.includes(name));
      await Promise.all(chosen.map(([name, link]) => act(link, name)));
    }
    return {
      address: addressIn("management", number),
      ringAddresses: rings.map((name) => addressIn(name, number)),
      cut: (names = rings) => change(names, (link) => link.unplug()),
      unplug: () => change(all, (link) => link.unplug()),
      separate: () => change(rings, (link, name) => link.plugInto(`${name}-b`)),
      heal: () => change(all, (link, name) => link.plugInto(name)),
      impair: (impairment, names = rings) => change(names, (link) => link.impair(impairment)),
    };
  }
  return {
    rings,
    hub,
    hubAddress: addressIn("management", HUB_NUMBER),
    hubAddressIn: (name) => addressIn(name, HUB_NUMBER),
    hostAddress: `${subnet}.254`,
    connect,
  };
}

/**
 * Gives this host an address in 198.18.0.0/15, which is reserved for tests (RFC 2544). Interface names are unique, so
 * concurrent clusters get different subnets.
 */
async function connectHost(hub: Machine): Promise<string> {
  for (;;) {
    const number = Math.floor(Math.random() * 256);
    const name = `corosync-lab${number}`;
    try {
      await run(`ip link add ${name} type veth peer host netns ${hub.pid}`);
    } catch (error) {
      if (String(error).includes("File exists")) continue;
      throw error;
    }
    const subnet = `198.19.${number}`;
    await run(`ip addr add ${subnet}.254/24 dev ${name}
      ip link set ${name} up`);
    return subnet;
  }
}
