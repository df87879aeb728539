// The status of each node of a cluster of five, pve1 to pve5.
import assert from "node:assert/strict";
import type { StatusConfig, StatusDocument, StatusQuorum } from "../../src/api/status.ts";
import { upgradeStatus } from "../../src/api/upgrade-status.ts";
import type { NodeStatus } from "../../src/commands/cluster/compare.ts";
import type { FindingCode } from "../../src/state/health/table.ts";
import type { Finding, Severity } from "../../src/state/health/finding.ts";
import { partition, quorate } from "./statuses.ts";

export const NODE_IDS = [1, 2, 3, 4, 5];
export const TOTEM = { tokenTimeoutSeconds: 3, consensusTimeoutSeconds: 3.6, transport: "knet", links: [0] };

/** From only the fields of version 0.1.0. */
export function seenBy(ownId: number, members: readonly number[] = NODE_IDS): StatusDocument {
  const { time, summary, quorum, counters } = members.length > 2 ? quorate : partition;
  assert.ok(quorum);
  return upgradeStatus({
    version: "0.1.0",
    time,
    clusterName: "shop",
    nodeName: `pve${ownId}`,
    up: true,
    summary,
    quorum: {
      ...quorum,
      totalVotes: members.length,
      nodes: quorum.nodes.map((node) => ({ ...node, state: members.includes(node.nodeId) ? "member" : "dead" })),
    },
    config: { version: 7, nodes: nodeList((id) => `127.0.0.${id}`), quorum: {} },
    links: [],
    counters,
    alertmanagers: [],
    problems: [],
  });
}

export function nodeList(addressOf: (nodeId: number) => string): StatusConfig["nodes"] {
  return NODE_IDS.map((nodeId) => ({ nodeId, name: `pve${nodeId}`, addresses: [addressOf(nodeId)] }));
}

export function withConfig(status: StatusDocument, changes: Partial<StatusConfig>): StatusDocument {
  assert.ok(status.config);
  return { ...status, config: { ...status.config, ...changes } };
}

export function withQuorum(status: StatusDocument, changes: Partial<StatusQuorum>): StatusDocument {
  assert.ok(status.quorum);
  return withFacts(status, { quorum: { ...status.quorum, ...changes } });
}

/** Derives the findings again. */
export function withFacts({ findings, ...status }: StatusDocument, changes: Partial<StatusDocument>): StatusDocument {
  assert.ok(findings);
  return upgradeStatus({ ...status, ...changes });
}

export function clusterOf(statusOf: (nodeId: number) => StatusDocument): readonly NodeStatus[] {
  return NODE_IDS.map((nodeId) => ({ nodeId, name: `pve${nodeId}`, status: statusOf(nodeId) }));
}

export function findingOf(code: FindingCode, severity: Severity = "warning"): Finding {
  return { code, severity, message: "Any wording.", nextSteps: [] };
}
