// Labels and text of the alerts.
import type { Change, RecordedChange } from "../quorum/change.ts";
import type { Instant } from "../quorum/corosync-event.ts";
import { type Current, current } from "../quorum/current.ts";
import { causes, missing, summary } from "../quorum/explain.ts";
import { identity } from "../quorum/names.ts";
import type { State } from "../quorum/state.ts";
import { dateText } from "../text.ts";
import { explainMissing, explainReset } from "../why/alone.ts";

export type Labels = Readonly<Record<string, string>>;

export interface Annotations {
  readonly summary: string;
  readonly description: string;
  readonly runbook_url?: string;
}

/** Severity and summary. They are the same for all nodes, so that they are common to the group. */
const kinds = {
  CorosyncQuorumLost: ["critical", "A cluster node has lost quorum."],
  CorosyncMembershipStuck: ["critical", "A change of members does not end."],
  CorosyncNodeReset: ["warning", "A cluster node was reset."],
  CorosyncTestAlert: ["info", "This is a test."],
} as const;

const RUNBOOKS =
  "https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks";

/** Returns undefined until corosync has told the name of the cluster. */
export function alertLabels(
  state: State,
  externalLabels: Labels,
  alertname: keyof typeof kinds,
): Labels | undefined {
  const { config } = state;
  const { clusterName, nodeName } = identity(state);
  const [severity] = kinds[alertname];
  // Two clusters without a name must not look like one.
  const [first = { name: nodeName, addresses: [] }] = config?.nodes ?? [];
  const labels = {
    ...(config && { cluster_name: [first.name, ...first.addresses].join(" ") }),
    ...externalLabels,
    ...(clusterName !== "" && { cluster_name: clusterName }),
    node_name: nodeName,
    alertname,
    severity,
    source: "node",
  };
  return "cluster_name" in labels ? labels : undefined;
}

/** What an alert says is derived from this. */
export interface Facts {
  readonly state: State;
  readonly now: Instant;
  /** The newest changes of this node, oldest first. */
  readonly history: readonly RecordedChange[];
}

/** @param details of a reset. Votes read before `beganAt` are outdated. */
export function annotate(
  name: Exclude<keyof typeof kinds, "CorosyncTestAlert">,
  labels: Labels,
  facts: Facts,
  {
    beganAt,
    details,
  }: { beganAt?: Instant | undefined; details?: string | undefined } = {},
): Annotations {
  const node = `Node ${labels["node_name"]} of cluster ${labels["cluster_name"]}`;
  const quorum = current(facts.state, facts.now);
  const description = {
    CorosyncQuorumLost: () => describeLoss(node, facts, quorum, beganAt),
    CorosyncMembershipStuck: () => describeStuck(node, quorum?.blockedSince),
    CorosyncNodeReset: () => `${node} ${details ?? "was reset."}`,
  }[name]();
  return {
    summary: kinds[name][1],
    description,
    runbook_url: `${RUNBOOKS}/${name}.md`,
  };
}

function describeLoss(
  node: string,
  { state, now, history }: Facts,
  quorum: Current | undefined,
  lostAt: Instant | undefined,
): string {
  if (quorum === undefined) {
    return `${node} lost quorum, and now corosync does not answer.`;
  }
  const polledMs = state.polledAt?.monotonicMs ?? 0;
  if (lostAt !== undefined && polledMs < lostAt.monotonicMs) {
    return `${node} has lost quorum.`;
  }
  const absent = missing(quorum);
  // Nobody remembers the IDs of nodes without a name.
  const names = absent.map((name) => {
    const { nodes = [] } = state.config ?? {};
    const node = nodes.find(({ nodeId }) => String(nodeId) === name);
    return node ? `${name} (${node.addresses.join(" ")})` : name;
  });
  return [
    `${node}: ${summary(quorum)}.`,
    ...(quorum.quorate
      ? []
      : ["Its services are blocked, and it may be fenced."]),
    ...(absent.length === 0 ? [] : [`Missing: ${names.join(", ")}.`]),
    ...explainMissing(absent, state, history),
    ...causes(state, quorum, now),
  ].join(" ");
}

function describeStuck(node: string, since: Instant | undefined): string {
  return since === undefined
    ? `${node}: the change of members has ended.`
    : `${node}: a change of members began at ${dateText(since.realtimeMs)} UTC and does not end. What needs the cluster is blocked, even if corosync reports quorum, and nodes may be reset.`;
}

/** What the node itself knows. @param lossMs when it lost quorum before, if it did */
export function describeReset(
  boot: Change,
  lossMs: number | undefined,
  { state, history }: Facts,
): string {
  return [
    `was reset after ${dateText((boot.since ?? boot.at).realtimeMs)} UTC: it booted without having been shut down.`,
    ...(lossMs === undefined
      ? []
      : [`It had lost quorum at ${dateText(lossMs)} UTC.`]),
    explainReset(state, history),
  ].join(" ");
}
