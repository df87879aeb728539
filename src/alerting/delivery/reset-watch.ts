// Finds out whether the cluster works elsewhere, while corosync has not been started here since a reset. pcs leaves every
// fenced node like that, which is urgent only if no other node is known to work.
import { conditionOfAnswer } from "../../api/verdict.ts";
import { isDownSinceReset } from "../../state/health/down-reason.ts";
import type { State } from "../../state/quorum/state.ts";
import { isWorking } from "../../state/verdict/condition.ts";
import { noPeersAfterReset, type PeersAfterReset } from "../rules/availability.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** A fenced node can stay out for months, so it asks rarely. */
const QUERY_INTERVAL_MS = 15_000;
/** While its page comes due, it asks more often, so that the page names the nodes that have booted by then. */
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
