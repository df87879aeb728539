// What `why` says of the present: whatever `status` finds wrong, unless an incident that is not over has named it. A
// journal knows only what began while it was written.
import type { Cause } from "../api/incidents.ts";
import type { StatusLink } from "../api/status.ts";
import type { Finding } from "../state/health/finding.ts";
import { type FindingCode, hasCode, needsAttention, sortFindingsWorstFirst } from "../state/health/table.ts";
import type { Incident } from "../why/incidents/incidents.ts";
import type { NodeId } from "../why/records.ts";
import {
  availableNodeViews,
  explainUnreadableCorosync,
  groupByValue,
  joinNodeNames,
  type NodeStatus,
  type NodeView,
} from "./cluster/compare.ts";
import { withoutSupersededFindings } from "./cluster/findings.ts";

/** The findings that say the same as a fault with this cause. */
const findingsByCause: Partial<Record<Cause, readonly FindingCode[]>> = {
  qdevice: ["qdevice-not-voting", "qdevice-not-running", "qdevice-not-voting-for-peer"],
  link: ["link-down"],
  stalled: ["membership-stuck", "token-lost"],
};

/**
 * One paragraph for each thing that is wrong now.
 * @param askedIds the nodes that the question is about, or none for all
 */
export function presentStateNotes(
  nodes: readonly NodeStatus[],
  askedIds: readonly NodeId[],
  incidents: readonly Incident[],
): readonly string[] {
  const asked = nodes.filter(({ nodeId }) => askedIds.length === 0 || askedIds.includes(nodeId));
  const ongoing = incidents.filter(({ endMs }) => endMs === Infinity);
  const findings = availableNodeViews(asked).flatMap((view) =>
    withoutSupersededFindings(view.status, nodes)
      // "no-margin" is no fault: it follows from one, or from the design of the cluster.
      .filter((each) => needsAttention(each) && !hasCode(each, "no-margin") && !isNamedBy(ongoing, each, view))
      .map((each) => ({ ...each, name: view.name })),
  );
  return [
    ...explainUnreadableCorosync(asked),
    ...groupByValue(sortFindingsWorstFirst(findings), ({ message }) => message).map(
      ({ value, items }) => `On ${joinNodeNames(items)}: ${value}`,
    ),
  ];
}

function isNamedBy(ongoing: readonly Incident[], finding: Finding, view: NodeView): boolean {
  const { nodeId, quorum, members, status } = view;
  const faults = ongoing.flatMap((incident) => incident.faults).filter(({ endMs }) => endMs === Infinity);
  const namedIds = [...ongoing.flatMap(({ quorumLost }) => quorumLost), ...faults.flatMap(({ nodes }) => nodes)];
  if (hasCode(finding, "no-quorum")) return namedIds.includes(nodeId);
  if (hasCode(finding, "node-missing")) {
    const missing = quorum.nodes.filter((node) => !members.includes(node.nodeId));
    return namedIds.includes(nodeId) || missing.every((node) => namedIds.includes(node.nodeId));
  }
  const alike = faults.filter(({ cause }) => hasCode(finding, ...(findingsByCause[cause] ?? [])));
  // A fault of the same kind can be about other nodes than the finding.
  const names = (id: NodeId, among = alike) => among.some(({ nodes }) => nodes.includes(id));
  if (hasCode(finding, "qdevice-not-voting", "qdevice-not-running")) return names(nodeId);
  if (hasCode(finding, "qdevice-not-voting-for-peer"))
    return alike.length > 0 && quorum.nodes.every((node) => node.qdeviceVoting !== false || names(node.nodeId));
  if (hasCode(finding, "link-down")) {
    const down = status.links.filter((link) => !link.connected && members.includes(link.nodeId));
    const isNamed = ({ link, nodeId: peerId }: StatusLink) => {
      const ofLink = alike.filter(({ links }) => links.includes(link));
      return names(nodeId, ofLink) || names(peerId, ofLink);
    };
    return alike.length > 0 && down.every(isNamed);
  }
  return alike.length > 0;
}
