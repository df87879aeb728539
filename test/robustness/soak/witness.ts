// What happened on one node: the callbacks of listener.c, the scrapes, and the faults. Times are CLOCK_MONOTONIC.
import { execFileSync } from "node:child_process";
import { readFileSync, renameSync } from "node:fs";
import { createInterface } from "node:readline";
import type { ClusterNode } from "../../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../../lab/exporter.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import type { Scrape } from "../../../lab/samples.ts";
import { now } from "../../../src/runtime/clock.ts";

export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What corosync had declared from `ms` on. Nothing while it does not run. */
export interface Declared {
  readonly ms: number;
  readonly quorate?: boolean;
  readonly members?: readonly number[];
}

export interface TimedScrape extends Span {
  readonly scrape: Scrape;
}

/** A scrape of a settled cluster, and how many joins and leaves totem had logged by then. */
export interface Checkpoint extends TimedScrape {
  readonly logged: Readonly<Record<"joined" | "left", number>>;
}

export interface Witness {
  readonly node: ClusterNode;
  readonly exporter: Exporter;
  readonly declared: Declared[];
  /** Those that have not been judged yet. */
  readonly scrapes: TimedScrape[];
  /** When corosync was frozen. */
  readonly freezes: Span[];
  /** When the exporter could not listen, because it or corosync was restarted. */
  readonly restarts: Span[];
}

export const LISTENER = "build/soak-listener";

export function clockMs(): number {
  return now().monotonicMs;
}

export function compileListener(): void {
  // Test files run side by side.
  const unfinished = `${LISTENER}.${process.pid}`;
  execFileSync("cc", ["-Wall", "-Werror", "-o", unfinished, "test/robustness/soak/listener.c", "-lvotequorum"]);
  renameSync(unfinished, LISTENER);
}

export async function startWitness(
  node: ClusterNode,
  flags: readonly string[],
  options: LaunchOptions,
): Promise<Witness> {
  const declared: Declared[] = [];
  const { stdout } = node.spawn([LISTENER], { stdio: ["ignore", "pipe", "inherit"] });
  if (stdout === null) throw new Error("The listener has no output");
  createInterface(stdout).on("line", (line) => {
    const { kind, ...facts } = JSON.parse(line) as Declared & { kind: string };
    declared.push(kind === "disconnected" ? facts : { ...declared.at(-1), ...facts });
  });
  const exporter = await startExporter(node, flags, options);
  return { node, exporter, declared, scrapes: [], freezes: [], restarts: [] };
}

export async function takeScrape({ exporter }: Witness): Promise<TimedScrape> {
  const fromMs = clockMs();
  const scrape = await exporter.scrape();
  return { fromMs, untilMs: clockMs(), scrape };
}

export async function takeCheckpoint(witness: Witness): Promise<Checkpoint> {
  const scrape = await takeScrape(witness);
  const log = readFileSync(witness.node.path("/var/log/corosync/corosync.log"), "utf8");
  // "A new membership (1.1d) was formed. Members joined: 2 3 left: 4"
  const count = (word: string) =>
    [...log.matchAll(new RegExp(`was formed\\..* ${word}: ([\\d ]*\\d)`, "g"))].flatMap(([, nodeIds = ""]) =>
      nodeIds.split(" "),
    ).length;
  return { ...scrape, logged: { joined: count("joined"), left: count("left") } };
}
