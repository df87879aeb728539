// Journals written as short lines. A node's name ends with its ID: n1, node2.
import assert from "node:assert/strict";
import { parseEvent } from "../../src/api/events.ts";
import type { TotemSettings } from "../../src/state/cmap/cluster-config.ts";
import type { ChangeKind } from "../../src/state/quorum/change.ts";
import { isKnownEvent } from "../../src/state/quorum/recorded-event.ts";
import { nodesBootedAfterFault } from "../../src/why/causes/fault.ts";
import type { Incident } from "../../src/why/incidents/incidents.ts";
import type { ClusterRecords, NodeJournal, NodeNameLookup, NodeRecord } from "../../src/why/records.ts";

/** Among the fields, `since` is in seconds too, and `nodeId` follows from `nodeName`. */
export type Lines = readonly (readonly [
  seconds: number,
  kind: ChangeKind,
  fields?: Readonly<Record<string, unknown>>,
])[];

/** By node name. `null`: its exporter does not answer. */
export type Nodes = Readonly<Record<string, Lines | null>>;

export const START_MS = Date.parse("2026-01-31T12:00:00Z");

export const ended = { call: "votequorum_dispatch", code: "CS_ERR_LIBRARY" };
export const hung = { call: "votequorum_getinfo", code: "TIMEOUT" };

export function recorded(lines: Lines): NodeJournal {
  return lines.map(([seconds, kind, fields = {}], index) => {
    const { since, nodeName } = fields;
    const parsed = parseEvent({
      id: index + 1,
      time: timeOf(seconds),
      kind,
      ...fields,
      ...(typeof since === "number" && { since: timeOf(since) }),
      ...(typeof nodeName === "string" && { nodeId: idOf(nodeName) }),
    });
    assert.ok(parsed.isValid && isKnownEvent(parsed.value), `invalid ${kind}`);
    return parsed.value;
  });
}

export function timeOf(seconds: number): string {
  return new Date(START_MS + Math.round(seconds * 1000)).toISOString();
}

export function idOf(name: string): number {
  return Number(/\d+$/.exec(name)?.[0]);
}

export function totemOf(tokenSeconds: number, transport = "knet", links: readonly number[] = [0]): TotemSettings {
  return { tokenTimeoutSeconds: tokenSeconds, consensusTimeoutSeconds: 1.2 * tokenSeconds, transport, links };
}

export function clusterOf(nodes: Nodes, totem: TotemSettings | undefined, isTwoNode = false): ClusterRecords {
  const records = new Map<number, NodeRecord>();
  for (const [name, lines] of Object.entries(nodes)) {
    if (lines === null) continue;
    records.set(idOf(name), { journal: recorded(lines), isTruncated: false, clockOffsetMs: 0, view: undefined });
  }
  return { nodeIds: Object.keys(nodes).map(idOf), records, totem, isTwoNode, nowMs: START_MS + 86_400_000 };
}

export const shortName: NodeNameLookup = (nodeId) => `n${nodeId}`;

/** "cause: nodes" of all faults, with repetitions and resets. */
export function faultLines(incidents: readonly Incident[]): readonly string[] {
  return incidents
    .flatMap(({ faults }) => faults)
    .map((fault) => {
      const { cause, nodes, times } = fault;
      const reset = nodesBootedAfterFault(fault, "reset");
      const repeated = times > 1 ? ` ${times}x` : "";
      const then = reset.length > 0 ? `, reset: ${reset.map(shortName).join(" ")}` : "";
      return `${cause}: ${nodes.map(shortName).join(" ")}${repeated}${then}`;
    });
}

/** A node that leaves, and is back 60 s later. `links`: "up" if they go down only afterwards, as after a clean stop. */
export function absence(seconds: number, nodeName: string, links: "up" | "down" = "down"): Lines {
  const down = links === "up" ? seconds + 3 : seconds - 2;
  const lines: Lines = [
    [down, "link-down", { nodeName, link: 0 }],
    [seconds, "node-left", { nodeName }],
    [seconds + 60, "node-joined", { nodeName }],
    [seconds + 60, "link-up", { nodeName, link: 0 }],
  ];
  return lines.toSorted(([a], [b]) => a - b);
}

export function merged(...parts: readonly Lines[]): Lines {
  return parts.flat().toSorted(([a], [b]) => a - b);
}

export function before(seconds: number, lines: Lines): Lines {
  return lines.filter(([at]) => at < seconds);
}

/** What a node records when it is cut off from these peers for 60 s. */
export function cutOff(seconds: number, ...peers: readonly string[]): Lines {
  return merged(...peers.map((peer) => absence(seconds, peer)), [
    [seconds, "quorum-lost"],
    [seconds + 60, "quorum-gained"],
  ]);
}

/** The token is lost from one time to the other. */
export function stall(since: number, until: number): Lines {
  return [
    [(since + until) / 2, "token-lost", { since }],
    [until, "token-back", { gapSeconds: until - since }],
  ];
}
