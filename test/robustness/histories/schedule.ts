// When each fault of a history holds, and what the faults that hold together do to a node.
import type { Fault, FaultKind } from "./history.ts";
import type { HostCircumstances } from "./host.ts";
import type { Period } from "./periods.ts";
import { nameOf } from "./recording.ts";
import type { Circumstances } from "./ring.ts";

export type ActiveFault = Pick<Fault, "kind" | "targets">;
export type Injection = Period & ActiveFault;

/** As from a hardware clock in local time. */
const CLOCK_STEP_MS = 2 * 3_600_000;

export function schedule(faults: readonly Fault[]): readonly Injection[] {
  let startMs = 0;
  return faults.flatMap(({ kind, targets, ...times }) => {
    startMs += times.afterSeconds * 1_000;
    let untilMs = startMs;
    return [0, ...times.pausesSeconds].map((pauseSeconds) => {
      const fromMs = untilMs + pauseSeconds * 1_000;
      untilMs = fromMs + times.forSeconds * 1_000;
      return { kind, targets, fromMs, untilMs };
    });
  });
}

/** When a fault begins or ends. */
export function changesMs(injections: readonly Injection[]): readonly number[] {
  return injections.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]).filter(Number.isFinite);
}

/** The faults of one of `count` nodes or receivers. */
export function kindsOf(active: readonly ActiveFault[], index: number, count: number): readonly FaultKind[] {
  return active.filter(({ targets }) => targets.some((each) => each % count === index)).map(({ kind }) => kind);
}

/** In these tables the first row that applies wins. */
type Effects<Effect> = readonly (readonly [FaultKind, Effect])[];

const processes: Effects<Circumstances["process"]> = [
  ["power off", "off"],
  ["shut down", "stopped"],
  ["kill corosync", "crashed"],
  ["stop corosync", "stopped"],
  ["delete corosync.conf", "stopped"],
  ["remove", "stopped"],
  ["freeze corosync", "frozen"],
];
const exporters: Effects<HostCircumstances["exporter"]> = [
  ["power off", "killed"],
  ["shut down", "stopped"],
  ["kill exporter", "killed"],
  ["stop exporter", "stopped"],
];
const configFiles: Effects<HostCircumstances["configFile"]> = [
  ["broken file", "broken"],
  ["reload", "edited"],
];
const clockOffsets: Effects<number> = [
  ["clock ahead", CLOCK_STEP_MS],
  ["clock behind", -CLOCK_STEP_MS],
];

function effectOf<Effect>(kinds: readonly FaultKind[], effects: Effects<Effect>): Effect | undefined {
  return effects.find(([kind]) => kinds.includes(kind))?.[1];
}

export function onCorosync(kinds: readonly FaultKind[], nodeId: number): Circumstances {
  const segments: Effects<string> = [
    ["cut", `only ${nodeId}`],
    ["unplug", `only ${nodeId}`],
    ["split", "other"],
  ];
  return {
    process: effectOf(kinds, processes) ?? "running",
    segment: effectOf(kinds, segments) ?? "main",
    hangsInSync: kinds.includes("hang in sync"),
    isQdeviceStopped: kinds.includes("stop qdevice"),
    hasConf: !kinds.includes("delete corosync.conf") && !kinds.includes("remove"),
    listedAs: kinds.includes("remove") ? undefined : nameOf(nodeId, kinds.includes("replace")),
    isForced: kinds.includes("force quorum"),
  };
}

export function onHost(kinds: readonly FaultKind[]): HostCircumstances {
  return {
    isOn: !kinds.includes("power off") && !kinds.includes("shut down"),
    isReplaced: kinds.includes("replace"),
    exporter: effectOf(kinds, exporters) ?? "running",
    clockOffsetMs: effectOf(kinds, clockOffsets) ?? 0,
    isRefusedByCorosync: kinds.includes("blind exporter"),
    isDiskFull: kinds.includes("disk full"),
    configFile: effectOf(kinds, configFiles) ?? "valid",
  };
}
