// A node with its own clock, whose services start and stop in the order that systemd gives them.
import { createInterface } from "node:readline";
import { type Clock, installClock } from "../../../lab/clock.ts";
import type { ClusterNode } from "../../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../../lab/exporter.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import { createService } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { LISTENER } from "../soak/witness.ts";
import type { NetworkAction } from "./chain.ts";
import type { View } from "./recording.ts";

export interface Host {
  readonly nodeId: number;
  readonly node: ClusterNode;
  readonly clock: Clock;
  readonly exporter: Exporter;
  /** Its times are milliseconds since 1970. */
  readonly views: readonly View[];
  readonly startCorosync: () => Promise<void>;
  readonly endCorosync: (how: "stop" | "kill") => Promise<void>;
  readonly powerOff: () => Promise<void>;
  readonly boot: () => Promise<void>;
  /** The fault outlasts a boot. */
  readonly setNetwork: (fault: NetworkAction | undefined) => Promise<void>;
}

interface HostOptions extends LaunchOptions {
  readonly hasQdevice: boolean;
}

/** A node that has found no peer by then is taken to be alone. */
const JOIN_MS = 10_000;

export async function startHost(node: ClusterNode, nodeId: number, options: HostOptions): Promise<Host> {
  const views: View[] = [];
  let networkFault: NetworkAction | undefined;
  const qdevice = createService(node, ["corosync-qdevice", "-f"], () => Promise.resolve(true));

  function listen(): void {
    const { stdout } = node.spawn([LISTENER], { stdio: ["ignore", "pipe", "inherit"] });
    if (stdout === null) throw new Error("The listener has no output");
    createInterface(stdout).on("line", (line) => {
      const told = JSON.parse(line) as Partial<View> & { kind: string };
      const { quorate = false, members = [nodeId] } = { ...views.at(-1), ...told };
      const facts = told.kind === "disconnected" ? {} : { quorate, members };
      views.push({ nodeId, atMs: Date.now(), ...facts });
    });
  }
  async function startCorosync(): Promise<void> {
    await node.corosync.start();
    if (!options.hasQdevice) return;
    // If it registers just as its node joins, the peers abort with "Assertion 'sender_node != NULL'".
    const aloneMs = Date.now() + JOIN_MS;
    await until(`${node.name} has joined or is alone`, () => views.at(-1)?.quorate === true || Date.now() > aloneMs);
    await qdevice.start();
  }
  async function applyNetwork(): Promise<void> {
    switch (networkFault) {
      case undefined:
        return node.heal();
      case "cut":
        return node.cut();
      case "cut link 1":
        return node.cut(["ring1"]);
      case "separate":
        return node.separate();
    }
  }

  const clock = await installClock(node);
  await node.reset();
  // The priority of the unit.
  const wrapper = ["nice", "--adjustment=-5"];
  const exporter = await startExporter(node, [], { ...options, wrapper });
  listen();
  return {
    nodeId,
    node,
    clock,
    exporter,
    views,
    startCorosync,
    async endCorosync(how) {
      if (qdevice.pid !== undefined) await qdevice[how]();
      if (node.corosync.pid !== undefined) await node.corosync[how]();
    },
    async powerOff() {
      // Otherwise the exporter could see corosync die.
      node.pause();
      views.push({ nodeId, atMs: Date.now() });
      await node.powerOff();
    },
    async boot() {
      clock.restart();
      await node.reset();
      await node.heal();
      await applyNetwork();
      await exporter.service.start();
      listen();
      await startCorosync();
    },
    async setNetwork(fault) {
      networkFault = fault;
      await applyNetwork();
    },
  };
}
