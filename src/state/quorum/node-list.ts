// Follows corosync's node list while nodes are added, replaced and removed, and while a reload is refused.
import type { Instant } from "../../instant.ts";
import type { ClusterConfig } from "../cmap/cluster-config.ts";
import { configEdits, isSameNode } from "../cmap/config-edits.ts";
import type { Change, ClusterIdentity } from "./change.ts";
import type { State } from "./state.ts";
import { isStockConfig } from "./stock-cluster.ts";

export function applyConfig(state: State, read: ClusterConfig, at: Instant): State {
  const config = runningConfig(state.config, read);
  const isSame = changedIdentity(state.config, config) === undefined;
  // The node was removed from its cluster while running. Keep the last known names.
  const isUnlisted = isSame && listsOwnNode(state.config) && config.ownNodeId !== undefined && !listsOwnNode(config);
  const names: Record<number, string> = { ...(isSame && state.names) };
  for (const { nodeId, name } of config.nodes) names[nodeId] = name;
  return {
    ...state,
    ...(!isUnlisted && { config, configAt: at, expectedVotesAtConfig: state.known.expectedVotes }),
    ...(!isSame && { known: { ...state.known, settledExpectedVotes: undefined } }),
    formerConfig: formerConfigOf(state, config),
    names,
    isUnlisted,
  };
}

function formerConfigOf({ config, formerConfig }: State, next: ClusterConfig): ClusterConfig | undefined {
  const wasStock = isStockConfig(config);
  if (wasStock && formerConfig !== undefined) return formerConfig;
  // The first node of a real cluster "debian" has the same identity as the stock cluster.
  const isReplaced = changedIdentity(config, next) !== undefined || wasStock !== isStockConfig(next);
  return isReplaced ? config : formerConfig;
}

/** The first configuration that is read is not reported as a change. */
export function configChanges(before: State, after: State, at: Instant): readonly Change[] {
  const identities = changedIdentity(before.config, after.config);
  if (identities === undefined) return [...addedNodes(before, after, at), ...editedSettings(before, after, at)];
  const isFromJournal = before.configAt === undefined;
  // cmap can show a restarted corosync before votequorum is connected again. The last connection was then to the old one.
  const since = after.connection.kind === "disconnected" ? at : after.connectedAt;
  return [{ kind: "identity-changed", ...identities, isFromJournal, at, since }];
}

function changedIdentity(
  from: ClusterConfig | undefined,
  to: ClusterConfig | undefined,
): { readonly previous: ClusterIdentity; readonly current: ClusterIdentity } | undefined {
  if (from?.ownNodeId === undefined || to?.ownNodeId === undefined) return undefined;
  // An empty cluster name does not count as a change: a reload can delete it from cmap while corosync keeps using it.
  const areNamed = from.clusterName !== "" && to.clusterName !== "";
  const isOtherCluster = areNamed && from.clusterName !== to.clusterName;
  if (!isOtherCluster && from.ownNodeId === to.ownNodeId) return undefined;
  return {
    previous: { clusterName: from.clusterName, nodeId: from.ownNodeId },
    current: { clusterName: to.clusterName, nodeId: to.ownNodeId },
  };
}

function addedNodes(before: State, after: State, at: Instant): readonly Change[] {
  const from = before.config?.nodes ?? [];
  const to = after.config?.nodes ?? [];
  if (from === to || from.length === 0) return [];
  return to
    .filter((node) => !from.some((earlier) => isSameNode(earlier, node)))
    .map(({ nodeId, name }) => ({
      kind: "node-added",
      nodeId,
      nodeName: name,
      isMember: after.known.members?.includes(nodeId) === true,
      at,
    }));
}

/** Reports nothing if it is unknown when the configuration changed: at some time while no exporter ran. */
function editedSettings(before: State, after: State, at: Instant): readonly Change[] {
  const { config: from, configAt: readAt } = before;
  const { config: to, startedAfter } = after;
  // A new corosync process has read the file at its start.
  const isRestarted = startedAfter !== undefined && startedAfter.monotonicMs > (readAt?.monotonicMs ?? -Infinity);
  const since = isRestarted ? startedAfter : readAt;
  if (from === undefined || to === undefined || from === to || since === undefined || to.isReloadFailed) return [];
  return (
    configEdits(from, to)
      // A refused reload can have deleted keys from cmap, and their return is no edit.
      .filter(({ action }) => from.isReloadFailed !== true || action === "removed")
      .map((edit) => ({ kind: "config-changed", ...edit, at, since }))
  );
}

/**
 * After a refused reload, restores the missing settings from the last known configuration. corosync deletes the keys that
 * the new file lacks from cmap before it validates the file, but keeps running with the old settings.
 */
function runningConfig(last: ClusterConfig | undefined, read: ClusterConfig): ClusterConfig {
  if (read.isReloadFailed !== true || !last || !hasOnlyDeletedKeys(last, read)) return read;
  return {
    ...read,
    clusterName: last.clusterName,
    configVersion: last.configVersion,
    transport: last.transport,
    links: last.links,
    linkPriorities: last.linkPriorities,
    isAuthenticated: last.isAuthenticated,
    nodes: last.nodes,
    hasQdevice: last.hasQdevice,
    quorum: { ...last.quorum, ...read.quorum },
  };
}

/**
 * Whether `read` is `last` with some keys deleted, which is all that a refused reload does. A new value means that
 * another reload was accepted in between.
 */
function hasOnlyDeletedKeys(last: ClusterConfig, read: ClusterConfig): boolean {
  const { configVersion = last.configVersion } = read;
  return (
    configVersion === last.configVersion &&
    read.nodes.every(({ nodeId, name, addresses }) =>
      last.nodes.some(
        (node) =>
          node.nodeId === nodeId &&
          [node.name, String(nodeId)].includes(name) &&
          addresses.every((address) => node.addresses.includes(address)),
      ),
    )
  );
}

function listsOwnNode(config: ClusterConfig | undefined): boolean {
  return config?.nodes.some(({ nodeId }) => nodeId === config.ownNodeId) === true;
}
