// Sets of nodes.
import type { StatusQuorum } from "./status.ts";

export function memberIds({ nodes }: StatusQuorum): readonly number[] {
  return nodes
    .filter(({ state }) => state === "member")
    .map(({ nodeId }) => nodeId);
}
