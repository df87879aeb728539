// A seed decides a cluster, one to three faults, and what administrators and time daemons do in between.
import fc from "fast-check";
import { type Profile, PROFILES } from "../../../lab/profiles.ts";
import { draw, randomFault, type RandomFault } from "./random-fault.ts";

export type NetworkAction = "cut" | "cut link 1" | "separate";
type HostAction =
  | "kill corosync"
  | "stop corosync"
  | "freeze corosync"
  | "pause"
  | "pause with clock"
  | "power off"
  | "shut down"
  | "stop exporter"
  | "expect one vote";
export type Action = NetworkAction | HostAction | "stop qnetd" | "step clock";

/** `delayMs` counts from the start of the chain. With a `durationMs` of Infinity, it is not repaired. */
export interface Step extends RandomFault<Action> {
  /** Where the clock is set to. After "power off" and "shut down", that is the hardware clock. */
  readonly aheadMs?: number;
  /** How long after the repair a wrong clock is corrected. */
  readonly correctionMs?: number;
}

export interface Chain {
  readonly profile: Profile;
  readonly steps: readonly Step[];
}

type FaultKind = Action | "split" | "dead switch" | "blackout";

const DEFAULTS = { timers: "default", resolveNames: true } as const;
export const THREE_NODES: Profile = { ...DEFAULTS, description: "3 nodes, default token", nodes: 3 };
const FIVE_NODES: Profile = { ...DEFAULTS, description: "5 nodes, two links, default token", nodes: 5, twoRings: true };

/** Large and slow clusters are rarer, because they take longer to play. */
const profiles = weighted([
  [6, THREE_NODES],
  [4, FIVE_NODES],
  [2, PROFILES.A],
  [2, PROFILES.B],
  [1, PROFILES.C],
  [3, PROFILES.D],
  [3, PROFILES.E],
]);

const HOUR_MS = 3_600_000;
const clockErrorsMs = fc.constantFrom(-5 * HOUR_MS, -90_000, 40_000, 2 * HOUR_MS);
const gapsMs = fc.oneof(seconds(1, 10), seconds(10, 60), seconds(60, 150));

export function randomChain(seed: number): Chain {
  const chains = profiles.chain((profile) => randomSteps(profile).map((steps) => ({ profile, steps })));
  // The first values of neighbouring seeds resemble each other.
  const chain = draw(chains, seed, 3).at(-1);
  if (chain === undefined) throw new Error(`Seed ${seed} gives no chain`);
  return chain;
}

/** Token and consensus timeouts together, as in corosync.conf(5). */
export function detectionMs({ nodes, totem }: Profile): number {
  return 2.2 * (Number(totem?.["token"] ?? 3000) + (nodes - 2) * 650);
}

function randomSteps(profile: Profile): fc.Arbitrary<readonly Step[]> {
  const { nodes } = profile;
  const detection = Math.ceil(detectionMs(profile) / 1000);
  const link = fc.record({
    fault: randomFault({
      kinds: faultKinds(profile),
      nodes,
      delayMs: gapsMs,
      durationMs: fc.oneof(
        { weight: 1, arbitrary: seconds(2, detection) },
        { weight: 5, arbitrary: seconds(detection + 5, detection + 45) },
      ),
    }),
    isOnSameNode: fc.boolean(),
    hasWrongHardwareClock: oneIn(3),
    aheadMs: clockErrorsMs,
    correctionMs: fc.oneof(seconds(2, 30), fc.constant(Infinity)),
    hasReaction: oneIn(3),
    reaction: randomFault<Action>({
      kinds: ["stop corosync", "shut down", "stop exporter", "expect one vote", "step clock"],
      nodes,
      delayMs: seconds(detection, detection + 30),
      durationMs: seconds(2, 20),
    }),
  });
  const links = weighted([
    [1, 1],
    [2, 2],
    [2, 3],
  ]).chain((length) => fc.array(link, { minLength: length, maxLength: length }));
  return fc.tuple(links, oneIn(5)).map(([all, isLastUnrepaired]) => {
    const steps: Step[] = [];
    let previous: RandomFault<FaultKind> | undefined;
    for (const each of all) {
      const { fault, reaction, aheadMs, correctionMs } = each;
      // After a blackout, nobody would be left to ask.
      const stays = isLastUnrepaired && each === all.at(-1) && fault.kind !== "blackout";
      const placed = {
        kind: fault.kind,
        nodeId: previous && each.isOnSameNode ? previous.nodeId : fault.nodeId,
        delayMs: previous ? previous.delayMs + fault.delayMs : 0,
        durationMs: stays ? Infinity : fault.durationMs,
      };
      const boots = fault.kind === "power off" || fault.kind === "shut down";
      const clock = { correctionMs, ...(boots && each.hasWrongHardwareClock && { aheadMs }) };
      steps.push(...perNode(placed, nodes).map((step) => ({ ...step, ...clock })));
      if (each.hasReaction && !stays) {
        steps.push({
          ...reaction,
          delayMs: placed.delayMs + reaction.delayMs,
          ...(reaction.kind === "step clock" ? { aheadMs, correctionMs } : { nodeId: placed.nodeId }),
        });
      }
      previous = placed;
    }
    return steps;
  });
}

/** The most common faults are listed twice. */
function faultKinds({ nodes, twoRings, qdevice }: Profile): readonly FaultKind[] {
  return [
    "cut",
    "cut",
    "power off",
    "power off",
    "shut down",
    "kill corosync",
    "stop corosync",
    "freeze corosync",
    "pause",
    "pause with clock",
    "dead switch",
    "blackout",
    ...(nodes >= 5 ? (["split"] as const) : []),
    ...(twoRings === true ? (["cut link 1"] as const) : []),
    ...(qdevice === undefined ? [] : (["stop qnetd"] as const)),
  ];
}

function perNode(fault: RandomFault<FaultKind>, nodes: number): readonly Step[] {
  const on = (kind: Action, nodeIds: readonly number[]) => nodeIds.map((nodeId) => ({ ...fault, kind, nodeId }));
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const { kind, nodeId } = fault;
  if (kind === "dead switch") return on("cut", all);
  if (kind === "blackout") return on("power off", all);
  if (kind === "split") return on("separate", [nodeId, (nodeId % nodes) + 1]);
  return on(kind, [nodeId]);
}

function seconds(min: number, max: number): fc.Arbitrary<number> {
  return fc.integer({ min: min * 1000, max: max * 1000 });
}

function oneIn(count: number): fc.Arbitrary<boolean> {
  return fc.nat(count - 1).map((number) => number === 0);
}

function weighted<Value>(choices: readonly (readonly [weight: number, value: Value])[]): fc.Arbitrary<Value> {
  return fc.oneof(...choices.map(([weight, value]) => ({ weight, arbitrary: fc.constant(value) })));
}
