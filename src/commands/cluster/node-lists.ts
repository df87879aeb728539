// What can be said about nodes that some node lists have, and others lack.
import { hasFinding } from "../../api/health.ts";
import { listNames, listText } from "../../text.ts";
import { groupByValue, mayListNode, type NodeStatus, type NodeView } from "./compare.ts";

/**
 * Returns clauses such as "node2's list lacks node3". There are none if the lists disagree about which name has which
 * ID, because only the whole lists show that.
 */
export function describeNodeLists(views: readonly NodeView[]): readonly string[] {
  const entries = views.flatMap(({ status }) => status.config?.nodes ?? []);
  const all = [...new Map(entries.map((node) => [`${node.nodeId} ${node.name}`, node])).values()];
  if (all.some((a) => all.some((b) => a !== b && (a.nodeId === b.nodeId || a.name === b.name)))) return [];
  function lackedBy(view: NodeView): string | undefined {
    const names = all
      .filter(({ nodeId }) => !mayListNode(view, nodeId))
      .map(({ nodeId, name }) => (name === String(nodeId) ? `node ${name}` : name));
    return names.length === 0 ? undefined : listText(names);
  }
  return groupByValue(views, lackedBy).map(({ value, items }) =>
    items.length === 1 ? `${listNames(items)}'s list lacks ${value}` : `the lists of ${listNames(items)} lack ${value}`,
  );
}

/**
 * Returns the nodes whose attempts to join may be what blocks this one. A command asks only the nodes in the list of its
 * own node. So if that list lacks a node, only the links to it can show whether it runs, and during a block they often
 * cannot be read.
 */
export function possiblyJoiningIds({ status, members }: NodeView, asked: readonly NodeStatus[]): readonly number[] {
  // A member that does not answer may hang, and a node that runs apart may lack a path. Either would explain the block.
  const areAllStuck = asked
    .filter((node) => members.includes(node.nodeId) || node.status?.up === true)
    .every((node) => node.status !== null && hasFinding(node.status, "membership-stuck"));
  const links = asked.flatMap((node) => node.status?.links ?? []);
  return (status.config?.nodes ?? [])
    .map(({ nodeId }) => nodeId)
    .filter((id) => {
      const toNode = links.filter(({ nodeId }) => nodeId === id);
      if (toNode.length > 0) return toNode.some(({ connected }) => connected);
      return areAllStuck && asked.every(({ nodeId }) => nodeId !== id);
    });
}

/**
 * Returns a sentence about the nodes that no other node lists, if there are any. Without config_version, nothing shows
 * which file is the newer one. So a single other list is no evidence against a node that has quorum, and only the reader
 * knows whether it was removed.
 */
export function removalHint(views: readonly NodeView[]): string | undefined {
  const unlisted = views.filter((view) => views.every((other) => other === view || !mayListNode(other, view.nodeId)));
  if (unlisted.length === 0) return undefined;
  const suspected = unlisted.filter(({ quorum }) => views.length > 2 || !quorum.quorate);
  return suspected.length > 0
    ? `${listNames(suspected)} may have been removed from the cluster, because no other node that answers lists ${suspected.length > 1 ? "them" : "it"}.`
    : `If ${unlisted.map(({ name }) => name).join(" or ")} was removed on purpose, do not let it rejoin.`;
}
