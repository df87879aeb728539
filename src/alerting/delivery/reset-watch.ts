// Finds out whether the cluster works elsewhere, while corosync has not been started here since a reset. pcs leaves every
// fenced node like that, which is urgent only if no other node has quorum.
import { isDownSinceReset } from "../../state/health/down-reason.ts";
import type { State } from "../../state/quorum/state.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** A fenced node can stay out for months, so it asks rarely while the cluster works without it. */
const QUERY_INTERVAL_MS = 15_000;
const CONFIRM_INTERVAL_MS = 3_000;

/** What the other exporters have answered last. One that did not answer is no evidence. */
interface PeersAfterReset {
  readonly hasQuoratePeer: boolean;
  /** The other nodes on which corosync has not been started since their boot. */
  readonly notStartedIds: readonly number[];
}

interface ResetWatch {
  /** Call after each batch of events. Asks the other nodes if the interval has passed. */
  readonly update: (state: State) => void;
  readonly current: () => PeersAfterReset;
}

const noAnswers: PeersAfterReset = { hasQuoratePeer: false, notStartedIds: [] };

export function createResetWatch({ askStatus, nowMs, onError }: Omit<PeerWatchDeps, "receivers">): ResetWatch {
  let peers = noAnswers;
  let nextQueryMs = -Infinity;

  async function ask(nodeIds: readonly number[]): Promise<void> {
    nextQueryMs = Infinity;
    const statuses = await Promise.all(nodeIds.map((nodeId) => askStatus(nodeId).catch(() => undefined)));
    peers = {
      hasQuoratePeer: statuses.some((status) => status?.quorum?.quorate === true),
      notStartedIds: nodeIds.filter((_, index) => statuses[index]?.downReason === "not-started"),
    };
    nextQueryMs = nowMs() + (peers.hasQuoratePeer ? QUERY_INTERVAL_MS : CONFIRM_INTERVAL_MS);
  }

  return {
    update(state) {
      const { config } = state;
      if (config === undefined || !isDownSinceReset(state)) peers = noAnswers;
      else if (nowMs() >= nextQueryMs) {
        const nodeIds = (config.discoveredNodes ?? config.nodes).map(({ nodeId }) => nodeId);
        ask(nodeIds.filter((nodeId) => nodeId !== config.ownNodeId)).catch(onError);
      }
    },
    current: () => peers,
  };
}
