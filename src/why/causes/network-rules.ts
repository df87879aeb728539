// Why running nodes lost each other. The first rule that applies wins.
import { groupBy } from "../../groups.ts";
import { type Fault, timeoutFault } from "./fault.ts";
import { isReported } from "../timeline/losses.ts";
import { concerns, firstStart, nodesOf, type Period } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { Separation, Timeline } from "../timeline/timeline.ts";
import { rejoinMs, TOLERANCE_MS } from "../clocks/timers.ts";

interface Breakup {
  readonly separations: readonly Separation[];
  readonly timeline: Timeline;
}

type Verdict = readonly Fault[] | undefined;

/** Groups of nodes that reached each other, and nobody else. */
type Sides = readonly (readonly NodeId[])[];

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
    linksShowOtherSides(breakup) ??
    brokenPath(breakup) ??
    cutOffFromQdeviceToo(breakup) ??
    faultsOfSides(sidesByMembers(separations), breakup)
  );
}

function packetLoss({ separations, timeline }: Breakup): Verdict {
  if (!separations.every(hadLinkUp)) return undefined;
  return [timeoutFault("packet-loss", separations, timeline)];
}

/**
 * If the network changes again while corosync forms a membership, it can part nodes that reach each other, or not have
 * joined them yet.
 */
function linksShowOtherSides(breakup: Breakup): Verdict {
  const { separations, timeline } = breakup;
  const atMs = firstStart(separations);
  const areLinked = (a: NodeId, b: NodeId) =>
    a === b || timeline.linksOf(a < b ? [a, b] : [b, a])(atMs).kind === "up";
  // A link that nobody has read counts as up, so it takes a membership to show that two nodes reached each other.
  const joinedMs = atMs + rejoinMs(timeline.timersAt(atMs));
  const haveJoined = (a: NodeId, b: NodeId) =>
    !timeline.contactLosses
      .of(a, atMs, atMs)
      .some((loss) => loss.nodes.includes(b) && loss.endMs > joinedMs);
  const parted = nodesOf(separations);
  const reached = timeline.nodeIds.filter(
    (node) =>
      !parted.includes(node) &&
      timeline.downtimes.of(node, atMs, atMs).length === 0 &&
      parted.some((other) => areLinked(node, other) && haveJoined(node, other)),
  );
  if (reached.length === 0 && !separations.some(hadLinkUp)) return undefined;
  const nodes = [...parted, ...reached].sort((a, b) => a - b);
  const sides = sidesByLinks(nodes, areLinked);
  return sides && faultsOfSides(sides, breakup);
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

function faultsOfSides(
  sides: Sides,
  { separations, timeline }: Breakup,
): readonly Fault[] {
  return blameSides(sides).map(({ cause, nodes }) => ({
    ...timeoutFault(
      cause,
      separations.filter((each) =>
        nodes.some((node) => each.nodes.includes(node)),
      ),
      timeline,
    ),
    nodes,
  }));
}

/** All but the largest group were cut off. If no two nodes stayed together, the side is unknown. */
export function blameSides(
  sides: Sides,
): readonly Pick<Fault, "cause" | "nodes">[] {
  if (sides.every((side) => side.length === 1))
    return [{ cause: "apart", nodes: sides.flat() }];
  const [, ...smaller] = [...sides].sort((a, b) => b.length - a.length);
  return smaller.map((nodes) => ({
    cause: nodes.length > 1 ? "split" : "isolated",
    nodes,
  }));
}

/** Nodes that lost the same others still reached each other. */
export function sidesByMembers(pairs: readonly Period[]): Sides {
  const lostBy = (node: NodeId) =>
    nodesOf(pairs.filter(concerns(node)))
      .filter((each) => each !== node)
      .join();
  return [...groupBy(nodesOf(pairs), lostBy).values()];
}

/** Undefined if the links show no sides, because some node reached two that did not reach each other, or all did. */
function sidesByLinks(
  nodes: readonly NodeId[],
  areLinked: (a: NodeId, b: NodeId) => boolean,
): Sides | undefined {
  const byReach = groupBy(nodes, (node) =>
    nodes.filter((other) => areLinked(node, other)).join(),
  );
  const areClosed = [...byReach].every(
    ([reach, side]) => reach === side.join(),
  );
  return areClosed && byReach.size > 1 ? [...byReach.values()] : undefined;
}

function hadLinkUp({ links }: Separation): boolean {
  return links.kind === "up";
}
