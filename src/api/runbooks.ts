// Chooses the runbook for what was found. The exporter sees neither fencing nor the services, so it cannot know whether a
// repair is safe. Repairs stand in the manual, behind their checks, and all commands and the status page lead there by
// this file.
import type { DownCode } from "../state/health/down-reason.ts";
import { type FindingEffect, findingDefinitionOf, healthTable, needsAttention } from "../state/health/table.ts";
import { hasFinding } from "./health.ts";
import type { StatusDocument } from "./status.ts";

/** A page of the manual or one of its sections, as the runbooks link to each other: "CorosyncNodeLost.md#start-a-node". */
export type ManualLink = `${string}.md` | `${string}.md#${string}`;

export const NO_EXPORTER_RUNBOOK: ManualLink = "VotequorumExporterDown.md";
export const START_NODE_RUNBOOK: ManualLink = "CorosyncNodeLost.md#start-a-node";
const CRASH_RUNBOOK = "CorosyncCrashed.md";
const STUCK_RUNBOOK = "CorosyncMembershipStuck.md";

/** The code of a finding, of a failed check, or of what a comparison of the nodes has shown. */
type LinksByCode = Readonly<Record<string, ManualLink>>;
type CodeWithLink = readonly [code: string, link: ManualLink];

/**
 * What keeps a node out of its cluster, and has a repair of its own. These come before the outage that they cause, whose
 * runbook would only lead to them.
 */
const linksByCause: LinksByCode = {
  "default-cluster": "CorosyncNodeLost.md#if-the-node-runs-debians-default-cluster",
  "node-removed": "CorosyncConfigMismatch.md#a-node-is-not-in-the-node-list",
  "node-unlisted": "CorosyncConfigMismatch.md#a-node-is-not-in-the-node-list",
  "proxmox-conf-refused": "CorosyncConfigMismatch.md#proxmox-ve-without-quorum",
  "corosync-conf": "CorosyncConfigMismatch.md#corosync-does-not-start-with-the-file",
  "config-version": "CorosyncConfigMismatch.md#corosync-does-not-start-with-the-file",
  "ring-address-changed": "CorosyncReloadFailed.md#change-the-address-of-a-link",
  "ring-addresses-differ": "CorosyncReloadFailed.md#change-the-address-of-a-link",
  "bound-to-loopback": "CorosyncNodeLost.md#if-the-node-does-not-join",
  "ring-address-loopback": "CorosyncNodeLost.md#if-the-node-does-not-join",
  "ring-address-unresolved": "CorosyncNodeLost.md#if-the-node-does-not-join",
  "ring-address-differs": "CorosyncNodeLost.md#if-the-node-does-not-join",
  "majority-waits": "CorosyncClusterDown.md#a-majority-is-connected-but-there-is-no-quorum",
};

/** These decide when a missing node may be started, so they come before the steps that start it. */
const linksBeforeStart: LinksByCode = {
  "expected-votes-lowered": "CorosyncQuorumForced.md",
  // The services of all members hang meanwhile, and a node that joins can split the cluster.
  "retransmit-storm": "CorosyncRetransmitting.md",
  "quorum-at-risk": "CorosyncQuorumAtRisk.md",
};

/**
 * No cause comes before these. Its repair could reconnect two sides that both have quorum, or take longer than the
 * watchdogs of a blocked cluster wait.
 */
const linksBeforeCauses: readonly ManualLink[] = ["CorosyncSplitBrain.md", "CorosyncPeerVanished.md", STUCK_RUNBOOK];

/** What a comparison of the nodes says about those that are not members. */
const linksByAbsence: LinksByCode = {
  "peer-vanished": "CorosyncPeerVanished.md",
  "nodes-missing": "CorosyncNodeLost.md",
};

const linksByDownReason: Readonly<Record<DownCode, ManualLink>> = {
  frozen: STUCK_RUNBOOK,
  connecting: STUCK_RUNBOOK,
  crashed: CRASH_RUNBOOK,
  exited: START_NODE_RUNBOOK,
  stopped: START_NODE_RUNBOOK,
  "not-started": START_NODE_RUNBOOK,
  "not-running": START_NODE_RUNBOOK,
  unreachable: START_NODE_RUNBOOK,
  refused: NO_EXPORTER_RUNBOOK,
  "not-visible": NO_EXPORTER_RUNBOOK,
  error: NO_EXPORTER_RUNBOOK,
  "no-cluster": "VotequorumClusterUnknown.md",
};

/** What only a comparison of the nodes or a check of the host shows, and has not cost quorum yet. */
const linksByCheck: LinksByCode = {
  "corosync-conf-edited": "CorosyncConfigMismatch.md#change-corosyncconf",
  "node-list": "CorosyncConfigMismatch.md",
  "node-lists-differ": "CorosyncConfigMismatch.md",
  "node-list-lacks-member": "CorosyncConfigMismatch.md",
  "config-versions-differ": "CorosyncConfigMismatch.md",
  "expected-votes-differ": "CorosyncConfigMismatch.md",
  "qdevices-differ": "CorosyncConfigMismatch.md",
};

const linksByExporterCheck: LinksByCode = {
  "cluster-name": "VotequorumClusterUnknown.md",
  "flag-file": "VotequorumConfigInvalid.md",
  config: "VotequorumConfigInvalid.md",
  disk: "VotequorumJournalFailing.md",
  journal: "VotequorumJournalFailing.md",
  "no-answer": NO_EXPORTER_RUNBOOK,
};

/**
 * The worst first, as for the verdict of `status`: an outage, a node without corosync, and then the other findings in the
 * order of their table. All that concerns only an exporter comes after all that concerns the cluster.
 */
const rankedLinks: readonly CodeWithLink[] = [
  ...linksOfFindings("conflict", "outage"),
  ...Object.entries(linksByAbsence),
  ...Object.entries(linksByDownReason).filter(([, link]) => isAboutCluster(link)),
  ...linksOfFindings("fault", "risk", "degraded"),
  ...Object.entries(linksByCheck),
  ...Object.entries(linksByDownReason).filter(([, link]) => !isAboutCluster(link)),
  ...linksOfFindings("unmonitored"),
  ...Object.entries(linksByExporterCheck),
  ...linksOfFindings("none"),
];

/**
 * The runbook for the worst of all that was found, or undefined if nothing needs one.
 * @param statuses the answers of the exporters that were asked
 * @param otherCodes what was found beyond their findings
 */
export function runbookFor(
  statuses: readonly StatusDocument[],
  otherCodes: readonly string[] = [],
): ManualLink | undefined {
  const found = new Set([...statuses.flatMap(codesOf), ...otherCodes]);
  if (isMajorityWaiting(statuses)) found.add("majority-waits");
  const firstFound = (links: readonly CodeWithLink[]) => links.find(([code]) => found.has(code))?.[1];
  const worst = firstFound(rankedLinks);
  // The block begins well before it counts as stuck, and the runbook of a quorum loss would say that the others work.
  // A corosync that hangs has another section of the same runbook.
  const mayBeBlocked =
    worst === STUCK_RUNBOOK
      ? found.has("membership-stuck") || found.has("token-lost")
      : worst === "CorosyncQuorumLost.md";
  if (found.has("node-list-lacks-member") && mayBeBlocked) return `${STUCK_RUNBOOK}#if-the-node-lists-differ`;
  if (worst !== undefined && linksBeforeCauses.includes(worst)) return worst;
  // All kinds of receivers share one finding, but Alertmanager has a runbook of its own.
  const link =
    worst === "VotequorumWebhookFailing.md" && statuses.some(hasFailingAlertmanager)
      ? "VotequorumAlertsNotDelivered.md"
      : worst;
  const leadsToStart = worst === CRASH_RUNBOOK || worst?.startsWith("CorosyncNodeLost.md") === true;
  return firstFound(Object.entries({ ...linksByCause, ...(leadsToStart && linksBeforeStart) })) ?? link;
}

/**
 * The code for `runbookFor` if any of these journals cannot be written. That is no finding, so only an output that prints
 * the problems of these nodes should lead to its runbook.
 */
export function journalCodes(statuses: readonly StatusDocument[]): readonly string[] {
  return statuses.some(({ journalFailing }) => journalFailing === true) ? ["journal"] : [];
}

function hasFailingAlertmanager({ alertmanagers }: StatusDocument): boolean {
  return alertmanagers.some(({ error }) => error !== null);
}

function codesOf({ quorum, downReason = "error", findings }: StatusDocument): readonly string[] {
  const relevant = findings.filter((finding) => needsAttention(finding) || Object.hasOwn(linksByCause, finding.code));
  const codes = relevant.map((finding) => {
    const { effect, runbook } = findingDefinitionOf(finding);
    // An outage that only a newer exporter knows gets the most general runbook, which begins with a look at all nodes.
    return effect === "outage" && runbook === null ? "no-quorum" : finding.code;
  });
  return [...(quorum === null ? [downReason] : []), ...codes];
}

/** Every node without quorum reports wait_for_all. That is the cause only if it has the votes, and no other node works. */
function isMajorityWaiting(statuses: readonly StatusDocument[]): boolean {
  // While a node waits, its quorumVotes are all expected votes, so they do not say what would be enough otherwise.
  const hasVotes = ({ quorum }: StatusDocument) =>
    quorum !== null && (quorum.flags.includes("two_node") || 2 * quorum.totalVotes > quorum.expectedVotes);
  return (
    !statuses.some(({ quorum }) => quorum?.quorate) &&
    statuses.some((status) => hasVotes(status) && hasFinding(status, "waiting-for-all"))
  );
}

function linksOfFindings(...effects: readonly FindingEffect[]): readonly CodeWithLink[] {
  return Object.entries(healthTable).flatMap(([code, { effect, runbook }]) =>
    runbook !== null && effects.includes(effect) ? [[code, `${runbook}.md`] as const] : [],
  );
}

/** The alerts about a cluster are named after corosync, and those about an exporter after votequorum. */
function isAboutCluster(link: ManualLink): boolean {
  return link.startsWith("Corosync");
}
