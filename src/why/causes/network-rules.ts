// Decides which kind of network failure made running nodes lose contact with each other.
import { nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { wasStartRecorded } from "../timeline/losses.ts";
import type { NodePairSeparation, Timeline } from "../timeline/timeline.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import type { MembershipBreakup } from "./breakups.ts";
import { createFaultByRules, type RuleTable } from "./decide.ts";
import { type FaultExtent, extentOfDropByTimeout } from "./extent.ts";
import type { Fault } from "./fault.ts";
import { seemRemoved } from "./removal.ts";
import {
  hadLinkUp,
  partitionsFromLinkStates,
  partitionsFromMemberships,
  type SuspectPartition,
  partitionsToBlame,
} from "./sides.ts";

interface NetworkEvidence {
  /** How many of the separated pairs of nodes still had a working link. */
  readonly linksUp: "all" | "some" | "none" | "evicted";
  /** The kind of partition to blame, or undefined if the nodes did not split into clear partitions. */
  readonly suspect: SuspectPartition["kind"] | undefined;
  readonly seemsRemoved: boolean;
  /** The evidence from which the partitions were derived. It is kept only for `--debug`. */
  readonly sidesFrom?: "links" | "quorum-device" | "memberships";
  readonly signsOfLife: readonly string[];
}

/** The rules for a cluster that split into clear partitions. */
export const partitionRules: RuleTable<Pick<NetworkEvidence, "suspect">> = {
  rules: [
    { name: "one-node-cut-off", when: ({ suspect }) => suspect === "one-node", cause: "isolated" },
    { name: "group-cut-off", when: ({ suspect }) => suspect === "group", cause: "split" },
  ],
  otherwise: { name: "no-two-together", cause: "apart" },
};

const networkRules: RuleTable<NetworkEvidence> = {
  rules: [
    {
      name: "links-evicted",
      when: ({ linksUp }) => linksUp === "evicted",
      cause: "vanished",
      uncertainty: "links-evicted",
    },
    { name: "all-links-up", when: ({ linksUp }) => linksUp === "all", cause: "packet-loss" },
    { name: "no-sides", when: ({ suspect }) => suspect === undefined, cause: "path" },
    {
      // When a node is removed from the node list, knet closes the links to it, so the node seems to have been cut off.
      name: "cut-off-as-votes-fell",
      when: ({ suspect, seemsRemoved }) => suspect === "one-node" && seemsRemoved,
      cause: "removed",
    },
    ...partitionRules.rules,
  ],
  otherwise: partitionRules.otherwise,
};

/**
 * After a split, the quorum device chooses one partition and withdraws its vote from the other. That loss of the vote
 * is recorded at most this long before the nodes drop each other. If a node lost the vote earlier than that, the reason
 * is that it could not reach the device.
 */
const QDEVICE_DECISION_LEAD_MS = 2_000;

/** Returns one fault for each partition that was cut off, or a single fault if there are no clear partitions. */
export function networkFaults(
  { betweenRunning: separations, signsOfLife }: MembershipBreakup,
  timeline: Timeline,
): readonly Fault[] {
  if (separations.length === 0) return [];
  const linksUp = summarizeLinkStates(separations);
  const sides = linksUp === "all" ? undefined : findSuspectPartitions(separations, timeline);
  if (sides === undefined) {
    // If only some pairs of nodes lost their links, blame those pairs. The other separations are a side effect of the
    // new membership.
    const broken = linksUp === "all" ? separations : separations.filter((each) => !hadLinkUp(each));
    const evidence = { linksUp, suspect: undefined, seemsRemoved: false, signsOfLife };
    return [createFaultByRules(networkRules, evidence, { ...extentOfDropByTimeout(broken, timeline), separations })];
  }
  return sides.suspects.map(({ kind, nodes }) => {
    const own = separations.filter((each) => nodes.some((node) => each.nodes.includes(node)));
    const extent: FaultExtent = {
      ...extentOfDropByTimeout(own, timeline),
      nodes: linksUp === "evicted" ? nodesToBlameByMembership(nodes, own) : nodes,
    };
    const evidence = {
      linksUp,
      suspect: kind,
      seemsRemoved: seemRemoved(extent, timeline),
      sidesFrom: sides.from,
      signsOfLife,
    };
    return createFaultByRules(networkRules, evidence, extent);
  });
}

/**
 * Picks the nodes to blame when the link events were evicted, so that the recorded drops are the only evidence. Returns
 * `suspects` if each of them was dropped by some other node. Otherwise returns the nodes that were dropped, if any.
 */
function nodesToBlameByMembership(
  suspects: readonly NodeId[],
  separations: readonly NodePairSeparation[],
): readonly NodeId[] {
  const dropped = nodesOf(separations).filter((node) =>
    separations.some(({ nodes, reports }) => nodes.includes(node) && reports.some(({ by }) => by !== node)),
  );
  const areAllDropped = suspects.every((node) => dropped.includes(node));
  return areAllDropped || dropped.length === 0 ? suspects : dropped;
}

function summarizeLinkStates(separations: readonly NodePairSeparation[]): NetworkEvidence["linksUp"] {
  if (separations.some(({ links }) => links.kind === "evicted")) return "evicted";
  if (separations.every(hadLinkUp)) return "all";
  return separations.some(hadLinkUp) ? "some" : "none";
}

interface SuspectPartitions {
  readonly from: NonNullable<NetworkEvidence["sidesFrom"]>;
  readonly suspects: readonly SuspectPartition[];
}

/**
 * Finds the partitions that were cut off, trying the most reliable evidence first: link states, the quorum device, then
 * memberships. Returns undefined if the link states show no clear partitions and two separated nodes still had a
 * working link, because the memberships then do not reflect which nodes could reach each other.
 */
function findSuspectPartitions(
  separations: readonly NodePairSeparation[],
  timeline: Timeline,
): SuspectPartitions | undefined {
  const byLinks = partitionsFromLinkStates(separations, timeline);
  if (byLinks) return { from: "links", suspects: partitionsToBlame(byLinks) };
  if (separations.some(hadLinkUp)) return undefined;
  const nodes = nodesCutOffFromQdevice(separations, timeline);
  return nodes
    ? { from: "quorum-device", suspects: [{ kind: "one-node", nodes }] }
    : { from: "memberships", suspects: partitionsToBlame(partitionsFromMemberships(separations)) };
}

/**
 * If exactly two nodes were separated, uses the quorum device to tell which one was cut off: a node whose network fails
 * loses the device's vote as well. But after any split, the device also withdraws its vote from one side on purpose. So
 * a lost vote counts only if it was lost before the device can have chosen a side. Returns undefined if the votes do
 * not single out one node.
 */
function nodesCutOffFromQdevice(
  separations: readonly NodePairSeparation[],
  timeline: Timeline,
): readonly NodeId[] | undefined {
  if (separations.length > 1) return undefined;
  const { startMs, noticedMs } = extentOfDropByTimeout(separations, timeline);
  const [loss, another] = nodesOf(separations).flatMap((node) =>
    timeline.qdeviceLosses.of(node, noticedMs, noticedMs + CROSS_NODE_SKEW_MS),
  );
  if (loss === undefined || another || !wasStartRecorded(loss)) return undefined;
  const isSameFailure = loss.startMs > startMs && loss.startMs < noticedMs - QDEVICE_DECISION_LEAD_MS;
  return isSameFailure ? loss.nodes : undefined;
}
