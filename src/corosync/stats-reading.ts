// Reads the statistics from cmap. Each key costs a request to corosync, and the links of 32 nodes can have 700 keys. So a
// large cluster reads its link statistics only every few times, or when a quick check shows that a link went down or up.
import type { CmapValues } from "../state/cmap/cluster-config.ts";
import {
  type CmapStats,
  parseCmapStats,
  type KnetLink,
  parseKnetLinks,
  linkCountersToWatch,
  linkStatKeys,
  NEWEST_PAUSE_KEY,
  pauseKeys,
  statsSource,
  totemStatKeys,
} from "../state/cmap/cmap-stats.ts";
import type { Instant } from "../instant.ts";
import type { CmapKeyReader } from "./config-reading.ts";

export interface StatsReading {
  readonly at: Instant;
  readonly stats: CmapStats;
  /** The values of `pauseKeys`. */
  readonly pauses: CmapValues;
  /** How many quick checks may follow before the links are read in full again. */
  readonly checksLeft: number;
}

/** A node with at most this many links reads all their statistics every time. */
const LINKS_PER_READ = 16;
const MAX_QUICK_CHECKS_IN_A_ROW = 3;

/**
 * Returns undefined if the statistics cannot be read.
 * @param last a reading with the same `config`
 */
export async function readCmapStats(
  ask: CmapKeyReader,
  config: CmapValues,
  last: StatsReading | undefined,
): Promise<StatsReading | undefined> {
  const isQuick = last !== undefined && last.checksLeft > 0 && (await areLinkCountersUnchanged(ask, last.stats.links));
  const answer = await ask(statsSource(config).map, [
    ...(isQuick ? [] : linkStatKeys(config)),
    ...totemStatKeys(config),
  ]);
  if (answer === undefined) return undefined;
  const { at, values } = answer;

  const knownPauses = last?.pauses ?? {};
  const pauses =
    values[NEWEST_PAUSE_KEY] === knownPauses[NEWEST_PAUSE_KEY] ? knownPauses : (await ask("stats", pauseKeys))?.values;
  if (pauses === undefined) return undefined;

  const links = isQuick ? last.stats.links : parseKnetLinks(config, values);
  const stats = parseCmapStats(links, config, { ...values, ...pauses });
  return isQuick
    ? { at, pauses, stats: { ...stats, areLinksReused: true }, checksLeft: last.checksLeft - 1 }
    : { at, pauses, stats, checksLeft: allowedQuickChecks(links) };
}

async function areLinkCountersUnchanged(ask: CmapKeyReader, links: readonly KnetLink[]): Promise<boolean> {
  const counters = linkCountersToWatch(links);
  const answer = await ask(
    "stats",
    counters.map(({ name }) => name),
  );
  return counters.every(({ name, value }) => answer?.values[name] === value);
}

function allowedQuickChecks(links: readonly KnetLink[]): number {
  const reads = Math.ceil(links.length / LINKS_PER_READ);
  return Math.min(reads - 1, MAX_QUICK_CHECKS_IN_A_ROW);
}
