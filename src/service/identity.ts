// The cluster and node identity for GET /api/v1/status?view=messages. All peers request it at once when an alert fires,
// so it skips the analysis that the full status needs.
import type { NodeIdentity } from "../api/identity.ts";
import { ownClusterAndNodeName } from "../state/quorum/names.ts";
import type { State } from "../state/quorum/state.ts";

export function nodeIdentity(state: State): NodeIdentity {
  const { clusterName, nodeName } = ownClusterAndNodeName(state);
  const nodes = state.config?.nodes.map(({ addresses }) => ({ addresses }));
  return {
    clusterName: clusterName || null,
    nodeName: nodeName || null,
    nodeId: state.infos[0]?.nodeId ?? state.config?.ownNodeId ?? null,
    config: nodes === undefined ? null : { nodes },
  };
}
