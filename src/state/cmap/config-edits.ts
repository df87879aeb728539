// What an administrator has changed between two configurations.
import { isDeepStrictEqual } from "node:util";
import type { ClusterConfig, CmapValues, ConfiguredNode } from "./cluster-config.ts";

export const editSubjects = ["node", "votes", "link", "option", "qdevice"] as const;
export const editActions = ["added", "changed", "removed"] as const;

export interface ConfigEdit {
  readonly subject: (typeof editSubjects)[number];
  readonly action: (typeof editActions)[number];
  /** The name of the node or option, or the number of the link. Empty for the quorum device. */
  readonly name: string;
  /** For a node and its votes. */
  readonly nodeId?: number;
  /** The new value of an option or of the votes. */
  readonly value?: string;
}

const OPTION_PREFIX = "quorum.";
const DEVICE_PREFIX = "quorum.device.";

export function configEdits(from: ClusterConfig, to: ClusterConfig): readonly ConfigEdit[] {
  // A configuration that was restored from an old journal can lack the options.
  const areOptionsKnown = Object.keys(from.quorum).length > 0;
  return [
    ...nodeEdits(from, to),
    ...linkEdits(from, to),
    ...(areOptionsKnown ? [...optionEdits(from.quorum, to.quorum), ...qdeviceEdits(from, to)] : []),
  ];
}

/**
 * Two entries are the same node if they share the ID and either the name or an address, which allows for a rename or a
 * move to another network. The ID alone is not enough, because `pvecm add` reuses the lowest free ID.
 */
export function isSameNode(a: ConfiguredNode, b: ConfiguredNode): boolean {
  const sharesAddress = a.addresses.some((each) => b.addresses.includes(each));
  return a.nodeId === b.nodeId && (a.name === b.name || sharesAddress);
}

/** A clause such as "link 1 was added". */
export function configEditText({ subject, action, name, nodeId, value }: ConfigEdit): string {
  const node = name === String(nodeId) ? `node ${name}` : name;
  const outcome = value === undefined ? action : `set to ${value}`;
  switch (subject) {
    case "node":
      return action === "changed" ? `a node was renamed to ${name}` : `${node} was ${action}`;
    case "votes":
      return `quorum_votes of ${node} was ${outcome}`;
    case "link":
      return `link ${name} was ${action}`;
    case "option":
      return `${name} was ${outcome}`;
    case "qdevice":
      return `the quorum device was ${action}`;
  }
}

function nodeEdits({ nodes: from }: ClusterConfig, { nodes: to }: ClusterConfig): readonly ConfigEdit[] {
  // corosync 2 can run without a node list, which says nothing about the nodes.
  if (from.length === 0 || to.length === 0) return [];
  const removed = from
    .filter((earlier) => !to.some((node) => isSameNode(earlier, node)))
    .map(({ nodeId, name }): ConfigEdit => ({ subject: "node", action: "removed", name, nodeId }));
  const others = to.flatMap((node) => {
    const { nodeId, name, votes } = node;
    const earlier = from.find((each) => isSameNode(each, node));
    const edits: ConfigEdit[] = [];
    if (earlier?.name !== name) edits.push({ subject: "node", action: earlier ? "changed" : "added", name, nodeId });
    if (earlier !== undefined && earlier.votes !== votes)
      edits.push({ subject: "votes", action: "changed", name, nodeId, value: String(votes) });
    return edits;
  });
  return [...removed, ...others];
}

function linkEdits(from: ClusterConfig, to: ClusterConfig): readonly ConfigEdit[] {
  const [before, after] = [from.links, to.links];
  if (before === undefined || after === undefined) return [];
  return [...new Set([...before, ...after])].flatMap((link) => {
    const action = actionOf(before.includes(link), after.includes(link), hasLinkChanged(link, from, to));
    return action === undefined ? [] : { subject: "link", action, name: String(link) };
  });
}

/** Whether the link has another priority, or a node another address on it. */
function hasLinkChanged(link: number, from: ClusterConfig, to: ClusterConfig): boolean {
  const addressOf = ({ addresses }: ConfiguredNode, { links = [] }: ClusterConfig) => addresses[links.indexOf(link)];
  const hasMoved = (node: ConfiguredNode) =>
    from.nodes.some((earlier) => isSameNode(earlier, node) && addressOf(earlier, from) !== addressOf(node, to));
  const hasOtherPriority = from.linkPriorities !== undefined && from.linkPriorities[link] !== to.linkPriorities?.[link];
  return hasOtherPriority || to.nodes.some(hasMoved);
}

function optionEdits(from: CmapValues, to: CmapValues): readonly ConfigEdit[] {
  return Object.keys({ ...from, ...to })
    .filter((key) => key.startsWith(OPTION_PREFIX) && !key.startsWith(DEVICE_PREFIX))
    .flatMap((key) => {
      const action = actionOf(key in from, key in to, from[key] !== to[key]);
      if (action === undefined) return [];
      const name = key.slice(OPTION_PREFIX.length);
      return { subject: "option", action, name, ...(key in to && { value: String(to[key]) }) };
    });
}

function qdeviceEdits(from: ClusterConfig, to: ClusterConfig): readonly ConfigEdit[] {
  const optionsOf = ({ quorum }: ClusterConfig) =>
    Object.fromEntries(Object.entries(quorum).filter(([key]) => key.startsWith(DEVICE_PREFIX)));
  const action = actionOf(from.hasQdevice, to.hasQdevice, !isDeepStrictEqual(optionsOf(from), optionsOf(to)));
  return action === undefined ? [] : [{ subject: "qdevice", action, name: "" }];
}

function actionOf(existed: boolean, exists: boolean, differs: boolean): ConfigEdit["action"] | undefined {
  if (existed !== exists) return exists ? "added" : "removed";
  return exists && differs ? "changed" : undefined;
}
