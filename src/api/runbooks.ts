// Chooses the runbook for what was found. The exporter sees neither fencing nor the services, so it cannot know whether a
// repair is safe. Repairs stand in the manual, behind their checks, and all commands and the status page lead there by
// this file.
import type { DownCode } from "../state/health/down-reason.ts";
import { healthTable, needsAttention } from "../state/health/table.ts";
import type { StatusDocument } from "./status.ts";

/** A page of the manual or one of its sections, as the runbooks link to each other: "CorosyncNodeLost.md#start-a-node". */
export type ManualLink = `${string}.md` | `${string}.md#${string}`;

export const NO_EXPORTER_RUNBOOK: ManualLink = "VotequorumExporterDown.md";

/** The code of a finding, of a failed check, or of what a comparison of the nodes has shown. */
type LinksByCode = Readonly<Record<string, ManualLink>>;

/**
 * What keeps a node out of its cluster, and has a repair of its own. These come before the outage that they cause, whose
 * runbook would only lead to them.
 */
const linksByCause: LinksByCode = {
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
  "waiting-for-all": "CorosyncClusterDown.md#a-majority-is-connected-but-there-is-no-quorum",
};

const linksByFinding: LinksByCode = Object.fromEntries(
  Object.entries(healthTable).flatMap(([code, { runbook }]) => (runbook === null ? [] : [[code, `${runbook}.md`]])),
);

const linksByDownReason: Readonly<Record<DownCode, ManualLink>> = {
  frozen: "CorosyncMembershipStuck.md",
  connecting: "CorosyncMembershipStuck.md",
  crashed: "CorosyncNodeLost.md#start-a-node",
  exited: "CorosyncNodeLost.md#start-a-node",
  stopped: "CorosyncNodeLost.md#start-a-node",
  "not-started": "CorosyncNodeLost.md#start-a-node",
  "not-running": "CorosyncNodeLost.md#start-a-node",
  unreachable: "CorosyncNodeLost.md#start-a-node",
  refused: NO_EXPORTER_RUNBOOK,
  "not-visible": NO_EXPORTER_RUNBOOK,
  error: NO_EXPORTER_RUNBOOK,
  "no-cluster": "VotequorumClusterUnknown.md",
};

/** What only a comparison of the nodes or a check of the host shows, and has not cost quorum yet. */
const linksByCheck: LinksByCode = {
  "nodes-missing": "CorosyncNodeLost.md",
  "node-list": "CorosyncConfigMismatch.md",
  "node-lists-differ": "CorosyncConfigMismatch.md",
  "config-versions-differ": "CorosyncConfigMismatch.md",
  "expected-votes-differ": "CorosyncConfigMismatch.md",
  "qdevices-differ": "CorosyncConfigMismatch.md",
  "cluster-name": "VotequorumClusterUnknown.md",
  "flag-file": "VotequorumConfigInvalid.md",
  config: "VotequorumConfigInvalid.md",
  disk: "VotequorumJournalFailing.md",
  journal: "VotequorumJournalFailing.md",
  "no-answer": NO_EXPORTER_RUNBOOK,
};

/** The worst first. A split brain precedes all causes, because their repairs would reconnect its sides. */
const rankedLinks: readonly (readonly [code: string, link: ManualLink])[] = [
  { "split-brain": "CorosyncSplitBrain.md" } satisfies LinksByCode,
  linksByCause,
  linksByFinding,
  linksByDownReason,
  linksByCheck,
].flatMap((links) => Object.entries<ManualLink>(links));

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
  return rankedLinks.find(([code]) => found.has(code))?.[1];
}

function codesOf({ quorum, downReason = "error", findings }: StatusDocument): readonly string[] {
  const relevant = findings.filter((finding) => needsAttention(finding) || Object.hasOwn(linksByCause, finding.code));
  return [...(quorum === null ? [downReason] : []), ...relevant.map(({ code }) => code)];
}
