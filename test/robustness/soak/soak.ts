// Rounds of random faults on a real cluster. After each round it settles, and all scrapes and counters are judged.
import { readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { startCluster } from "../../../lab/cluster.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { privateMiB } from "../../bench/measure.ts";
import { startAudit } from "../histories/audit.ts";
import { inflict, randomRounds } from "./faults.ts";
import { judgeCounters, judgeScrape, LAG_MS, quorumLosses, shownCount } from "./judge.ts";
import { judgeNodeList, randomReloads, reloadAll, reloadAndRevert, showsUsualLayout } from "./reloads.ts";
import {
  clockMs,
  compileListener,
  startWitness,
  takeCheckpoint,
  takeScrape,
  type Checkpoint,
  type Witness,
} from "./witness.ts";

interface SoakOptions extends LaunchOptions {
  readonly seed: number;
  readonly maxRounds: number;
  /** No round begins after this time. */
  readonly maxMs?: number;
  /** Lets the cluster become quiet before every fourth round. */
  readonly withQuietStretches?: boolean;
  /** Also judges what a webhook and an Alertmanager receive, in a last round that takes minutes. */
  readonly withReceivers?: boolean;
}

export interface Round {
  readonly faults: readonly string[];
  readonly scrapes: number;
  readonly losses: number;
  readonly wrong: readonly string[];
  /** Of the exporter on node 1. */
  readonly usage: Usage;
}

export interface Usage {
  readonly descriptors: number;
  readonly privateMiB: number;
}

const NODES = 5;
const SCRAPE_INTERVAL_MS = 250;
const ROUNDS_PER_QUIET_STRETCH = 4;
/** Longer than the exporter takes to consider a cluster quiet. */
const QUIET_STRETCH_MS = 45_000;
/** A scrape empties the queue of polls. So that they pile up, this is longer than the state stays current. */
const QUIET_SCRAPE_INTERVAL_MS = 4_300;

/** The cluster ends when the caller stops iterating. Throws if a corosync has exited by itself. */
export async function* soak(options: SoakOptions): AsyncGenerator<Round> {
  compileListener();
  await using cluster = await startCluster({ nodes: NODES, twoRings: true });
  using audit = options.withReceivers ? await startAudit(cluster) : undefined;
  const witnesses = await Promise.all(cluster.nodes.map((node) => startWitness(node, audit?.flags ?? [], options)));
  const done = new AbortController();
  let scrapeIntervalMs = SCRAPE_INTERVAL_MS;
  const scraping = witnesses.map((each) => keepScraping(each, () => scrapeIntervalMs, done.signal));
  try {
    let before = await settle(witnesses);
    audit?.watch(witnesses);
    const { seed, maxRounds, maxMs = Infinity } = options;
    const endMs = clockMs() + maxMs;
    const reloads = randomReloads(seed, NODES, maxRounds);

    async function endRound(faults: readonly string[]): Promise<Round> {
      const after = await settle(witnesses);
      const judged = judge(witnesses, before, after);
      before = after;
      return { faults, ...judged, usage: usageOf(at(witnesses, 0)) };
    }

    async function restQuietly(): Promise<void> {
      scrapeIntervalMs = QUIET_SCRAPE_INTERVAL_MS;
      await sleep(QUIET_STRETCH_MS);
      scrapeIntervalMs = SCRAPE_INTERVAL_MS;
    }

    for (const [index, faults] of randomRounds(seed, NODES, maxRounds).entries()) {
      if (clockMs() > endMs) break;
      if (options.withQuietStretches && index % ROUNDS_PER_QUIET_STRETCH === 0) await restQuietly();
      const reload = at(reloads, index);
      await Promise.all([
        ...faults.map((fault) => inflict(fault, at(witnesses, fault.nodeId - 1))),
        reloadAndRevert(reload, cluster),
      ]);
      await reloadAll(cluster);
      await audit?.afterRound();
      yield await endRound([...faults, reload].map(({ kind, nodeId }) => `${kind} ${nodeId}`));
    }
    if (audit === undefined) return;
    const { wrong, summary } = await audit.finish();
    const last = await endRound([`a last loss of quorum (${summary})`]);
    yield { ...last, wrong: [...last.wrong, ...wrong] };
  } finally {
    done.abort();
    await Promise.all(scraping);
  }
}

async function keepScraping(witness: Witness, intervalMs: () => number, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    // An exporter that is being restarted does not answer.
    const scrape = await takeScrape(witness).catch(() => undefined);
    if (scrape !== undefined) witness.scrapes.push(scrape);
    await sleep(intervalMs());
  }
}

/** Resolves with a scrape of each node, with all nodes as members and no callback shortly before or after it. */
function settle(witnesses: readonly Witness[]): Promise<readonly Checkpoint[]> {
  return until("the cluster has settled", async () => {
    const quietFromMs = clockMs() - 2 * LAG_MS;
    const scrapes = await Promise.all(witnesses.map(takeCheckpoint));
    await sleep(LAG_MS);
    const isQuiet = witnesses.every(({ declared }) => {
      const last = declared.at(-1);
      return last?.members?.length === NODES && last.ms < quietFromMs;
    });
    const isShown = scrapes.every(
      ({ scrape }) =>
        scrape.value("votequorum_total_votes") === NODES &&
        scrape.value("votequorum_sync_in_progress") === 0 &&
        showsUsualLayout(scrape, NODES) &&
        scrape.all(quorumLosses.name).length > 0,
    );
    return isQuiet && isShown && scrapes;
  });
}

function judge(
  witnesses: readonly Witness[],
  before: readonly Checkpoint[],
  after: readonly Checkpoint[],
): Pick<Round, "scrapes" | "losses" | "wrong"> {
  let scrapes = 0;
  let losses = 0;
  const wrong: string[] = [];
  for (const [index, witness] of witnesses.entries()) {
    const first = at(before, index);
    const last = at(after, index);
    // The listener may not have caught up with newer ones.
    const due = witness.scrapes.filter(({ untilMs }) => untilMs <= last.untilMs);
    witness.scrapes.splice(0, due.length);
    scrapes += due.length;
    losses += shownCount(quorumLosses, last) - shownCount(quorumLosses, first);
    const found = [
      ...due.flatMap((each) => judgeScrape(each, witness)),
      ...due.flatMap(({ scrape }) => judgeNodeList(scrape, NODES)),
      ...judgeCounters(first, last, witness),
    ];
    wrong.push(...found.map((text) => `${witness.node.name}: ${text}`));
  }
  return { scrapes, losses, wrong };
}

function usageOf({ exporter }: Witness): Usage {
  const folder = `/proc/${String(exporter.service.pid)}`;
  return { descriptors: readdirSync(`${folder}/fd`).length, privateMiB: privateMiB(exporter.service) };
}

function at<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) throw new Error(`There is no item ${index}`);
  return item;
}
