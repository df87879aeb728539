// Decides whether this node is still the member that its alerts and messages are about.
import type { Instant } from "../../instant.ts";
import type { ClusterConfig, ConfiguredNode } from "../../state/cmap/cluster-config.ts";
import { isSameNode } from "../../state/cmap/config-edits.ts";
import { isConfDeleted } from "../../state/health/down-reason.ts";
import type { Change } from "../../state/quorum/change.ts";
import { FIRST_READ_MS, hasCmapAnswered } from "../../state/quorum/poll.ts";
import type { State } from "../../state/quorum/state.ts";
import { replacedByStockCluster, runsOnLoopback } from "../../state/quorum/stock-cluster.ts";
import { hasLasted, RESOLVE_AFTER_MS } from "./alert.ts";

/**
 * A node without its corosync.conf has left only after this time, so that a file that is being replaced ends nothing.
 * Prometheus' CorosyncQuorumLost outlasts the node's last sample by 3 minutes, and would page if the node's own alert
 * stopped inhibiting it earlier.
 */
const LEFT_AFTER_MS = 180_000 + RESOLVE_AFTER_MS;

export type LeavingReason =
  | "conf-deleted"
  /** corosync was reinstalled, and Debian's package has started its cluster of one node. */
  | "stock-cluster"
  | "other-cluster"
  /** Another node has written the journal, so the alerts and messages in it are not those of this node. */
  | "clone";

export interface Leaving {
  readonly reason: LeavingReason;
  readonly since: Instant;
  /** False while the node may only be under repair. */
  readonly isFinal: boolean;
  /** The configuration of the member that this node was. */
  readonly config: ClusterConfig | undefined;
}

/** Returns undefined while this node is the member that it was. A move and a clone show in one update only. */
export function detectLeaving(
  before: Leaving | undefined,
  changes: readonly Change[],
  state: State,
  now: Instant,
): Leaving | undefined {
  const { config, formerConfig } = state;
  const since = before?.since ?? now;
  const lasting = { since, isFinal: hasLasted({ since }, LEFT_AFTER_MS, now) };
  const replaced = replacedByStockCluster(state);
  if (isConfDeleted(state)) return { ...lasting, reason: "conf-deleted", config: replaced ?? config };
  if (replaced !== undefined) return { ...lasting, reason: "stock-cluster", config: replaced };

  const change = changes.findLast((each) => each.kind === "identity-changed");
  if (change === undefined || config === undefined || formerConfig === undefined) return undefined;
  const atOnce = { since: now, isFinal: true, config: formerConfig };
  const hasMoved = !isSameCluster(formerConfig, config);
  // A node that is added again can get a new ID or a new name. With both, it cannot be told from a clone.
  const isOtherNode = formerConfig.ownNodeId !== config.ownNodeId && ownName(formerConfig) !== ownName(config);
  if (change.isFromJournal && (hasMoved || isOtherNode)) return { ...atOnce, reason: "clone" };
  return hasMoved ? { ...atOnce, reason: "other-cluster" } : undefined;
}

/** A corosync that starts can report quorum before cmap shows its cluster. `config` is then still that of the last one. */
export function isIdentityPending(state: State, now: Instant): boolean {
  const { config, connectedAt } = state;
  return config !== undefined && !hasCmapAnswered(state) && !hasLasted({ since: connectedAt }, FIRST_READ_MS, now);
}

/** A cluster with a new name is the same one if this node has kept its ID, and a peer if it had any. */
function isSameCluster(a: ClusterConfig, b: ClusterConfig): boolean {
  const [before, after] = [peersOf(a), peersOf(b)];
  const hasKeptPeer = before.some((peer) => after.some((each) => isSameNode(peer, each)));
  const isRenamed = a.ownNodeId === b.ownNodeId && (hasKeptPeer || before.length === 0);
  return a.clusterName === b.clusterName || isRenamed;
}

function peersOf(config: ClusterConfig): readonly ConfiguredNode[] {
  return runsOnLoopback(config) ? [] : config.nodes.filter(({ nodeId }) => nodeId !== config.ownNodeId);
}

function ownName({ nodes, ownNodeId }: ClusterConfig): string {
  return nodes.find(({ nodeId }) => nodeId === ownNodeId)?.name ?? String(ownNodeId);
}
