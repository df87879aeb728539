// What the steps of `npm run incidents` mean in the simulated world.
import assert from "node:assert/strict";
import type { FaultKind, History } from "./history.ts";
import { CONSENSUS_MS, TOKEN_MS } from "./ring.ts";
import { historyOf, type Row } from "./rows.ts";

export interface Step {
  readonly begins?: FaultKind;
  readonly ends?: readonly FaultKind[];
}

const network = ["cut", "split", "unplug"] as const;
const corosync = ["kill corosync", "stop corosync"] as const;

/** A step without nodes applies to all of them. */
const nodeSteps: Readonly<Record<string, Step>> = {
  cut: { begins: "cut" },
  split: { begins: "split" },
  unplug: { begins: "unplug" },
  heal: { ends: network },
  off: { begins: "power off" },
  "boot-host": { begins: "stop corosync", ends: ["power off", "shut down", ...network] },
  shutdown: { begins: "shut down" },
  boot: { ends: ["power off", "shut down", "kill exporter", "stop qdevice", ...network, ...corosync] },
  kill: { begins: "kill corosync" },
  stop: { begins: "stop corosync" },
  start: { ends: corosync },
  "kill-exporter": { begins: "kill exporter" },
  restart: { begins: "kill exporter", ends: ["kill exporter"] },
  block: { begins: "hang in sync" },
  unblock: { ends: ["hang in sync"] },
  break: { begins: "broken file" },
  mend: { ends: ["broken file"] },
  force: { begins: "force quorum" },
  "stop-qdevice": { begins: "stop qdevice" },
  "start-qdevice": { ends: ["stop qdevice"] },
  "delete-conf": { begins: "delete corosync.conf" },
  "restore-conf": { ends: ["delete corosync.conf"] },
  remove: { begins: "remove" },
  // As with pcs, the step `start` has to follow.
  add: { begins: "stop corosync", ends: ["remove"] },
  replace: { begins: "replace", ends: ["power off", "shut down", "kill corosync", ...network] },
  fill: { begins: "disk full" },
};

/** These apply to the webhook and the heartbeat URL, which are the first two receivers. */
const otherSteps: Readonly<Record<string, Step>> = {
  "receiver down": { begins: "refuses" },
  "receiver hangs": { begins: "hangs" },
  "receiver up": { ends: ["refuses", "hangs"] },
  "kill qnetd": { begins: "stop qnetd" },
  "start qnetd": { ends: ["stop qnetd"] },
};

/** A step other than a wait, and what it applies to, counted from 1. */
export function parseStep(line: string, nodes: number): Step & { readonly targets: readonly number[] } {
  const other = otherSteps[line];
  if (other !== undefined) return { ...other, targets: [1, 2] };
  const [command = "", ...args] = line.split(" ");
  const targets = args.length === 0 ? Array.from({ length: nodes }, (_, index) => index + 1) : args.map(Number);
  return { ...(nodeSteps[command] ?? assert.fail(`Unknown step ${line}`)), targets };
}

/** The steps have to end each fault that they begin, unless its node stays removed. */
export function historyOfSteps(nodes: number, lines: readonly string[]): History {
  const faults: { kind: FaultKind; target: number; from: number; until?: number }[] = [];
  let seconds = 0;
  for (const line of lines.flatMap(expandFencing)) {
    if (line.startsWith("wait ")) {
      seconds += Number(line.split(" ")[1]);
      continue;
    }
    const { begins, ends = [], targets } = parseStep(line, nodes);
    if (begins !== undefined) faults.push(...targets.map((target) => ({ kind: begins, target, from: seconds })));
    for (const fault of faults) {
      // A boot ends forced quorum on the other nodes too, because their expected votes rise when it joins.
      const isEnded =
        fault.kind === "force quorum"
          ? line.startsWith("boot ")
          : ends.includes(fault.kind) && targets.includes(fault.target);
      if (isEnded) fault.until ??= seconds;
    }
  }
  const staysRemoved = (nodeId: number) =>
    faults.some(({ kind, target, until }) => kind === "remove" && target === nodeId && until === undefined);
  const rows = faults.map(({ kind, target, from, until }): Row => [
    kind,
    [target],
    from,
    until ?? (kind === "replace" || staysRemoved(target) ? Infinity : assert.fail(`"${kind}" never ends`)),
  ]);
  return historyOf(nodes, ...rows);
}

/** `fence NODE SECONDS` follows a cut. Its delay begins when corosync has dropped the node. */
function expandFencing(line: string): readonly string[] {
  const [command, node, delaySeconds] = line.split(" ");
  if (command !== "fence") return [line];
  return [`wait ${Math.ceil((TOKEN_MS + CONSENSUS_MS) / 1_000) + Number(delaySeconds)}`, `off ${node}`];
}
