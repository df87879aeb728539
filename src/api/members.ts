// Derives sets of nodes, such as members or stopped nodes, from status documents.
import type { StatusDocument, StatusQuorum } from "./status.ts";

export function memberIds({ nodes }: StatusQuorum): readonly number[] {
  return nodes.filter(({ state }) => state === "member").map(({ nodeId }) => nodeId);
}

/** The nodes that some exporter saw stop cleanly, and that no exporter lists as a member. */
export function cleanlyStoppedNodeIds(
  answers: readonly { readonly status: StatusDocument | null }[],
): readonly number[] {
  const quorums = answers.flatMap(({ status }) => status?.quorum ?? []);
  const members = new Set(quorums.flatMap(memberIds));
  return quorums
    .flatMap(({ nodes }) => nodes)
    .filter(({ nodeId, stopped }) => stopped === true && !members.has(nodeId))
    .map(({ nodeId }) => nodeId);
}
