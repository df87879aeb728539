// After this host has been reset, and until corosync is started on it, asks the other nodes whether the cluster works
// there. With pcs, corosync does not start at boot by default, so every fenced node ends up in that state. The state
// calls for a page only if the cluster is not known to work on any other node.
import { conditionOfAnswer } from "../../api/verdict.ts";
import { isDownSinceReset } from "../../state/health/down-reason.ts";
import type { State } from "../../state/quorum/state.ts";
import { isWorking } from "../../state/verdict/condition.ts";
import { noPeersAfterReset, type PeersAfterReset } from "../rules/availability.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** A fenced node can stay out of the cluster for months, so it queries the others only this often. */
const QUERY_INTERVAL_MS = 15_000;
/**
 * If no peer is known to work, this node is about to page. It then uses this shorter interval, for up to
 * `CONFIRM_FOR_MS` after its first query, so that the page names all nodes that have booted by the time it is sent.
 */
const CONFIRM_INTERVAL_MS = 3_000;
const CONFIRM_FOR_MS = 180_000;

interface ResetWatch {
  /** Call after each batch of events. Asks the other nodes if the interval has passed. */
  readonly update: (state: State) => void;
  readonly current: () => PeersAfterReset;
}

export function createResetWatch({ askStatus, nowMs, onError }: Omit<PeerWatchDeps, "receivers">): ResetWatch {
  let peers = noPeersAfterReset;
  let nextQueryMs = -Infinity;
  let firstAskedMs: number | undefined;

  async function ask(nodeIds: readonly number[]): Promise<void> {
    nextQueryMs = Infinity;
    const confirmUntilMs = (firstAskedMs ??= nowMs()) + CONFIRM_FOR_MS;
    const statuses = await Promise.all(nodeIds.map((nodeId) => askStatus(nodeId).catch(() => null)));
    const conditions = statuses.map(conditionOfAnswer);
    peers = {
      hasWorkingPeer: conditions.some(isWorking),
      unansweredIds: nodeIds.filter((_, index) => conditions[index] === "unanswered"),
      notStartedIds: nodeIds.filter((_, index) => statuses[index]?.downReason === "not-started"),
    };
    const isConfirming = !peers.hasWorkingPeer && nowMs() < confirmUntilMs;
    nextQueryMs = nowMs() + (isConfirming ? CONFIRM_INTERVAL_MS : QUERY_INTERVAL_MS);
  }

  return {
    update(state) {
      const { config } = state;
      if (config === undefined || !isDownSinceReset(state)) peers = noPeersAfterReset;
      else if (nowMs() >= nextQueryMs) {
        const nodeIds = (config.discoveredNodes ?? config.nodes).map(({ nodeId }) => nodeId);
        ask(nodeIds.filter((nodeId) => nodeId !== config.ownNodeId)).catch(onError);
      }
    },
    current: () => peers,
  };
}
