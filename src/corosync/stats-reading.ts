// Reads the statistics from cmap. Each key costs a request to corosync, and the links of 32 nodes can have 700 keys. So a
// large cluster reads its link statistics only every few times, or when a quick check shows that a link went down or up.
import type { CmapValues } from "../state/cmap/cluster-config.ts";
import {
  type CmapStats,
  cmapStats,
  type KnetLink,
  knetLinks,
  linkCounters,
  linkStatKeys,
  NEWEST_PAUSE,
  pauseKeys,
  statsSource,
  totemStatKeys,
} from "../state/cmap/cmap-stats.ts";
import type { Instant } from "../instant.ts";
import type { AskCmap } from "./config-reading.ts";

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
const MAX_CHECKS_IN_A_ROW = 3;

/**
 * Returns undefined if the statistics cannot be read.
 * @param last a reading with the same `config`
 */
export async function readStats(
  ask: AskCmap,
  config: CmapValues,
  last: StatsReading | undefined,
): Promise<StatsReading | undefined> {
  const isQuick =
    last !== undefined &&
    last.checksLeft > 0 &&
    (await areUnchanged(ask, last.stats.links));
  const answer = await ask(statsSource(config).map, [
    ...(isQuick ? [] : linkStatKeys(config)),
    ...totemStatKeys(config),
  ]);
  if (answer === undefined) return undefined;
  const { at, values } = answer;

  const knownPauses = last?.pauses ?? {};
  const pauses =
    values[NEWEST_PAUSE] === knownPauses[NEWEST_PAUSE]
      ? knownPauses
      : (await ask("stats", pauseKeys))?.values;
  if (pauses === undefined) return undefined;

  const links = isQuick ? last.stats.links : knetLinks(config, values);
  const stats = cmapStats(links, config, { ...values, ...pauses });
  return isQuick
    ? {
        at,
        pauses,
        stats: { ...stats, areLinksReused: true },
        checksLeft: last.checksLeft - 1,
      }
    : { at, pauses, stats, checksLeft: checksInARow(links) };
}

async function areUnchanged(
  ask: AskCmap,
  links: readonly KnetLink[],
): Promise<boolean> {
  const counters = linkCounters(links);
  const answer = await ask(
    "stats",
    counters.map(({ name }) => name),
  );
  return counters.every(({ name, value }) => answer?.values[name] === value);
}

function checksInARow(links: readonly KnetLink[]): number {
  const reads = Math.ceil(links.length / LINKS_PER_READ);
  return Math.min(reads - 1, MAX_CHECKS_IN_A_ROW);
}
