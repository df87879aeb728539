// Why running nodes lost each other. The first rule that applies wins.
import { groupBy } from "../groups.ts";
import { type Fault, timeoutFault } from "./fault.ts";
import { isReported } from "./losses.ts";
import { concerns, nodesOf, type Period } from "./periods.ts";
import type { NodeId } from "./records.ts";
import type { Separation, Timeline } from "./timeline.ts";
import { TOLERANCE_MS } from "./timers.ts";

interface Breakup {
  readonly separations: readonly Separation[];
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
  const breakup = { separations, timeline };
  return (
    packetLoss(breakup) ??
    brokenPath(breakup) ??
    cutOffFromQdeviceToo(breakup) ??
    blameSides(separations).map(({ cause, nodes }) => ({
      ...timeoutFault(
        cause,
        separations.filter((each) =>
          nodes.some((node) => each.nodes.includes(node)),
        ),
        timeline,
      ),
      nodes,
    }))
  );
}

function packetLoss({ separations, timeline }: Breakup): Verdict {
  if (!separations.every(hadLinkUp)) return undefined;
  return [timeoutFault("packet-loss", separations, timeline)];
}

function brokenPath({ separations, timeline }: Breakup): Verdict {
  if (!separations.some(hadLinkUp)) return undefined;
  const broken = separations.filter((each) => !hadLinkUp(each));
  return [{ ...timeoutFault("path", broken, timeline), separations }];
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

/** All but the largest group were cut off. If no two nodes stayed together, the side is unknown. */
export function blameSides(
  pairs: readonly Period[],
): readonly Pick<Fault, "cause" | "nodes">[] {
  const sides = findSides(pairs);
  if (sides.every((side) => side.length === 1))
    return [{ cause: "apart", nodes: nodesOf(pairs) }];
  return sides.slice(1).map((nodes) => ({
    cause: nodes.length > 1 ? "split" : "isolated",
    nodes,
  }));
}

function hadLinkUp({ links }: Separation): boolean {
  return links.kind === "up";
}

/** Nodes that lost the same others still reached each other. The largest group is first. */
function findSides(
  separations: readonly Period[],
): readonly (readonly NodeId[])[] {
  const lostBy = (node: NodeId) =>
    nodesOf(separations.filter(concerns(node)))
      .filter((each) => each !== node)
      .join();
  return [...groupBy(nodesOf(separations), lostBy).values()].sort(
    (a, b) => b.length - a.length,
  );
}
