// Decides which nodes report an incident to webhooks. A webhook does not merge notifications as Alertmanager does, and
// a node cannot know whether another node has reached the webhook. So the two members with the lowest IDs report. The
// number of messages then does not grow with the cluster, and an incident is still reported if one exporter is dead.
import type { State } from "../../state/quorum/state.ts";
import type { PeerNode } from "./alert.ts";
import { hasCorosyncFailed } from "./corosync-failures.ts";

const WEBHOOK_REPORTER_COUNT = 2;

/**
 * Whether this node is a reporter, which sends the alerts of its partition to webhooks. A node also counts as a
 * reporter if it does not know its own ID, or if its corosync has crashed or hangs.
 */
export function isWebhookReporter(state: State): boolean {
  const { infos, config, known } = state;
  const ownId = infos[0]?.nodeId ?? config?.ownNodeId;
  if (ownId === undefined || hasCorosyncFailed(state)) return true;
  return reporterNodeIds([ownId, ...(known.members ?? [])]).includes(ownId);
}

/** Whether all reporters of the previous membership are among the nodes that have just vanished. */
export function haveReportersVanished({ known }: State, vanished: readonly PeerNode[]): boolean {
  const vanishedIds = vanished.map(({ nodeId }) => nodeId);
  const reporters = reporterNodeIds([...vanishedIds, ...(known.members ?? [])]);
  return vanished.length > 0 && reporters.every((nodeId) => vanishedIds.includes(nodeId));
}

function reporterNodeIds(members: readonly number[]): readonly number[] {
  return [...new Set(members)].sort((a, b) => a - b).slice(0, WEBHOOK_REPORTER_COUNT);
}
