// The state of the whole cluster, from what each of its nodes sees.
import { type NagiosHealth, healthOfSeverity, nothingFailedSuffix, subjectsOf } from "../../api/health.ts";
import type { StatusDocument } from "../../api/status.ts";
import { severities } from "../../state/health/finding.ts";
import { needsAttention, findingDefinitionOf, severityOf } from "../../state/health/table.ts";
import { collectNodeFindings, type NodeFinding } from "./findings.ts";
import { detectBrokenPaths } from "./paths.ts";
import { compareSettings, detectKnownCause, type SettingsProblemCode } from "./compare-settings.ts";
import {
  haveNoCommonMember,
  type Conclusion,
  groupByValue,
  joinNodeNames,
  type NodeStatus,
  type NodeView,
  availableNodeViews,
} from "./compare.ts";
import { detectSplitBrain } from "./split-brain.ts";
import { hasNode } from "./stop-votes.ts";
import { cleanlyStoppedNodeIds } from "../../api/verdict.ts";
import { listNames } from "../../text.ts";

type ClusterProblemCode =
  | SettingsProblemCode
  | "split-brain"
  | "path-broken"
  | "partitioned"
  | "membership-changing"
  | "nodes-missing"
  | "peer-vanished"
  | "no-answer";

export interface ClusterState {
  readonly health: NagiosHealth;
  readonly headline: string;
  /** Problems that only a comparison of the nodes reveals. One of them may also be the headline. */
  readonly conclusions: readonly Conclusion<ClusterProblemCode>[];
  /** The findings that individual nodes report. */
  readonly findings: readonly NodeFinding[];
}

type OptionalConclusion = Conclusion<ClusterProblemCode> | undefined;

/**
 * Derives the health of the whole cluster from the status of each node.
 * @param first the status of the exporter that was queried first, which supplied the list of nodes
 */
export function compareViews(nodes: readonly NodeStatus[], first: StatusDocument): ClusterState {
  const views = availableNodeViews(nodes);
  if (views.length === 0) {
    return { health: "UNKNOWN", headline: headlineWithoutViews(nodes, first), conclusions: [], findings: [] };
  }
  const findings = collectNodeFindings(views, nodes);
  const split = detectSplitBrain(nodes);
  const silent = nodes.filter(({ status }) => !status?.quorum);
  const missing = silent.filter((node) => isMissingFromCluster(node, views));
  const unknown = silent.filter((node) => !missing.includes(node));
  const aboutMembers = [
    detectMembershipMismatch(views),
    reportMissingNodes(missing, views, cleanlyStoppedNodeIds(nodes)),
    reportUnansweredNodes(unknown, views),
  ];
  const cause = detectKnownCause(nodes);
  const aboutSettings = compareSettings(nodes);
  const conclusions = [
    ...[split, cause].filter((each) => each !== undefined),
    ...sortBySeverity([detectBrokenPaths(views), ...aboutMembers, ...aboutSettings]),
  ];
  const found = worstFindingHeadline(findings);
  // An outage on a node makes a better headline than its cause. Without an outage, prefer what the comparison of the
  // nodes shows, unless the services of the members hang.
  const stopsServices = found?.severity === "critical" || found?.code === "retransmit-storm";
  const [worst] = sortBySeverity<Conclusion>([
    split,
    ...(stopsServices ? [found, ...aboutMembers] : [...aboutMembers, found]),
    cause,
    ...aboutSettings,
  ]);
  const agreement = nodes.length === 1 ? first.summary : `${nodes.length} nodes agree: ${first.summary}`;
  const { severity, text } =
    worst === undefined || worst.severity === "info" ? ({ severity: "info", text: agreement } as const) : worst;
  return { health: healthOfSeverity[severity], headline: text, conclusions, findings };
}

function headlineWithoutViews(nodes: readonly NodeStatus[], first: StatusDocument): string {
  if (nodes.length === 0) return first.up ? "the exporter does not know the nodes of the cluster yet" : first.summary;
  const unanswered = nodes.filter(({ status }) => status === null);
  if (unanswered.length === 0) return `no exporter sees corosync${stoppedNodesSuffix(nodes)}`;
  return `no exporter that answers sees corosync${stoppedNodesSuffix(nodes)}; ${listNames(unanswered)} could not be asked, and may be working`;
}

function stoppedNodesSuffix(nodes: readonly NodeStatus[]): string {
  const stopped = nodes.filter(({ status }) => status?.lastExit?.hasCrashed === false);
  return stopped.length === 0 ? "" : `: it was stopped on ${joinNodeNames(stopped)}`;
}

function sortBySeverity<Item extends Conclusion>(conclusions: readonly (Item | undefined)[]): readonly Item[] {
  return conclusions
    .filter((conclusion) => conclusion !== undefined)
    .sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
}

/** Makes a headline of the worst finding. @param findings sorted with the worst first */
function worstFindingHeadline(findings: readonly NodeFinding[]): Conclusion | undefined {
  const effective = findings.filter(needsAttention);
  const [worst] = effective;
  if (worst === undefined) return undefined;
  const { effect, headline } = findingDefinitionOf(worst);
  const names = new Set(
    effective.filter((each) => findingDefinitionOf(each).headline === headline).map(({ name }) => name),
  );
  // For a risk, write "as seen on", because the node that reports it is often not the one that causes it.
  const where = effect === "outage" || effect === "fault" ? " on" : ", as seen on";
  // If all links flap, each node names different ones. So name what at least half of these nodes agree on, or
  // else only what the first one sees. If a switch has died, that still names its link.
  const isShared = ({ subject }: NodeFinding) =>
    2 * effective.filter((each) => each.code === worst.code && each.subject === subject).length >= names.size;
  const shared = subjectsOf(effective.filter(isShared), worst.code);
  const example = worst.subject === undefined ? "" : `; on ${worst.name}: ${worst.subject}`;
  const text = `${headline}${where} ${[...names].join(", ")}${shared ? `: ${shared}` : example}${nothingFailedSuffix(findings)}`;
  return { code: worst.code, severity: severityOf(worst), text };
}

/**
 * Reports nodes that disagree about the membership. Disjoint member lists mean a partition, whereas overlapping ones were
 * read before and after a membership change.
 */
export function detectMembershipMismatch(views: readonly NodeView[]): OptionalConclusion {
  const membersOf = ({ members }: NodeView) => members.join();
  const sides = groupByValue(views, membersOf).map(({ items }) => joinNodeNames(items));
  if (sides.length < 2) return undefined;
  const isSettled = views.every((a) => views.every((b) => membersOf(a) === membersOf(b) || haveNoCommonMember(a, b)));
  if (isSettled) {
    return { code: "partitioned", severity: "critical", text: `${sides.length} partitions: ${sides.join(" / ")}` };
  }
  return {
    code: "membership-changing",
    severity: "warning",
    text: `the nodes disagree about the membership: ${sides.join(" / ")}`,
    advice: "Nodes are probably joining or leaving: run this again in a moment.",
  };
}

/**
 * Whether no answering node has this node as a member, and at least one of them has quorum. Without quorum, the answering
 * nodes may be the ones that are cut off.
 */
function isMissingFromCluster({ nodeId }: NodeStatus, views: readonly NodeView[]): boolean {
  return views.some(({ quorum }) => quorum.quorate) && views.every(({ members }) => !members.includes(nodeId));
}

function reportMissingNodes(
  missing: readonly NodeStatus[],
  views: readonly NodeView[],
  stoppedIds: readonly number[],
): OptionalConclusion {
  const quorate = views.find(({ quorum }) => quorum.quorate);
  if (missing.length === 0 || quorate === undefined) return undefined;
  // Detect removed nodes by the node list of a quorate node, because a removed node still lists itself.
  const listed = quorate.status.config?.nodes ?? [];
  const removed = missing.filter((node) => listed.length > 0 && !hasNode(listed, node));
  const away = missing.filter((node) => !removed.includes(node));
  const clause = (nodes: readonly NodeStatus[], state: string) =>
    nodes.length === 0 ? [] : [`${listNames(nodes)} ${nodes.length === 1 ? "is" : "are"} ${state}`];
  // With two_node, a node that is only cut off keeps quorum. If its exporter cannot be asked and it did not stop cleanly,
  // it may be fenced or still running, so the reader must not take "missing" for "off".
  const mayRunApart =
    quorate.quorum.flags.includes("two_node") &&
    away.some(({ nodeId, status }) => status === null && !stoppedIds.includes(nodeId));
  return {
    code: mayRunApart ? "peer-vanished" : "nodes-missing",
    severity: "warning",
    text: [
      quorate.status.summary,
      ...clause(away, "missing"),
      ...clause(removed, `not in the node list of ${quorate.name}`),
    ].join("; "),
    ...(mayRunApart && {
      advice: `With two_node, ${listNames(away)} has quorum too if it is only cut off. This command cannot see fencing, so do not reconnect that node before you know that it is off or was reset.`,
    }),
  };
}

function reportUnansweredNodes(silent: readonly NodeStatus[], views: readonly NodeView[]): OptionalConclusion {
  if (silent.length === 0) return undefined;
  // A node whose exporter answers is not named as a place of quorum, because this command would learn no more there.
  const unreachable = silent.filter(({ status }) => status === null);
  const mayBeQuorate = views.every(({ quorum }) => !quorum.quorate) && unreachable.length > 0;
  const text = mayBeQuorate
    ? `no data from ${joinNodeNames(unreachable)}: there may be quorum, so run this there as well`
    : `no data from ${joinNodeNames(silent)}: "?" means unknown, not down`;
  return { code: "no-answer", severity: "warning", text };
}
