// Lets the nodes reach receivers outside the lab, without a route or a firewall rule on this host. Each node gets a relay
// under the receiver's own name and port, so that URLs and certificates work as they are. The relay goes through the
// management network, so that an unplugged node reaches nobody.
import { appendFile } from "node:fs/promises";
import { isIP } from "node:net";
import { fileURLToPath } from "node:url";
import type { Cluster, ClusterNode } from "../lab/cluster.ts";
import { collect, spawn } from "../lab/process.ts";
import { until } from "../lab/until.ts";
import type { Config } from "../src/config/config.ts";
import { errorText } from "../src/text.ts";
import type { Outside } from "./outside.ts";
import { type Address, listen, portOf, splice } from "./ports.ts";
import { say } from "./prompt.ts";

const RELAY = fileURLToPath(new URL("relay.js", import.meta.url));
const DEFAULT_PORTS: Readonly<Record<string, number>> = { "http:": 80, "https:": 443, "smtp:": 25, "smtps:": 465 };

export async function connectReceivers(
  { nodes, hostAddress }: Cluster,
  config: Config,
  outside: Outside,
): Promise<void> {
  const receivers = addressesOf(config);
  const hosts = receivers.map(({ host }) => host);
  for (const receiver of receivers) {
    const gateway = await startGateway(hostAddress, receiver, outside);
    await Promise.all(
      nodes.map(async (node) => {
        const host = await makeLocal(node, receiver.host, hosts.indexOf(receiver.host));
        await startRelay(node, { ...receiver, host }, gateway);
      }),
    );
  }
}

function addressesOf({ notifiers, webhooks, heartbeats, alertmanagers }: Config): readonly Address[] {
  const addresses = new Map<string, Address>();
  for (const { url } of [...notifiers, ...webhooks, ...heartbeats, ...alertmanagers]) {
    const { protocol, hostname, port: given } = new URL(url);
    const host = hostname.replace(/^\[|\]$/g, "");
    const port = Number(given || DEFAULT_PORTS[protocol]);
    addresses.set(`${host} ${port}`, { host, port });
  }
  return [...addresses.values()];
}

async function startGateway(host: string, receiver: Address, outside: Outside): Promise<Address> {
  const server = await listen({ host, port: 0 });
  let hasFailed = false;
  server.on("connection", (socket) => {
    // The node may give up before the receiver answers.
    socket.on("error", () => undefined);
    outside.connect(receiver).then(
      (other) => {
        hasFailed = false;
        splice(socket, other);
      },
      (error: unknown) => {
        if (!hasFailed)
          say(`Cannot reach ${receiver.host} on port ${receiver.port} from this host: ${errorText(error)}`);
        hasFailed = true;
        socket.destroy();
      },
    );
  });
  return { host, port: portOf(server) };
}

/** Resolves with the address on the node's loopback interface that `host` leads to from now on. */
async function makeLocal(node: ClusterNode, host: string, index: number): Promise<string> {
  if (host === "localhost") return "127.0.0.1";
  if (isIP(host) !== 0) {
    await node.run(`ip address replace ${host} dev lo`);
    return host;
  }
  const address = `127.0.2.${index + 1}`;
  await appendFile(node.path("/etc/hosts"), `${address} ${host}\n`);
  return address;
}

async function startRelay(node: ClusterNode, from: Address, to: Address): Promise<void> {
  // Not `node.spawn()`, which ends with a loss of power.
  const enter = ["nsenter", `--target=${node.pid}`, "--net"];
  const addresses = [from.host, from.port, to.host, to.port].map(String);
  const relay = spawn([...enter, process.execPath, RELAY, ...addresses]);
  const output = collect(relay.stdout);
  await until(`the relay on ${node.name} listens`, () => output() !== "" || relay.exitCode !== null);
}
