// Reads the configuration from cmap. Each key costs a request to corosync, so a few keys are checked for a change first.
import { isDeepStrictEqual } from "node:util";
import {
  changeIndicatorKeys,
  type CmapValues,
  configuredNodes,
  encryptionKeys,
  isReloadFailed,
  knetLinkKeys,
  linkOptionKeys,
  memberAddressesKey,
  nodeIdKey,
  nodeKeys,
  ownNodeId,
  settingKeys,
  totemTransport,
} from "../state/cmap/cluster-config.ts";
import type { CmapName } from "../state/cmap/cmap-stats.ts";
import type { Instant } from "../instant.ts";

export interface CmapReply {
  readonly at: Instant;
  readonly values: CmapValues;
}

/** Resolves with undefined if the map cannot be read. */
export type CmapKeyReader = (map: CmapName, names: readonly string[]) => Promise<CmapReply | undefined>;

/** `at` is when the values were last confirmed. */
export interface ConfigReading extends CmapReply {
  /** The values of `changeIndicatorKeys`, as of the last complete read. */
  readonly changes: CmapReply;
  /** The nodes that this reading has taken into account: those of the node list, and those that votequorum knew. */
  readonly nodeIds: readonly number[];
}

/** Everything is read again this often, to notice keys that are set by hand and that corosync ignores. */
const COMPLETE_READ_INTERVAL_MS = 600_000;
const MAX_READ_ATTEMPTS = 5;
/**
 * The node list is read in batches of this many positions, until a batch has no node ID. One empty position is not the
 * end, because corosync 2 lets nodes be deleted from the middle.
 */
const NODELIST_BATCH_SIZE = 8;
/** This limit is well above the 384 nodes that corosync supports. */
const MAX_NODELIST_POSITIONS = 1_024;

/**
 * Returns undefined if the configuration cannot be read, or keeps changing meanwhile.
 * @param seenNodeIds the nodes that votequorum knows. The node list can lack them, and cmap is not safe to iterate over.
 */
export async function readCmapConfig(
  ask: CmapKeyReader,
  last: ConfigReading | undefined,
  withStats: boolean,
  seenNodeIds: readonly number[] = [],
): Promise<ConfigReading | undefined> {
  let before = await ask("icmap", changeIndicatorKeys);
  if (before && last && isCachedConfigCurrent(last, before, seenNodeIds)) return { ...last, at: before.at };
  for (let attempt = 0; before && attempt < MAX_READ_ATTEMPTS; attempt += 1) {
    const values = await readConfigValues(ask, withStats, seenNodeIds);
    if (values === undefined) return undefined;
    // A reload can come between any two requests, so check that the configuration has not changed during this read.
    const after = await ask("icmap", changeIndicatorKeys);
    if (after && isDeepStrictEqual(after.values, before.values)) {
      const nodeIds = [...configuredNodes(values).map(({ nodeId }) => nodeId), ...seenNodeIds];
      return { at: after.at, values: { ...values, ...after.values }, changes: after, nodeIds };
    }
    before = after;
  }
  return undefined;
}

function isCachedConfigCurrent(
  last: ConfigReading,
  { at, values }: CmapReply,
  seenNodeIds: readonly number[],
): boolean {
  const { changes } = last;
  return (
    seenNodeIds.every((nodeId) => last.nodeIds.includes(nodeId)) &&
    isDeepStrictEqual(values, changes.values) &&
    at.monotonicMs - changes.at.monotonicMs < COMPLETE_READ_INTERVAL_MS
  );
}

async function readConfigValues(
  ask: CmapKeyReader,
  withStats: boolean,
  seenNodeIds: readonly number[],
): Promise<CmapValues | undefined> {
  const settings = await ask("icmap", settingKeys);
  if (settings === undefined) return undefined;
  const nodes = await readNodeList(ask);
  if (nodes === undefined) return undefined;
  const values = { ...settings.values, ...nodes };
  const listedIds = configuredNodes(values).map(({ nodeId }) => nodeId);
  const addressedIds = new Set([ownNodeId(values) ?? 0, ...(listedIds.length === 0 ? seenNodeIds : [])]);
  const links = await ask("icmap", [
    ...[...addressedIds].map((nodeId) => memberAddressesKey(values, nodeId)),
    ...linkOptionKeys(values),
  ]);
  if (links === undefined) return undefined;
  const names = withStats
    ? [...encryptionKeys(values), ...linkKeysAfterFailedReload(values, [...listedIds, ...seenNodeIds])]
    : [];
  const stats = names.length > 0 ? await ask("stats", names) : undefined;
  return { ...values, ...links.values, ...stats?.values };
}

/**
 * Returns the keys with which to probe for links after a refused reload. That can delete nodes and addresses from cmap,
 * while knet keeps their links.
 */
function linkKeysAfterFailedReload(values: CmapValues, nodeIds: readonly number[]): readonly string[] {
  if (totemTransport(values) !== "knet" || isReloadFailed(values) !== true) return [];
  return [...new Set(nodeIds)].flatMap(knetLinkKeys);
}

async function readNodeList(ask: CmapKeyReader): Promise<CmapValues | undefined> {
  let nodeIds: CmapValues = {};
  // Always read the first node, even if it has no ID, because its addresses show which links exist.
  const positions = new Set([0]);
  for (let first = 0; first < MAX_NODELIST_POSITIONS; first += NODELIST_BATCH_SIZE) {
    const step = Array.from({ length: NODELIST_BATCH_SIZE }, (_, index) => first + index);
    const answer = await ask("icmap", step.map(nodeIdKey));
    if (answer === undefined) return undefined;
    const found = step.filter((each) => nodeIdKey(each) in answer.values);
    if (found.length === 0) break;
    for (const position of found) positions.add(position);
    nodeIds = { ...nodeIds, ...answer.values };
  }
  const nodes = await ask("icmap", [...positions].flatMap(nodeKeys));
  return nodes && { ...nodeIds, ...nodes.values };
}
