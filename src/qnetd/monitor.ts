// Tracks the clusters that use the quorum device. corosync-qnetd forgets a cluster when its last node disconnects, so
// disconnected clusters are remembered here.
import type { Log } from "../runtime/log.ts";
import { errorText } from "../text.ts";
import { type Cluster, disconnectedNode } from "./cluster.ts";

interface QnetdMonitorDeps {
  /** Saves the known clusters. It is called after each query, and when a cluster is forgotten. */
  readonly store: (clusters: readonly Cluster[]) => void;
  /** Asks corosync-qnetd for the connected clusters. Rejects with a message for operators. */
  readonly ask: () => Promise<readonly Cluster[]>;
  readonly log: Log;
  readonly nowMs: () => number;
}

export interface QnetdMonitor {
  /** Queries corosync-qnetd, unless a query is still pending. Call it every `POLL_INTERVAL_MS`. */
  readonly poll: () => Promise<void>;
  /** The known clusters, or undefined if corosync-qnetd did not answer within the last 10 s. */
  readonly clusters: () => readonly Cluster[] | undefined;
  readonly summary: () => string;
  /** Adds the clusters from the journal, which may be read after the first queries. */
  readonly restore: (saved: readonly Cluster[]) => void;
  /** Removes a cluster, or returns an error message if it is unknown. A connected cluster reappears at the next poll. */
  readonly forget: (name: string) => string | undefined;
}

export const POLL_INTERVAL_MS = 5_000;
const MAX_REPLY_AGE_MS = 2 * POLL_INTERVAL_MS;
/** How many disconnected clusters are remembered. */
const MAX_DISCONNECTED_CLUSTERS = 1_000;

export function createQnetdMonitor(deps: QnetdMonitorDeps): QnetdMonitor {
  const { store, ask, log, nowMs } = deps;
  let known: readonly Cluster[] = [];
  /** When the last answered query was sent. */
  let askedMs = -Infinity;
  let problem = "";
  let isAsking = false;
  let wasUp: boolean | undefined;

  const isUp = () => nowMs() - askedMs <= MAX_REPLY_AGE_MS;

  async function update(): Promise<void> {
    const startMs = nowMs();
    isAsking = true;
    problem = "the query timed out";
    try {
      const connected = await ask();
      known = [...connected, ...disconnectedClusters(known, connected)];
      askedMs = startMs;
    } catch (error) {
      problem = errorText(error);
    }
    isAsking = false;
    store(known);
  }

  return {
    async poll(): Promise<void> {
      if (!isAsking) await update();
      if (isUp() === wasUp) return;
      wasUp = isUp();
      if (wasUp) log.info("corosync-qnetd answers");
      else log.warn({ error: problem }, "corosync-qnetd does not answer");
    },
    clusters: () => (isUp() ? known : undefined),
    summary: () =>
      isUp()
        ? `corosync-qnetd answers: ${known.length} clusters, ${known.filter(isDisconnected).length} not connected`
        : `corosync-qnetd does not answer: ${problem}`,
    restore(saved) {
      known = [...known, ...disconnectedClusters(saved, known)];
    },
    forget(name: string): string | undefined {
      const others = known.filter((cluster) => cluster.name !== name);
      if (others.length === known.length) {
        const names = known.map((cluster) => cluster.name).join(", ");
        return `Cluster "${name}" is unknown. Known: ${names || "none"}`;
      }
      known = others;
      store(known);
      return undefined;
    },
  };
}

function isDisconnected({ nodes }: Cluster): boolean {
  return nodes.every(({ isConnected }) => !isConnected);
}

/** The clusters that are no longer connected, most recent first. */
function disconnectedClusters(known: readonly Cluster[], connected: readonly Cluster[]): readonly Cluster[] {
  const connectedNames = new Set(connected.map(({ name }) => name));
  return known
    .filter(({ name }) => !connectedNames.has(name))
    .slice(0, MAX_DISCONNECTED_CLUSTERS)
    .map(({ name, nodes }) => ({ name, nodes: nodes.map(({ nodeId }) => disconnectedNode(nodeId)) }));
}
