// Writes the annotations of the alerts. An alert may be read long after the situation has changed, so its text never
// tells the reader to do something that can stop a service.
import type { Change } from "../../state/quorum/change.ts";
import type { Instant } from "../../instant.ts";
import { areVotesOutdated, type CurrentQuorum, lastExit } from "../../state/quorum/current.ts";
import { downReasonOf, isDownSinceReset } from "../../state/health/down-reason.ts";
import { downHeadlines } from "../../state/health/down-text.ts";
import { findingsAboutQuorum, nonMemberNames, quorumSummaryText } from "../../state/health/explain.ts";
import type { Severity } from "../../state/health/finding.ts";
import { hasFlag } from "../../state/quorum/flags.ts";
import { nodeName } from "../../state/quorum/names.ts";
import type { State } from "../../state/quorum/state.ts";
import { dateText } from "../../text.ts";
import { type Alert, type AlertName, peersStillAway, type Labels, type PeerNode } from "./alert.ts";
import type { CauseExplainer } from "./explainer.ts";
import { hasCorosyncFailed } from "./corosync-failures.ts";
import { isFlapping } from "./flapping.ts";
import { alertLabels } from "./labels.ts";
import type { LeavingReason } from "./leaving.ts";
import { clusterHasQdevice } from "../../state/quorum/qdevice.ts";
import { memberIdsWithoutQdeviceVote, missingNodeIds } from "../../state/verdict/voters.ts";
import { RUNBOOKS_URL } from "./runbooks-url.ts";

/** What the text of an alert is derived from. */
export interface AlertFacts {
  readonly state: State;
  /** The current quorum, or undefined while corosync does not answer. */
  readonly quorum: CurrentQuorum | undefined;
  readonly now: Instant;
  readonly explainer: CauseExplainer;
  /** These labels are added to each alert. If the alert has its own label of the same name, its own value is kept. */
  readonly externalLabels: Labels;
  /** The URL of this exporter's status page, ending in a slash. It is "" if there is no such URL. */
  readonly exporterUrl?: string;
  /** How often corosync has crashed or hung in a row. */
  readonly corosyncFailures?: number;
}

interface AlertTemplate {
  /**
   * Writes the summary, which has to be the same on all nodes: many notification templates for Alertmanager show only
   * the annotations that all alerts of a group have in common. So the summary names the cluster but no node, and is
   * worded like that of the Prometheus rule with the same name.
   */
  readonly summarize: (cluster: string) => string;
  readonly describe: (alert: Alert, names: DescriptionNames, facts: AlertFacts) => string;
}

interface DescriptionNames {
  /** For example "Node node1 of cluster prod". */
  readonly self: string;
  /** For example "node4, node5". */
  readonly peers: string;
}

const alertTemplates: Readonly<Record<AlertName, AlertTemplate>> = {
  CorosyncQuorumLost: {
    summarize: (cluster) => `A node of cluster ${cluster} has no quorum.`,
    describe: describeQuorumLoss,
  },
  CorosyncMembershipStuck: {
    summarize: (cluster) => `The membership of cluster ${cluster} is stuck.`,
    describe: describeStuckMembership,
  },
  CorosyncNodeReset: {
    summarize: (cluster) => `A node of cluster ${cluster} was reset.`,
    describe: ({ details = "was reset." }, { self }) => `${self} ${details}`,
  },
  CorosyncPeerVanished: {
    summarize: (cluster) => `A node dropped out of cluster ${cluster}.`,
    describe: describeVanishedPeers,
  },
  CorosyncNodeLost: {
    summarize: (cluster) => `A node of cluster ${cluster} is down.`,
    describe: describeAbsentPeers,
  },
  CorosyncQdeviceNotVoting: {
    summarize: (cluster) => `The quorum device of cluster ${cluster} is not voting.`,
    describe: describeQdevice,
  },
};

export const TWO_NODE_TEXT =
  "With two_node, a node that is only cut off keeps quorum too. Fencing should settle that, and can hit either node.";
export const FENCING_CHECK_ADVICE =
  'Do not stop any node yet. Run "votequorum-exporter status --cluster", which leads to the check of the fencing.';
/** The rest of a sentence that starts with the name of a node. */
export const DOWN_SINCE_RESET_TEXT = "was reset, and corosync is not running there.";
/** Each text is the rest of a sentence that starts with the name of a node. */
const leavingTexts: Readonly<Record<Exclude<LeavingReason, "clone">, string>> = {
  "conf-deleted": "no longer has a corosync.conf, and corosync is not running there.",
  "stock-cluster": "was started with Debian's default corosync.conf, as a cluster of its own.",
  "other-cluster": "now belongs to another cluster.",
};

export function alertText(
  alert: Alert,
  facts: AlertFacts,
  describe = alertTemplates[alert.name].describe,
): Alert["text"] {
  const { name, phase } = alert;
  if (phase.kind === "idle" || phase.kind === "pending") return undefined;
  const labels = alert.acceptedLabels ?? alertLabels(alert, facts.state, facts.externalLabels);
  if (labels === undefined) return undefined;
  const names = {
    self: ownNodePhrase(labels),
    peers: nodeListText(
      namedPeers(alert).map(({ nodeName }) => nodeName),
      facts.state,
    ),
  };
  const annotations = {
    summary: alertSummary(name, labels),
    description: describe(alert, names, facts),
    runbook_url: `${RUNBOOKS_URL}/${name}.md`,
    ...(facts.exporterUrl && { local_runbook_url: `${facts.exporterUrl}runbooks/${name}` }),
  };
  return { labels, annotations };
}

/** `facts` must have the configuration of the cluster that the node is leaving, from which the labels are taken. */
export function leavingAlertText(alert: Alert, reason: keyof typeof leavingTexts, facts: AlertFacts): Alert["text"] {
  return alertText(alert, facts, ({ phase, details }, { self }) => {
    const what = leavingTexts[reason];
    if (phase.kind === "resolved")
      return `${self} ${what} So its alerts end, which says nothing about the other nodes.`;
    return `${self} ${details ?? what}`;
  });
}

/**
 * Returns the text for an alert that has resolved, but is kept open in Alertmanager. That happens if "resolved" may not
 * have been delivered yet, and the cluster is no longer known to work on this node.
 */
export function heldOpenAlertText(name: AlertName, labels: Labels): NonNullable<Alert["text"]> {
  const description = `${ownNodePhrase(labels)} had recovered from this, but is not known to work now. The alert resolves once it does.`;
  const annotations = { summary: alertSummary(name, labels), description, runbook_url: `${RUNBOOKS_URL}/${name}.md` };
  return { labels, annotations };
}

/** `labels` identify this node and its cluster, as `nodeLabels()` returns them. */
export function testAlertText(labels: Labels, severity: Severity): NonNullable<Alert["text"]> {
  const cluster = labels["cluster_name"];
  return {
    labels: { ...labels, alertname: "CorosyncTestAlert", severity },
    annotations: {
      summary: cluster === undefined ? "This is a test." : `This is a test from cluster ${cluster}.`,
      description: `${ownNodePhrase(labels)} can send alerts here. No action is needed.`,
    },
  };
}

/** One sentence if corosync is flapping, and otherwise none. */
export function corosyncFlappingSentences(inARow = 0): readonly string[] {
  return isFlapping(inARow) ? [`corosync keeps failing: it has crashed or hung ${inARow} times in a row.`] : [];
}

/** The nodes that the alert still waits for, or all of its nodes if the last of them was removed. */
function namedPeers(alert: Alert): readonly PeerNode[] {
  const away = peersStillAway(alert);
  return away.length > 0 ? away : alert.peers;
}

function alertSummary(name: AlertName, labels: Labels): string {
  return alertTemplates[name].summarize(labels["cluster_name"] ?? "");
}

function ownNodePhrase({ node_name: node, cluster_name: cluster }: Labels): string {
  return `${node ? `Node ${node}` : "A node"}${cluster === undefined ? "" : ` of cluster ${cluster}`}`;
}

/**
 * Joins node names with commas. A node without a name appears in `names` as its ID. Nobody remembers IDs, so the node's
 * addresses are added, as in "3 (10.0.0.3)".
 */
function nodeListText(names: readonly string[], { config }: State): string {
  return names
    .map((name) => {
      const node = config?.nodes.find(({ nodeId }) => String(nodeId) === name);
      return node ? `${name} (${node.addresses.join(" ")})` : name;
    })
    .join(", ");
}

function describeQuorumLoss(
  { phase }: Alert,
  { self }: DescriptionNames,
  { state, quorum, now, explainer, corosyncFailures }: AlertFacts,
): string {
  if (isDownSinceReset(state)) return `${self} ${DOWN_SINCE_RESET_TEXT}`;
  if (hasCorosyncFailed(state)) {
    // A PID file without a socket normally means a crash, but a corosync that starts or stops briefly looks the same.
    const exit = lastExit(state);
    const hasCrashed = exit === undefined ? corosyncFailures !== 0 : exit.hasCrashed === true;
    const undecided = downReasonOf(state).code === "exited" ? "has exited" : "does not answer";
    const failure = hasCrashed && state.connection.kind !== "timeout" ? "has crashed" : undecided;
    return [
      `${self}: corosync ${failure}. Its services are blocked, and it may be fenced.`,
      ...corosyncFlappingSentences(corosyncFailures),
    ].join(" ");
  }
  if (quorum === undefined) return `${self} lost quorum. ${statusSentence(state, quorum)}`;
  if (phase.kind === "firing" && areVotesOutdated(state)) return `${self} has lost quorum.`;
  const absent = nonMemberNames(quorum);
  // After a short loss, quorum can be back by the time Alertmanager sends its first notification. The text therefore
  // has to mention the loss, and not just the present state.
  const isBack = phase.kind === "recovering" && quorum.quorate;
  const subject = isBack ? `${self} was without quorum, and has it again` : self;
  const sentences = [`${subject}: ${quorumSummaryText(quorum)}.`];
  if (!quorum.quorate) sentences.push("Its services are blocked, and it may be fenced.");
  if (absent.length > 0) sentences.push(`Missing: ${nodeListText(absent, state)}.`);
  const findings = findingsAboutQuorum(state, quorum, now).map(({ message }) => message);
  return [
    ...sentences,
    ...explainer.whyMissing(missingNodeIds(quorum), state),
    ...findings,
    ...(findings.length > 0 ? ['Run "votequorum-exporter doctor" there for the next steps.'] : []),
  ].join(" ");
}

function describeStuckMembership(_alert: Alert, { self }: DescriptionNames, { state, quorum }: AlertFacts): string {
  if (quorum === undefined) {
    return `${self}: cluster membership was stuck. ${statusSentence(state, quorum)}`;
  }
  if (quorum.blockedSince === undefined) {
    return `${self}: cluster membership is no longer stuck. ${statusSentence(state, quorum)}`;
  }
  return `${self}: cluster membership has been stuck since ${dateText(quorum.blockedSince.realtimeMs)} UTC. Cluster services are blocked even if corosync reports quorum, and nodes may be reset.`;
}

/**
 * Describes what a node knows about its own reset. The text continues a sentence that starts with the node's name.
 * `lostAtMs` is when the node lost quorum before the reset, and is undefined if no such loss is known.
 */
export function describeReset(boot: Change, lostAtMs: number | undefined, { state, explainer }: AlertFacts): string {
  const lastSeen = dateText((boot.since ?? boot.at).realtimeMs);
  const sentences = [`was reset after ${lastSeen} UTC.`];
  if (lostAtMs !== undefined) sentences.push(`It had lost quorum at ${dateText(lostAtMs)} UTC.`);
  const [cause = "It went down without a clean shutdown."] = explainer.whyReset(state);
  return [...sentences, cause].join(" ");
}

function describeVanishedPeers(alert: Alert, names: DescriptionNames, facts: AlertFacts): string {
  if (isRecoveringOrResolved(alert)) return describeReturnedPeers(alert, names, facts);
  const { state, quorum } = facts;
  const stopped = peersStillAway(alert)
    .filter(({ nodeId }) => alert.stoppedIds?.includes(nodeId))
    .map(({ nodeName }) => nodeName);
  const sentences = [
    `${names.self} lost contact with ${names.peers} at ${dateText(alert.beganAt.realtimeMs)} UTC, and got no notice of a clean stop.`,
    ...(stopped.length > 0 ? [`Back since, and then stopped cleanly: ${nodeListText(stopped, state)}.`] : []),
    statusSentence(state, quorum),
  ];
  if (stopped.length === 0 && quorum !== undefined && hasFlag(quorum.flags, "two_node")) {
    sentences.push(TWO_NODE_TEXT, FENCING_CHECK_ADVICE);
  }
  return sentences.join(" ");
}

function describeAbsentPeers(alert: Alert, names: DescriptionNames, facts: AlertFacts): string {
  if (isRecoveringOrResolved(alert)) return describeReturnedPeers(alert, names, facts);
  const { state, quorum } = facts;
  return `${names.self} has not seen ${names.peers} since ${dateText(alert.beganAt.realtimeMs)} UTC or earlier. ${statusSentence(state, quorum)}`;
}

function describeReturnedPeers(alert: Alert, names: DescriptionNames, { state, quorum }: AlertFacts): string {
  // The ID of a removed node may be listed again, for a node that has not started yet or for another machine.
  const isRemoved = namedPeers(alert).some((peer) =>
    quorum?.nodes.every(({ nodeId, name, isMember }) => !isMember || nodeId !== peer.nodeId || name !== peer.nodeName),
  );
  const news = isRemoved
    ? `is no longer waiting for ${names.peers}: the node list has changed`
    : `sees ${names.peers} again`;
  return `${names.self} ${news}. ${statusSentence(state, quorum)}`;
}

function describeQdevice(alert: Alert, { self }: DescriptionNames, { state, quorum }: AlertFacts): string {
  if (isRecoveringOrResolved(alert)) {
    const news = clusterHasQdevice(state) ? "is voting again" : "was removed";
    return `${self}: the quorum device ${news}. ${statusSentence(state, quorum)}`;
  }
  const names = (quorum ? memberIdsWithoutQdeviceVote(quorum) : []).map((nodeId) => nodeName(state.config, nodeId));
  const members = nodeListText(names, state);
  return `${self}: the quorum device has not voted${members && ` for ${members}`} since ${dateText(alert.beganAt.realtimeMs)} UTC or earlier. ${statusSentence(state, quorum)}`;
}

function isRecoveringOrResolved({ phase }: Alert): boolean {
  return phase.kind === "recovering" || phase.kind === "resolved";
}

function statusSentence(state: State, quorum: CurrentQuorum | undefined): string {
  if (quorum !== undefined) return `Status: ${quorumSummaryText(quorum)}.`;
  const { code } = downReasonOf(state);
  return `Status: ${code === "stopped" ? "corosync was stopped cleanly" : downHeadlines[code]}.`;
}
