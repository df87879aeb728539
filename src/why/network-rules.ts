// Why running nodes lost each other. Each rule is a row of the second table in docs/why.md, and the first that applies wins.
import { groupBy } from "../groups.ts";
import { type Fault, timeoutFault } from "./fault.ts";
import { isReported } from "./losses.ts";
import { concerns, nodesOf } from "./periods.ts";
import type { NodeId } from "./records.ts";
import type { Separation, Timeline } from "./timeline.ts";
import { TOLERANCE_MS } from "./timers.ts";

interface Breakup {
  readonly separations: readonly Separation[];
  /** Nodes that still reached each other, the largest group first. */
  readonly sides: readonly (readonly NodeId[])[];
  readonly timeline: Timeline;
}

type Verdict = readonly Fault[] | undefined;

/** A quorum device that chooses a side withdraws its vote no earlier than this before the other side notices the split. */
const QDEVICE_CHOICE_MS = 2_000;

/** @param separations between running nodes, at about the same time */
export function networkFaults(
  separations: readonly Separation[],
  timeline: Timeline,
): readonly Fault[] {
  if (separations.length === 0) return [];
  const breakup = { separations, sides: findSides(separations), timeline };
  return (
    packetLoss(breakup) ??
    brokenPath(breakup) ??
    cutOffFromQdeviceToo(breakup) ??
    allApart(breakup) ??
    smallerSidesCutOff(breakup)
  );
}

function packetLoss({ separations, timeline }: Breakup): Verdict {
  if (!separations.every(hadLinkUp)) return undefined;
  return [timeoutFault("packet-loss", separations, timeline)];
}

function brokenPath({ separations, timeline }: Breakup): Verdict {
  if (!separations.some(hadLinkUp)) return undefined;
  const broken = separations.filter((each) => !hadLinkUp(each));
  return [timeoutFault("path", broken, timeline)];
}

/** Between two nodes, the quorum device is the third party that shows whose network failed. */
function cutOffFromQdeviceToo({ separations, timeline }: Breakup): Verdict {
  const [separation, another] = separations;
  if (separation === undefined || another) return undefined;
  const fault = timeoutFault("isolated", separations, timeline);
  const [loss, second] = separation.nodes.flatMap((node) =>
    timeline.qdeviceLosses.of(
      node,
      fault.noticedMs,
      fault.noticedMs + TOLERANCE_MS,
    ),
  );
  if (loss === undefined || second || !isReported(loss)) return undefined;
  const isSameFailure =
    loss.startMs > fault.startMs &&
    loss.startMs < fault.noticedMs - QDEVICE_CHOICE_MS;
  return isSameFailure ? [{ ...fault, nodes: loss.nodes }] : undefined;
}

function allApart({ separations, sides, timeline }: Breakup): Verdict {
  if (sides.some((side) => side.length > 1)) return undefined;
  return [timeoutFault("apart", separations, timeline)];
}

function smallerSidesCutOff({
  separations,
  sides,
  timeline,
}: Breakup): readonly Fault[] {
  return sides.slice(1).map((nodes) => {
    const cause = nodes.length > 1 ? "split" : "isolated";
    return { ...timeoutFault(cause, separations, timeline), nodes };
  });
}

function hadLinkUp({ links }: Separation): boolean {
  return links.kind === "up";
}

/** Nodes that lost the same others still reached each other. */
function findSides(separations: readonly Separation[]): Breakup["sides"] {
  const lostBy = (node: NodeId) =>
    nodesOf(separations.filter(concerns(node)))
      .filter((each) => each !== node)
      .join();
  return [...groupBy(nodesOf(separations), lostBy).values()].sort(
    (a, b) => b.length - a.length,
  );
}
