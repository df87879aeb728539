// Random faults. Each repairs what it broke before it resolves.
import { setTimeout as sleep } from "node:timers/promises";
import fc from "fast-check";
import type { Service } from "../../../lab/service.ts";
import { draw, type RandomFault, randomFault } from "../chains/random-fault.ts";
import { clockMs, type Witness } from "./witness.ts";

/** libqb fails a poll that is under way only 2 s after corosync's exit. The exporter connects again 250 ms later. */
const NOTICING_EXIT_MS = 2250;

const networkFaults = ["cut", "separate", "flap"] as const;
const corosyncFaults = ["kill corosync", "restart corosync", "freeze corosync"] as const;
const exporterRestarts = ["kill exporter", "restart exporter"] as const;
const processFaults = [...corosyncFaults, "freeze exporter", ...exporterRestarts] as const;

export type Fault = RandomFault<(typeof networkFaults)[number] | (typeof processFaults)[number]>;

/** Faults that overlap. The exporter of node 1 is never restarted, so that a leak shows. */
export function randomRounds(seed: number, nodes: number, count: number): readonly (readonly Fault[])[] {
  const faults = (kinds: readonly Fault["kind"][], minLength: number) =>
    fc.uniqueArray(
      randomFault({
        kinds,
        nodes,
        delayMs: fc.integer({ min: 0, max: 3000 }),
        durationMs: fc.integer({ min: 100, max: 6000 }),
      }).filter(({ kind, nodeId }) => nodeId > 1 || !exporterRestarts.some((each) => each === kind)),
      { minLength, maxLength: 3, selector: ({ nodeId }) => nodeId },
    );
  const round = fc.tuple(faults(networkFaults, 1), faults(processFaults, 0));
  return draw(round, seed, count).map((both) => both.flat());
}

export async function inflict({ kind, delayMs, durationMs }: Fault, witness: Witness): Promise<void> {
  const { node, exporter } = witness;
  async function disconnect(how: "cut" | "separate", ms: number): Promise<void> {
    await node[how]();
    await sleep(ms);
    await node.heal();
  }
  async function restart(service: Service, how: "kill" | "stop"): Promise<void> {
    const fromMs = clockMs();
    await service[how]();
    // Until it has noticed the exit, the exporter shows the previous corosync as up.
    const noticedMs = service === node.corosync ? clockMs() + NOTICING_EXIT_MS : fromMs;
    await sleep(durationMs);
    await service.start();
    await exporter.shows("corosync", (each) => each.value("votequorum_up") === 1);
    witness.restarts.push({ fromMs, untilMs: Math.max(clockMs(), noticedMs) });
  }
  async function freeze(service: Service): Promise<void> {
    service.freeze();
    const fromMs = clockMs();
    await sleep(durationMs);
    if (service === node.corosync) witness.freezes.push({ fromMs, untilMs: clockMs() });
    service.thaw();
  }

  await sleep(delayMs);
  switch (kind) {
    case "cut":
    case "separate":
      return disconnect(kind, durationMs);
    case "flap":
      for (let flaps = 0; flaps < 3; flaps += 1) {
        await disconnect("cut", durationMs / 2);
        await sleep(delayMs / 2);
      }
      return;
    case "kill corosync":
      return restart(node.corosync, "kill");
    case "restart corosync":
      return restart(node.corosync, "stop");
    case "freeze corosync":
      return freeze(node.corosync);
    case "kill exporter":
      return restart(exporter.service, "kill");
    case "restart exporter":
      return restart(exporter.service, "stop");
    case "freeze exporter":
      return freeze(exporter.service);
  }
}
