// Sets of nodes.
import type { StatusQuorum } from "../api/status.ts";
import { listText } from "../text.ts";

export function memberIds({ nodes }: StatusQuorum): readonly number[] {
  return nodes
    .filter(({ state }) => state === "member")
    .map(({ nodeId }) => nodeId);
}

/** "node1, node2 and node3" */
export function listNames(
  nodes: readonly { readonly name: string }[],
  conjunction: "and" | "or" = "and",
): string {
  return listText(
    nodes.map(({ name }) => name),
    conjunction,
  );
}
