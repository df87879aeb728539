// Finds nodes that do not reach each other while another node reaches both. corosync cannot form a lasting membership then.
import { listNames } from "../../text.ts";
import { type Conclusion, groupByValue, mayListNode, type NodeView } from "./compare.ts";

/** The severity is "info", because the blocked or missing nodes that follow from it are reported separately. */
export function detectBrokenPaths(views: readonly NodeView[]): Conclusion<"path-broken"> | undefined {
  const reached = new Map(views.map((view) => [view, reachedNodeIds(view)]));
  const reaches = (from: NodeView, to: NodeView) => reached.get(from)?.has(to.nodeId) === true;
  // corosync has no link to a node that its list lacks, which says nothing about the network.
  const missesLinks = (from: NodeView, to: NodeView) => mayListNode(from, to.nodeId) && !reaches(from, to);
  // Both nodes have to show it, because they read their links at different times.
  const areApart = (a: NodeView, b: NodeView) => a !== b && missesLinks(a, b) && missesLinks(b, a);
  const isBridged = (a: NodeView, b: NodeView) => views.some((third) => reaches(a, third) && reaches(b, third));
  const unreachedBy = (a: NodeView) => views.filter((b) => a.nodeId < b.nodeId && areApart(a, b) && isBridged(a, b));
  const paths = groupByValue(views, (view) => listNames(unreachedBy(view)) || undefined).map(
    ({ value, items }) => `from ${listNames(items)} to ${value}`,
  );
  if (paths.length === 0) return undefined;
  return {
    code: "path-broken",
    severity: "info",
    text: `all links are down ${paths.join(", and ")}, although another node reaches both sides`,
    advice: "Membership cannot settle like this. Check the network and the firewall between those nodes.",
  };
}

function reachedNodeIds({ nodeId, status }: NodeView): ReadonlySet<number> {
  return new Set(status.links.filter((link) => link.connected && link.nodeId !== nodeId).map((link) => link.nodeId));
}
