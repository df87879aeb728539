// All that the judge knows: what was done to cluster and receivers, and what the receivers told people.
import type { Notification } from "../../../lab/monitoring.ts";

export type Condition =
  | "works"
  /** Quorate, but the token does not circulate. */
  | "token lost"
  | "stuck"
  | "no quorum"
  /** Killed or frozen. */
  | "crashed"
  /** Stopped cleanly, or the host is off. */
  | "stopped";

export interface NodeFacts {
  readonly corosync: Condition;
  /** Sorted by ID. Only the node itself while corosync does not run. */
  readonly members: readonly number[];
  /** Identifies the process that watches corosync. undefined while there is none. */
  readonly exporter: number | undefined;
  /** Whether an exporter runs, but corosync refuses it. */
  readonly isExporterBlind: boolean;
  readonly isExporterKilled: boolean;
  /** Whether it reaches no receiver. */
  readonly isUnplugged: boolean;
  /** Whether its requests to receivers neither arrive nor get an answer. */
  readonly hasHangingRequests: boolean;
  /** False while its configuration file is broken. */
  readonly hasReceivers: boolean;
  readonly isDiskFull: boolean;
  readonly isClockWrong: boolean;
  /** Whether the others have a node list without it. */
  readonly isRemoved: boolean;
  /** Whether another machine has taken its ID. */
  readonly isReplaced: boolean;
  /** A recording of a real cluster lacks it. */
  readonly model?: ModelFacts;
}

/** What only the simulation knows about a node. */
export interface ModelFacts {
  readonly host: "on" | "shut down" | "reset";
  /** As corosync has last declared it. False while it does not run. */
  readonly isQuorate: boolean;
  /** Differs from that only during a sync. */
  readonly hasEnoughVotes: boolean;
  /** The token can also be lost on a node without quorum. */
  readonly isTokenLost: boolean;
  readonly hasQdeviceVote: boolean;
  readonly isForced: boolean;
  readonly votes: Readonly<Record<"total" | "expected" | "needed", number>>;
}

/** What holds from `ms` until the next moment. */
export interface Moment {
  readonly ms: number;
  /** Node 1 first. */
  readonly nodes: readonly NodeFacts[];
  /** Names of the receivers that do not work. */
  readonly failing: readonly string[];
  readonly isQnetdDown: boolean;
  /** Whether something is being done to the cluster that is not planned work. */
  readonly hasFailure: boolean;
}

/** One notification about one alert. */
export interface Word {
  readonly ms: number;
  /** A later word with the same ID replaces it. */
  readonly id: string;
  readonly isOpen: boolean;
  readonly isCritical: boolean;
  readonly sender: number;
  /** The other nodes that it is about. */
  readonly peers: readonly number[];
  readonly text: string;
}

export interface Told {
  readonly name: string;
  readonly kind: "webhook" | "alertmanager" | "phone";
  /** Oldest first. */
  readonly words: readonly Word[];
  /** What it has received, but neither stored nor answered. A sender cannot tell these from words without an answer. */
  readonly lost: readonly Word[];
}

/** A request after which its sender has to wait. */
export interface Holdup {
  readonly ms: number;
  readonly sender: number;
  readonly receiver: string;
  readonly kind: "no answer" | "Retry-After";
}

export interface Recording {
  /** Oldest first. */
  readonly moments: readonly Moment[];
  readonly receivers: readonly Told[];
  readonly holdups: readonly Holdup[];
  readonly endMs: number;
}

/** The machine that replaces node3 is called node3b. */
export function nameOf(nodeId: number, isReplaced: boolean): string {
  return `node${nodeId}${isReplaced ? "b" : ""}`;
}

type NotifiedAlert = Omit<Notification["alerts"][number], "generatorURL">;

export function wordOf({ status, labels, annotations }: NotifiedAlert, ms: number): Word {
  const { alertname, severity, node_name = "", peer_name = "" } = labels;
  return {
    ms,
    id: `${node_name} ${alertname} ${peer_name}`.trim(),
    isOpen: status === "firing",
    isCritical: severity === "critical",
    sender: Number(/\d+/.exec(node_name)?.[0] ?? 0),
    peers: peer_name.match(/\d+/g)?.map(Number) ?? [],
    text: annotations["description"] ?? "",
  };
}

/** For people: what changed and what was told, in order. */
export function describeRecording({ moments, receivers }: Recording): string {
  const changes = moments.flatMap((moment, index) => {
    const before = linesOf(moments[index - 1] ?? moment);
    return linesOf(moment)
      .filter((line) => !before.includes(line))
      .map((line) => ({ ms: moment.ms, line }));
  });
  const told = receivers.flatMap(({ name, words }) =>
    words.map(({ ms, isOpen, id }) => ({ ms, line: `    ${name}: ${isOpen ? "firing" : "resolved"} ${id}` })),
  );
  return [...changes, ...told]
    .sort((a, b) => a.ms - b.ms)
    .map(({ ms, line }) => `${(ms / 1_000).toFixed(1)} s ${line}`)
    .join("\n");
}

function linesOf({ nodes, failing }: Moment): readonly string[] {
  const ofNodes = nodes.map((node, index) =>
    [
      `${nameOf(index + 1, node.isReplaced)}: ${node.corosync} [${node.members.join(" ")}]`,
      node.isRemoved && "removed",
      node.exporter === undefined && (node.isExporterBlind ? "blind exporter" : "no exporter"),
      node.isUnplugged && "unplugged",
      node.hasHangingRequests && "requests hang",
      node.isDiskFull && "disk full",
      node.isClockWrong && "clock wrong",
    ]
      .filter(Boolean)
      .join(", "),
  );
  return [...ofNodes, `failing receivers: ${failing.join(", ") || "none"}`];
}
