// Sets of nodes.
import type { StatusQuorum } from "../api/status.ts";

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
  const names = nodes.map(({ name }) => name);
  const last = names.pop() ?? "";
  return names.length === 0
    ? last
    : `${names.join(", ")} ${conjunction} ${last}`;
}
