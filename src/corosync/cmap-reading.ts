// One read of configuration and statistics. Each key is a request to corosync, and 32 nodes with two links have a thousand
// of them. So a large cluster is read completely only every few times, and whenever a quick check shows a change.
import { isDeepStrictEqual } from "node:util";
import {
  boundAddressesName,
  type ClusterConfig,
  clusterConfig,
  type CmapValues,
  NODE_LIST,
  settingNames,
} from "../cmap/cluster-config.ts";
import {
  type CmapName,
  type CmapStats,
  cmapStats,
  linkCounters,
  linkNames,
  statsSource,
  totemNames,
  withLinks,
} from "../cmap/cmap-stats.ts";
import type { Instant } from "../instant.ts";
import type { CmapAnswer } from "./addon.ts";

export type Ask = (
  map: CmapName,
  names: readonly string[],
) => Promise<CmapAnswer>;

export interface Reading {
  readonly at: Instant;
  /** The values of `settingNames`. */
  readonly settings: CmapValues;
  readonly config: ClusterConfig;
  readonly stats: CmapStats | undefined;
  /** How many quick checks may follow. */
  readonly checksLeft: number;
}

/** Up to this many links, every read is complete. */
const LINKS_PER_READ = 16;
const MAX_CHECKS_IN_A_ROW = 3;

/** Returns undefined if the configuration cannot be read. */
export async function readCompletely(
  ask: Ask,
  withStats: boolean,
): Promise<Reading | undefined> {
  const settings = await ask("icmap", settingNames);
  if (settings.kind === "failed") return undefined;
  const nodes = await ask("icmap", [
    NODE_LIST,
    boundAddressesName(settings.values),
  ]);
  if (nodes.kind === "failed") return undefined;
  const values = { ...settings.values, ...nodes.values };
  const reading = {
    at: nodes.at,
    settings: settings.values,
    config: clusterConfig(values),
    stats: undefined,
    checksLeft: 0,
  };
  if (!withStats) return reading;

  const answer = await ask(statsSource(values).map, [
    ...linkNames(values),
    ...totemNames(values),
  ]);
  if (answer.kind === "failed") return reading;
  const stats = cmapStats(values, answer.values);
  const checks = Math.ceil(stats.links.length / LINKS_PER_READ) - 1;
  return {
    ...reading,
    at: answer.at,
    stats,
    checksLeft: Math.min(checks, MAX_CHECKS_IN_A_ROW),
  };
}

/** Renews the counters of totem. Returns undefined if a complete read is due, or a setting or the state of a link has changed. */
export async function checkQuickly(
  ask: Ask,
  last: Reading,
): Promise<Reading | undefined> {
  if (last.checksLeft <= 0 || last.stats === undefined) return undefined;
  const settings = await ask("icmap", settingNames);
  if (
    settings.kind === "failed" ||
    !isDeepStrictEqual(settings.values, last.settings)
  )
    return undefined;

  const { links } = last.stats;
  const counters = linkCounters(links);
  const answer = await ask("stats", [
    ...counters.map(({ name }) => name),
    ...totemNames(last.settings),
  ]);
  if (
    answer.kind === "failed" ||
    counters.some(({ name, value }) => answer.values[name] !== value)
  )
    return undefined;
  const stats: CmapStats = {
    ...withLinks(links, last.settings, answer.values),
    areLinksReused: true,
  };
  return { ...last, at: answer.at, stats, checksLeft: last.checksLeft - 1 };
}
