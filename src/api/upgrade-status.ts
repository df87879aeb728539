// Converts the status of an older exporter to the current form. Fields that cannot be derived stay absent.
import { isQdeviceConfigured } from "../state/cmap/qdevice.ts";
import { exitCodeOf } from "../state/health/down-reason.ts";
import type { Finding } from "../state/health/finding.ts";
import { membershipStuckFinding, noQuorumFinding } from "../state/health/outages.ts";
import { RELOAD_REFUSED_MESSAGE } from "../state/health/quorum-findings.ts";
import { redundancyFindings } from "../state/health/redundancy-findings.ts";
import { detectUnreachableMembers } from "../state/health/ring-findings.ts";
import {
  type DetectedFinding,
  type FindingCode,
  hasCode,
  isAboutExporter,
  toFindings,
  sortFindingsWorstFirst,
} from "../state/health/table.ts";
import { displayName } from "../state/quorum/names.ts";
import { countsAsQdevice } from "../state/quorum/qdevice.ts";
import type { ReceivedStatus, StatusDocument, StatusQuorum } from "./status.ts";
import { lacksOwnQdeviceVote } from "../state/verdict/voters.ts";
import { partitionViewOf } from "./verdict.ts";

const qdeviceNotVotingFinding: DetectedFinding = {
  code: "qdevice-not-voting",
  message: "The vote of the quorum device is missing.",
  nextSteps: [],
};

/**
 * For a finding that is derived here, the codes that the exporter, which knows more, may have reported in its place.
 */
const equivalentFindingCodes: Partial<Record<FindingCode, readonly FindingCode[]>> = {
  "qdevice-not-voting": ["qdevice-not-running"],
  "quorum-at-risk": ["no-margin"],
  "no-margin": ["quorum-at-risk", "default-cluster"],
};

/** Leaves a status of this version as it is. */
export function upgradeStatus(received: ReceivedStatus): StatusDocument {
  const status = withoutRepairs(withoutLeftoverQdevice(addMissingFields(received)));
  const { quorum } = status;
  return quorum === null ? addMissingDownReason(status) : { ...status, findings: addMissingFindings(status, quorum) };
}

/**
 * Versions up to 0.8.0 give repairs of the cluster without their checks: among the next steps of findings, and at the end
 * of the reason why corosync does not answer.
 */
function withoutRepairs(status: StatusDocument): StatusDocument {
  const { version, summary, findings } = status;
  if (!/^0\.[1-8]\./.test(version)) return status;
  return {
    ...status,
    summary: summary.replace(/[:,;] (then )?(re)?start (it|corosync)\b.*/, ""),
    findings: findings.map((finding) => (isAboutExporter(finding) ? finding : { ...finding, nextSteps: [] })),
  };
}

/** Versions up to 0.7.0 report every registration as a quorum device. */
function withoutLeftoverQdevice(status: StatusDocument): StatusDocument {
  const { quorum, config } = status;
  if (!quorum?.qdevice || !quorum.flags.includes("qdevice_registered")) return status;
  const isConfigured = isQdeviceConfigured(config?.quorum ?? {});
  if (countsAsQdevice({ isConfigured, isRegistered: true, votes: quorum.qdevice.votes })) return status;
  return { ...status, quorum: { ...quorum, qdevice: null } };
}

/** Version 0.6.0 has a code only for an exit that it saw. */
function addMissingDownReason(status: StatusDocument): StatusDocument {
  const { downReason, lastExit } = status;
  if (downReason !== undefined || lastExit === undefined) return status;
  return { ...status, downReason: exitCodeOf(lastExit.hasCrashed ?? undefined) };
}

/** Version 0.1.0 has sentences instead of findings, and its summary is about votes only. */
function addMissingFields(status: ReceivedStatus): StatusDocument {
  const { findings, summary, quorum, alertmanagers } = status;
  const unreachable = findings === undefined ? unreachableMemberNames(status) : [];
  return {
    ...status,
    nodeId: status.nodeId ?? nodeIdFromConfig(status),
    summary:
      quorum?.quorate === true && unreachable.length > 0 ? `${summary}, but all links to a member are down` : summary,
    findings: findings ?? [
      ...toFindings([detectUnreachableMembers(unreachable)]),
      ...(quorum?.causes ?? []).map(findingFromSentence),
    ],
    receivers:
      status.receivers ??
      alertmanagers.map(({ url, pending, error, sent, failed }) => ({
        kind: "alertmanager",
        name: url,
        pending,
        error,
        sent,
        failed,
      })),
  };
}

/**
 * Derives from the other fields the findings that versions up to 0.2.0 omit, and raises their "node-missing" to a
 * warning.
 */
function addMissingFindings({ findings, config, links }: StatusDocument, quorum: StatusQuorum): readonly Finding[] {
  const { quorate, blockedSince, nodeFailuresTolerated } = quorum;
  const view = partitionViewOf(quorum, findings);
  const reported = findings.map((finding): Finding =>
    hasCode(finding, "node-missing") ? { ...finding, severity: "warning" } : finding,
  );
  const derived = [
    ...toFindings([
      quorate ? undefined : noQuorumFinding,
      quorate && blockedSince !== null ? membershipStuckFinding : undefined,
      lacksOwnQdeviceVote(view) ? qdeviceNotVotingFinding : undefined,
    ]),
    ...redundancyFindings({
      view,
      nodeFailuresTolerated,
      nameOf: (nodeId) => displayName(config ?? undefined, nodeId),
      links,
      absences: [],
    }),
  ];
  const isNew = ({ code }: Finding<FindingCode>) =>
    !reported.some((each) => hasCode(each, code, ...(equivalentFindingCodes[code] ?? [])));
  return sortFindingsWorstFirst([...reported, ...derived.filter(isNew)]);
}

function nodeIdFromConfig({ config, nodeName }: ReceivedStatus): number | null {
  const id = config?.quorum["runtime.votequorum.this_node_id"];
  if (id !== undefined) return Number(id);
  return config?.nodes.find(({ name }) => name === nodeName)?.nodeId ?? null;
}

function findingFromSentence(message: string): Finding<FindingCode | "other"> {
  return message === RELOAD_REFUSED_MESSAGE
    ? { code: "reload-refused", severity: "warning", message, nextSteps: [] }
    : { code: "other", severity: "info", message, nextSteps: [] };
}

function unreachableMemberNames({ quorum, links }: ReceivedStatus): readonly string[] {
  return (quorum?.nodes ?? [])
    .filter(({ nodeId, state }) => {
      const toNode = links.filter((link) => link.nodeId === nodeId);
      return state === "member" && toNode.length > 0 && !toNode.some(({ connected }) => connected);
    })
    .map(({ name }) => name);
}
