// Plays the events of a real corosync to the real exporter, which then needs neither corosync nor the native addons.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { now } from "../src/runtime/clock.ts";
import { readExporterConfig } from "../src/config/config.ts";
import type { CorosyncDeps } from "../src/corosync/cmap.ts";
import type * as Exporter from "../src/service/exporter.ts";
import type * as Parts from "../src/service/parts/all.ts";
import type { PeerClient } from "../src/peers/reports.ts";
import { subtractMs, type Instant } from "../src/instant.ts";
import { openJournal } from "../src/journal/journal.ts";
import { createLog } from "../src/runtime/log.ts";
import type { CorosyncEvent } from "../src/state/quorum/corosync-event.ts";
import { temporaryFolder } from "./folder.ts";
import { forward } from "./forward.ts";
import type { Options } from "./options.ts";
import { startPhone } from "./phone.ts";
import { freeAddress, listen, listenFlag, portOf, urlOf } from "./ports.ts";
import { prompt, say } from "./prompt.ts";

/** A line of recording.jsonl, which record.ts writes. */
export interface Batch {
  readonly at: Instant;
  readonly events: readonly CorosyncEvent[];
}

const STORY =
  "This is a recording, not a live cluster: node1 is cut off 15 seconds after the start, and is back 20 seconds later.";
const HELP = 'Metrics are at /metrics. A recording takes no commands; "exit" or Ctrl-C stops it.';

/** The other nodes exist only in the recording. */
const noPeers: PeerClient = {
  ask: () => Promise.resolve([]),
  askStatus: () => Promise.reject(new Error("no peers")),
  clientFile: () => undefined,
  prepare: () => undefined,
};

export async function playRecording({ flags, page, scheme }: Options): Promise<void> {
  const server = await listen(page);
  const address = await freeAddress({ host: "127.0.0.1", port: 0 });
  const config = await readExporterConfig([listenFlag(address), await startPhone(address.host), ...flags], {
    ...process.env,
    STATE_DIRECTORY: temporaryFolder(),
  });
  const { log } = createLog({ ...config, logLevel: "error" });
  const { version } = JSON.parse(read("../package.json")) as { readonly version: string };
  // Only the compiled program has the manual and the runbooks.
  const compiled = (path: string): Promise<unknown> => import(new URL(`../dist/${path}`, import.meta.url).href);
  const { startExporter } = (await compiled("service/exporter.js")) as typeof Exporter;
  const { createParts } = (await compiled("service/parts/all.js")) as typeof Parts;
  await startExporter(config, {
    build: { version, revision: "recording" },
    addonDirectory: "",
    bootId: "recording",
    hostname: "node1",
    controlSocket: undefined,
    journal: openJournal({ path: config.journalPath }, { log, now, lock: () => true }),
    log,
    now,
    createParts: (exporter) => createParts(exporter, noPeers),
    watchCorosync(_options, { apply }) {
      void play(apply);
      return { pump: () => undefined, close: () => Promise.resolve() };
    },
  });
  forward(server, urlOf(scheme, address), (html) => html.replace("<main>", `<main><p><strong>${STORY}</strong></p>`));
  say(`\n${STORY}\nWatch it at ${urlOf(scheme, { ...page, port: portOf(server) })}\n${HELP}\n`);
  void prompt(HELP, () => Promise.resolve(HELP));
}

async function play(apply: CorosyncDeps["apply"]): Promise<never> {
  const all = read("recording.jsonl").trim().split("\n");
  // The calm end repeats. It has a single reading of cmap, so that no counter goes backwards.
  const end = all.slice(all.findLastIndex((line) => parseBatch(line).events.some(({ kind }) => kind === "cmap")));
  for (let lines = all; ; lines = end) {
    const [first = ""] = lines;
    const shiftMs = now().monotonicMs - parseBatch(first).at.monotonicMs;
    for (const line of lines) {
      const { at, events } = parseBatch(line, shiftMs);
      await sleep(Math.max(0, at.monotonicMs - now().monotonicMs));
      apply(events);
    }
  }
}

/** Moves all its instants, and gives them today's date. */
function parseBatch(line: string, shiftMs = 0): Batch {
  const present = now();
  return JSON.parse(line, (_key, value: Partial<Instant> | null) =>
    value?.monotonicMs === undefined ? value : subtractMs(present, present.monotonicMs - value.monotonicMs - shiftMs),
  ) as Batch;
}

function read(path: string): string {
  return readFileSync(new URL(path, import.meta.url), "utf8");
}
