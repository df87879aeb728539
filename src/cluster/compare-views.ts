// The state of the whole cluster, from what each of its nodes sees.
import { hasFinding } from "../api/findings.ts";
import { hasRisk, type Health, ringRisks } from "../api/health.ts";
import type { StatusDocument } from "../api/status.ts";
import type { FindingCode } from "../health/explain.ts";
import { type Severity, severities } from "../health/finding.ts";
import { compareSettings, type SettingsCode } from "./compare-settings.ts";
import {
  type Conclusion,
  groupByValue,
  namesOf,
  type NodeStatus,
  type View,
  viewsOf,
} from "./compare.ts";
import { memberIds } from "./members.ts";

export type ClusterCode =
  | FindingCode
  | SettingsCode
  | "split-brain"
  | "no-quorum"
  | "partitioned"
  | "membership-changing"
  | "no-answer"
  | "no-margin";

export interface ClusterState {
  readonly health: Health;
  readonly headline: string;
  /** The most severe first. Unless the health is OK, the first one is the headline. */
  readonly conclusions: readonly Conclusion<ClusterCode>[];
}

type Concluded = Conclusion<ClusterCode> | undefined;

/** @param first the status that the list of nodes is from */
export function compareViews(
  nodes: readonly NodeStatus[],
  first: StatusDocument,
): ClusterState {
  const views = viewsOf(nodes);
  if (views.length === 0) {
    const headline =
      nodes.length === 0
        ? "the exporter does not know the nodes of the cluster yet"
        : "no exporter sees corosync";
    return { health: "UNKNOWN", headline, conclusions: [] };
  }
  const conclusions = conclude(nodes, views);
  const [worst] = conclusions;
  if (worst === undefined || worst.severity === "info") {
    return {
      health: "OK",
      headline:
        nodes.length === 1
          ? first.summary
          : `${nodes.length} nodes agree: ${first.summary}`,
      conclusions,
    };
  }
  const health = worst.severity === "critical" ? "CRITICAL" : "WARNING";
  return { health, headline: worst.text, conclusions };
}

function conclude(
  nodes: readonly NodeStatus[],
  views: readonly View[],
): readonly Conclusion<ClusterCode>[] {
  const quorate = views.filter(({ quorum }) => quorum.quorate);
  const inquorate = views.filter(({ quorum }) => !quorum.quorate);
  const stuck = quorate.filter(({ quorum }) => quorum.blockedSince !== null);
  const withoutToken = quorate.filter(({ status }) =>
    hasFinding(status, "token-lost"),
  );
  const notReloaded = views.filter(({ status }) =>
    hasFinding(status, "reload-refused"),
  );
  return [
    splitBrain(views),
    onNodes(inquorate, "no-quorum", "critical", "no quorum"),
    onNodes(
      stuck,
      "membership-stuck",
      "critical",
      "cluster membership is stuck",
    ),
    onNodes(
      withoutToken,
      "token-lost",
      "critical",
      "the token is lost, and services are blocked",
    ),
    onNodes(
      views.filter(isPending),
      "quorum-pending",
      "critical",
      "quorum is undecided",
    ),
    differentMembers(views),
    noAnswer(nodes, quorate),
    deviceNotVoting(quorate),
    noMargin(quorate),
    onNodes(
      notReloaded,
      "reload-refused",
      "warning",
      "corosync refused the last reload",
    ),
    ...compareSettings(nodes),
    ...ringRisks.map((risk) => {
      const affected = quorate.filter(({ status }) => hasRisk(status, risk));
      return onNodes(affected, risk.code, "warning", `${risk.text}, as seen`);
    }),
  ]
    .filter((conclusion) => conclusion !== undefined)
    .sort(
      (a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity),
    );
}

function onNodes(
  affected: readonly View[],
  code: ClusterCode,
  severity: Severity,
  what: string,
): Concluded {
  if (affected.length === 0) return undefined;
  return { code, severity, text: `${what} on ${namesOf(affected)}` };
}

export function splitBrain(views: readonly View[]): Concluded {
  const quorate = views.filter(
    (view) => view.quorum.quorate && !isPending(view),
  );
  const isSplit = quorate.some((a) => quorate.some((b) => areApart(a, b)));
  if (!isSplit) return undefined;
  return {
    code: "split-brain",
    severity: "critical",
    text: "split brain: several partitions have quorum",
  };
}

/** Partitions have no member in common. Views that overlap are from before and after a membership change. */
function differentMembers(views: readonly View[]): Concluded {
  const membersOf = ({ quorum }: View) => memberIds(quorum).join();
  const sides = groupByValue(views, membersOf).map(({ items }) =>
    namesOf(items),
  );
  if (sides.length < 2) return undefined;
  const isSettled = views.every((a) =>
    views.every((b) => membersOf(a) === membersOf(b) || areApart(a, b)),
  );
  if (isSettled) {
    return {
      code: "partitioned",
      severity: "critical",
      text: `${sides.length} partitions: ${sides.join(" / ")}`,
    };
  }
  return {
    code: "membership-changing",
    severity: "warning",
    text: `the nodes disagree about the membership: ${sides.join(" / ")}`,
    advice:
      "Nodes are probably joining or leaving: run this again in a moment.",
  };
}

function areApart(a: View, b: View): boolean {
  const members = new Set(memberIds(a.quorum));
  return a !== b && !memberIds(b.quorum).some((id) => members.has(id));
}

function noAnswer(
  nodes: readonly NodeStatus[],
  quorate: readonly View[],
): Concluded {
  const silent = nodes.filter(({ status }) => !status?.quorum);
  if (silent.length === 0) return undefined;
  const mayBeQuorate =
    quorate.length === 0 && silent.some(({ status }) => status === null);
  const caveat = mayBeQuorate
    ? "there may be quorum, so run this there as well"
    : '"?" means unknown, not down';
  return {
    code: "no-answer",
    severity: "warning",
    text: `no answer from ${namesOf(silent)}: ${caveat}`,
  };
}

/** The device withholds its vote from nodes without quorum on purpose. */
function deviceNotVoting(quorate: readonly View[]): Concluded {
  if (quorate.every(({ quorum }) => quorum.qdevice === null)) return undefined;
  const affected = quorate.filter(({ quorum }) => !quorum.qdevice?.voting);
  return onNodes(
    affected,
    "qdevice-not-voting",
    "warning",
    "the quorum device does not vote",
  );
}

function noMargin(quorate: readonly View[]): Concluded {
  if (quorate.every(({ quorum }) => quorum.nodeFailuresTolerated > 0))
    return undefined;
  return {
    code: "no-margin",
    severity: "warning",
    text: "the next failure stops the cluster",
  };
}

function isPending({ status }: View): boolean {
  return hasFinding(status, "quorum-pending");
}
