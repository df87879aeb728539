// The cable between a node and one bridge of the hub, and what can go wrong with it.
import { fileURLToPath } from "node:url";
import type { Machine } from "./machine.ts";
import { createService, type Service } from "./service.ts";

const DELAY_SCRIPT = fileURLToPath(new URL("delay.py", import.meta.url));
const ETHERNET_MTU_BYTES = 1500;

/** What is left out is healthy. */
export interface Impairment {
  /** 0 to 1: the share of packets to the node that are dropped at random, and so the share of lost pings. */
  readonly lossRatio?: number;
  /** Added to the round trip, half in each direction. */
  readonly delayMs?: number;
  /** The MTU of the node's interface, which its kernel knows. */
  readonly mtuBytes?: number;
  /** The MTU of the switch port, which drops larger packets silently. */
  readonly switchMtuBytes?: number;
}

export interface Link {
  readonly unplug: () => Promise<void>;
  readonly plugInto: (bridge: string) => Promise<void>;
  /** Replaces the previous impairment. */
  readonly impair: (impairment: Impairment) => Promise<void>;
}

interface LinkOptions {
  readonly hub: Machine;
  readonly node: Machine;
  /** The name of the bridge, and of the node's interface. */
  readonly network: string;
  /** The name of the hub's interface, at most 14 characters. */
  readonly port: string;
  readonly address: string;
}

export async function createLink(options: LinkOptions): Promise<Link> {
  const { hub, node, network, port, address } = options;
  await hub.run(`ip link add ${port} up master ${network} type veth peer ${network} netns ${node.pid}`);
  await node.run(`ip addr add ${address}/24 dev ${network}
    ip link set ${network} up`);

  // With a delay, frames take a detour: port, detourBridge, nearTap, relay, farTap, bridge.
  const detourBridge = `${port}d`;
  const nearTap = `${port}n`;
  const farTap = `${port}f`;
  let relay: Service | undefined;
  let bridge = network;
  let current: Impairment = {};

  async function setDelay(delayMs = 0): Promise<void> {
    if (relay !== undefined) {
      await hub.run(`ip link set ${port} master ${bridge}
        ip link delete ${detourBridge}`);
      await relay.kill();
      relay = undefined;
    }
    if (delayMs === 0) return;
    const command = ["python3", DELAY_SCRIPT, nearTap, farTap, `${delayMs / 2}`];
    relay = createService(
      hub,
      // Other work on this host must not add to the delay.
      ["nice", "--adjustment=-15", ...command],
      async () => (await hub.run(`ip link show ${farTap}`)) !== "",
    );
    await relay.start();
    await hub.run(`ip link add ${detourBridge} up type bridge
      ip link set ${nearTap} up master ${detourBridge}
      ip link set ${farTap} up master ${bridge}
      ip link set ${port} master ${detourBridge}`);
  }

  async function setLoss(lossRatio = 0): Promise<void> {
    const chain = `bridge loss ${port}`;
    const isLost = `numgen random mod 10000 offset 1 <= ${Math.round(lossRatio * 10_000)}`;
    const rule = `add rule ${chain} oifname "${port}" ether type ip ${isLost} drop`;
    await hub.run(`nft 'add table bridge loss
      add chain ${chain} { type filter hook postrouting priority 0; }
      flush chain ${chain}
      ${lossRatio > 0 ? rule : ""}'`);
  }

  return {
    async unplug() {
      await hub.run(`ip link set ${port} down`);
    },
    async plugInto(wanted) {
      bridge = wanted;
      await hub.run(`ip link set ${relay === undefined ? port : farTap} master ${bridge}
        ip link set ${port} up`);
    },
    async impair(wanted) {
      const differs = (key: keyof Impairment) => wanted[key] !== current[key];
      if (differs("lossRatio")) await setLoss(wanted.lossRatio);
      if (differs("delayMs")) await setDelay(wanted.delayMs);
      if (differs("mtuBytes")) await setMtu(node, network, wanted.mtuBytes);
      if (differs("switchMtuBytes")) await setMtu(hub, port, wanted.switchMtuBytes);
      current = wanted;
    },
  };
}

async function setMtu(machine: Machine, device: string, bytes = ETHERNET_MTU_BYTES): Promise<void> {
  await machine.run(`ip link set ${device} mtu ${bytes}`);
}
