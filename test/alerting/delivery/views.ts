// How a cluster of one node looks to a `--notify.url`, with and without quorum.
import type { ClusterView } from "../../../src/alerting/messages/view.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, healthy } from "../../helpers/events.ts";

const self = { nodeId: 1, subject: "node/1", name: "node1", isMember: true };
export const working: ClusterView = {
  clusterName: "shop",
  self,
  nodes: [self],
  quorum: currentQuorumState(healthy, at(1_000)),
  isWorking: true,
  isSteady: true,
  downSinceMs: undefined,
  isLossDeclared: false,
  absent: [],
  stopped: [],
  symptoms: [],
};
export const lost: ClusterView = {
  ...working,
  isWorking: false,
  isSteady: false,
  symptoms: [{ ...self, kind: "no-quorum", firingSinceMs: 0 }],
};
