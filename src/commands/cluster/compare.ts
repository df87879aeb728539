// Types and helpers for comparing the status of several nodes.
import type { StatusDocument, StatusQuorum } from "../../api/status.ts";
import { groupBy } from "../../groups.ts";
import { capitalized, type Severity } from "../../state/health/finding.ts";
import { memberIdsOfAnswer } from "../../api/verdict.ts";
import { areSidesApart, type PartitionIds } from "../../state/verdict/sides.ts";

export interface NodeStatus {
  readonly nodeId: number;
  readonly name: string;
  /** The node's status, or null if its exporter cannot be queried. */
  readonly status: StatusDocument | null;
}

/** The cluster as seen by a node whose corosync answers. */
export interface NodeView extends NodeStatus {
  readonly status: StatusDocument;
  readonly quorum: StatusQuorum;
  readonly members: PartitionIds;
}

/** A problem that was found by comparing the status of several nodes. */
export interface Conclusion<Code extends string = string> {
  readonly code: Code;
  readonly severity: Severity;
  /** A clause that can be a headline: "no quorum on node1, node2". */
  readonly text: string;
  /** How to look, or what not to do, in whole sentences. */
  readonly advice?: string;
}

interface ValueGroup<Item> {
  readonly value: string;
  readonly items: readonly Item[];
}

export function availableNodeViews(nodes: readonly NodeStatus[]): readonly NodeView[] {
  return nodes.flatMap(({ nodeId, name, status }) =>
    status?.quorum ? [{ nodeId, name, status, quorum: status.quorum, members: memberIdsOfAnswer(status) }] : [],
  );
}

/** Whether two views have no member in common. */
export function haveNoCommonMember(a: NodeView, b: NodeView): boolean {
  return areSidesApart(a.members, b.members);
}

/** Whether the node list of a view has this node. Without a node list, corosync accepts any node. */
export function mayListNode({ status }: NodeView, nodeId: number): boolean {
  const listed = status.config?.nodes ?? [];
  return listed.length === 0 || listed.some((node) => node.nodeId === nodeId);
}

/** Why exporters that answer cannot read corosync, in one paragraph for each reason. */
export function explainUnreadableCorosync(nodes: readonly NodeStatus[]): readonly string[] {
  return groupByValue(nodes, ({ status }) => (status?.quorum === null ? status.summary : undefined)).map(
    ({ value, items }) => `On ${joinNodeNames(items)}: ${value}.`,
  );
}

/** Groups items by `valueOf`, and leaves out those for which it returns undefined. */
export function groupByValue<Item>(
  items: readonly Item[],
  valueOf: (item: Item) => string | undefined,
): readonly ValueGroup<Item>[] {
  return [...groupBy(items, valueOf)].flatMap(([value, group]) =>
    value === undefined ? [] : [{ value, items: group }],
  );
}

export function joinNodeNames(nodes: readonly { readonly name: string }[]): string {
  return nodes.map(({ name }) => name).join(", ");
}

export function conclusionText({ text, advice = "" }: Conclusion): string {
  return `${capitalized(text)}. ${advice}`.trimEnd();
}
