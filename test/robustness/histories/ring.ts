// A model of corosync on all nodes: memberships follow the faults after totem's timeouts.
import { isDeepStrictEqual } from "node:util";
import type { Clock } from "../../helpers/clock.ts";
import { type Condition, nameOf } from "./recording.ts";
import { countVotes, type Layout, type Partition, type Votes } from "./votes.ts";

export const TOKEN_MS = 3_000;
export const CONSENSUS_MS = 3_600;
const JOIN_MS = 1_000;
const RING_SEQUENCE_STEP = 4;

/** What the faults do to one corosync. */
export interface Circumstances {
  readonly process: "running" | "frozen" | "stopped" | "crashed" | "off";
  /** Nodes on the same one reach each other. */
  readonly segment: string;
  readonly hangsInSync: boolean;
  readonly isQdeviceStopped: boolean;
  readonly hasConf: boolean;
  /** Its name in the node list. undefined while it is removed. */
  readonly listedAs: string | undefined;
  readonly isForced: boolean;
}

export interface ListedNode {
  readonly nodeId: number;
  readonly name: string;
}

export interface Corosync {
  readonly nodeId: number;
  circumstances: Circumstances;
  starts: number;
  /** corosync keeps it on disk. */
  ringSequence: number;
  nodeList: readonly ListedNode[];
  members: readonly number[];
  /** The nodes that it has had as members since its start. It knows no others. */
  met: ReadonlySet<number>;
  hasQdeviceVote: boolean;
  votes: Votes;
  /** As of the last sync that has ended. */
  isQuorate: boolean;
  isSyncing: boolean;
  tokenAwaySinceMs: number | undefined;
}

/** What a client of corosync can notice. */
export type News = "process" | "token" | "membership" | "reload";

export interface Ring {
  readonly nodes: readonly Corosync[];
  readonly set: (circumstancesOf: (nodeId: number) => Circumstances, isQnetdUp: boolean) => void;
}

export function simulateRing(layout: Layout, { nowMs }: Clock, tell: (node: Corosync, news: News) => void): Ring {
  const all = Array.from({ length: layout.nodes }, (_, index) => index + 1);
  let nodeList: readonly ListedNode[] = all.map((nodeId) => ({ nodeId, name: nameOf(nodeId, false) }));
  let wasListChanged = false;
  const nodes = all.map((nodeId): Corosync => ({
    nodeId,
    circumstances: {
      process: "running",
      segment: "",
      hangsInSync: false,
      isQdeviceStopped: false,
      hasConf: true,
      listedAs: nameOf(nodeId, false),
      isForced: false,
    },
    starts: 0,
    ringSequence: 0,
    ...fresh(nodeId, all, true),
  }));
  let hasQnetd = true;
  let formsAtMs = 0;
  let timer: NodeJS.Timeout | undefined;

  function count(partition: Omit<Partition, "listed" | "wasListChanged">, ownId: number): Votes {
    const listed = nodeList.map(({ nodeId }) => nodeId);
    return countVotes(layout, { ...partition, listed, wasListChanged }, ownId);
  }

  function fresh(nodeId: number, members: readonly number[], hasQdeviceVote: boolean) {
    const partition = { members, quorateBefore: 0, withQdeviceVote: hasQdeviceVote ? members : [], isForced: false };
    const votes = count(partition, nodeId);
    const { isQuorate } = votes;
    return {
      nodeList,
      members,
      met: new Set(members),
      hasQdeviceVote,
      votes,
      isQuorate,
      isSyncing: false,
      tokenAwaySinceMs: undefined,
    };
  }

  function reachableFrom({ circumstances }: Corosync): readonly Corosync[] {
    return nodes.filter((each) => isRunning(each) && each.circumstances.segment === circumstances.segment);
  }

  function formIn(ms: number): void {
    formsAtMs = Math.max(formsAtMs, nowMs() + ms);
    clearTimeout(timer);
    timer = setTimeout(form, formsAtMs - nowMs());
  }

  function form(): void {
    const partitions = nodes
      .filter((node) => reachableFrom(node)[0] === node)
      .map(reachableFrom)
      .sort((a, b) => b.length - a.length);
    const { qdeviceDecidesSeconds = 0 } = layout;
    const hasFailure = partitions.flat().some(({ tokenAwaySinceMs }) => tokenAwaySinceMs !== undefined);
    if (qdeviceDecidesSeconds > 0 && hasFailure) {
      for (const partition of partitions) install(partition, "undecided");
      formIn(qdeviceDecidesSeconds * 1_000);
      return;
    }
    for (const [index, partition] of partitions.entries())
      install(partition, hasQnetd && index === 0 ? "votes" : "refuses");
  }

  /** While the quorum device is undecided, the sync goes on, and each node counts the vote that it had. */
  function install(partition: readonly Corosync[], qdevice: "votes" | "refuses" | "undecided"): void {
    const members = partition.map(({ nodeId }) => nodeId);
    const quorateBefore = Math.max(...partition.map((each) => (each.isQuorate ? each.members.length : 0)));
    if (qdevice !== "undecided")
      for (const node of partition) node.hasQdeviceVote = qdevice === "votes" && !node.circumstances.isQdeviceStopped;
    const withQdeviceVote = partition.filter((each) => each.hasQdeviceVote).map(({ nodeId }) => nodeId);
    const isForced = partition.some((each) => each.circumstances.isForced);
    const isSyncing = qdevice === "undecided" || partition.some((each) => each.circumstances.hangsInSync);
    const ringSequence = Math.max(...partition.map((each) => each.ringSequence)) + RING_SEQUENCE_STEP;
    for (const node of partition) {
      const votes = count({ members, quorateBefore, withQdeviceVote, isForced }, node.nodeId);
      const isSame =
        String(node.members) === String(members) &&
        isDeepStrictEqual(flagsOf(node.votes), flagsOf(votes)) &&
        node.isSyncing === isSyncing &&
        node.tokenAwaySinceMs === undefined;
      if (isSame) continue;
      Object.assign(node, { members, met: new Set([...node.met, ...members]), votes, isSyncing, ringSequence });
      node.tokenAwaySinceMs = undefined;
      if (!isSyncing) node.isQuorate = votes.isQuorate;
      tell(node, "membership");
    }
  }

  /** votequorum counts again at once, and no new ring forms. */
  function reload(node: Corosync): void {
    const { nodeId, members, isQuorate, circumstances } = node;
    const withQdeviceVote = members.filter((id) => nodes[id - 1]?.hasQdeviceVote);
    const quorateBefore = isQuorate ? members.length : 0;
    node.nodeList = nodeList;
    node.votes = count({ members, quorateBefore, withQdeviceVote, isForced: circumstances.isForced }, nodeId);
    if (!node.isSyncing) node.isQuorate = node.votes.isQuorate;
    tell(node, "reload");
  }

  function loseToken(node: Corosync): void {
    if (node.tokenAwaySinceMs !== undefined) return;
    node.tokenAwaySinceMs = nowMs();
    setTimeout(tell, TOKEN_MS, node, "token");
    formIn(TOKEN_MS + CONSENSUS_MS);
  }

  function hasLostMember(node: Corosync): boolean {
    const reachable = reachableFrom(node);
    return nodes.some(
      (each) =>
        node.members.includes(each.nodeId) && !reachable.includes(each) && each.circumstances.process !== "stopped",
    );
  }

  function change(node: Corosync, circumstances: Circumstances): void {
    const before = node.circumstances.process;
    const existed = exists(node);
    node.circumstances = circumstances;
    if (circumstances.process === before) return;
    if (exists(node) && !existed) {
      node.starts += 1;
      node.ringSequence += RING_SEQUENCE_STEP;
      Object.assign(node, fresh(node.nodeId, [node.nodeId], false));
    }
    if (before === "frozen" && isRunning(node)) loseToken(node);
    tell(node, "process");
  }

  return {
    nodes,
    set(circumstancesOf, isQnetdUp) {
      hasQnetd = isQnetdUp;
      nodeList = all.flatMap((nodeId) => {
        const name = circumstancesOf(nodeId).listedAs;
        return name === undefined ? [] : { nodeId, name };
      });
      wasListChanged ||= nodeList.length < all.length;
      for (const node of nodes) change(node, circumstancesOf(node.nodeId));
      for (const node of nodes.filter(exists)) if (!isDeepStrictEqual(node.nodeList, nodeList)) reload(node);
      for (const node of nodes.filter(isRunning).filter(hasLostMember)) loseToken(node);
      formIn(JOIN_MS);
    },
  };
}

function flagsOf({ infos }: Votes): readonly number[] {
  return infos.map(({ flags }) => flags);
}

export function isRunning({ circumstances }: Corosync): boolean {
  return circumstances.process === "running";
}

function exists(node: Corosync): boolean {
  return isRunning(node) || node.circumstances.process === "frozen";
}

export function conditionOf(node: Corosync): Condition {
  switch (node.circumstances.process) {
    case "off":
    case "stopped":
      return "stopped";
    case "crashed":
    case "frozen":
      return "crashed";
    case "running":
      if (node.isSyncing) return "stuck";
      if (!node.isQuorate) return "no quorum";
      return node.tokenAwaySinceMs === undefined ? "works" : "token lost";
  }
}
