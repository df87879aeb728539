// The whole service in this process, with a clock and with events of corosync that the test controls.
import { join } from "node:path";
import type { TestContext } from "node:test";
import { text } from "node:stream/consumers";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { parseSamples, type Scrape } from "../../lab/samples.ts";
import type { StatusDocument } from "../../src/api/status.ts";
import { readExporterConfig } from "../../src/config/config.ts";
import type { Instant } from "../../src/instant.ts";
import { type Journal, openJournal } from "../../src/journal/journal.ts";
import type { PeerClient } from "../../src/peers/reports.ts";
import { startExporter } from "../../src/service/exporter.ts";
import type { ExporterView, Part } from "../../src/service/part.ts";
import { createParts } from "../../src/service/parts/all.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { at } from "../helpers/events.ts";

interface Options {
  readonly flags?: readonly string[];
  /** The folder of an earlier service, to continue from its journal. */
  readonly folder?: string;
  readonly startsAt?: Instant;
  /** Changes what the parts get from the exporter. */
  readonly changeView?: (view: ExporterView) => ExporterView;
  readonly changePart?: (part: Part) => Part;
  /** Whether to use the real code that asks other exporters. By default, they have nothing to report. */
  readonly asksPeers?: boolean;
}

export interface InProcessService {
  readonly folder: string;
  readonly journal: Journal;
  /** The lines that were logged as errors. */
  readonly errors: readonly string[];
  /** Sets the clock, and applies the events. */
  readonly apply: (time: Instant, events: readonly CorosyncEvent[]) => void;
  /** Sets the clock, and leaves the events in corosync's queue, as a quiet cluster does with its polls. */
  readonly queue: (time: Instant, events: readonly CorosyncEvent[]) => void;
  /** Uses the control socket. */
  readonly ask: (path: string, method?: string) => Promise<{ status: number | undefined; body: string }>;
  readonly scrape: () => Promise<Scrape>;
  readonly status: () => Promise<StatusDocument>;
  /** Resolves with the reason if the reload is refused. */
  readonly reload: (flags: readonly string[]) => Promise<string | undefined>;
  readonly close: () => Promise<void>;
}

const noPeers: PeerClient = {
  ask: () => Promise.resolve([]),
  askStatus: () => Promise.reject(new Error("no peers")),
  clientFile: () => undefined,
  prepare: () => undefined,
};

export async function startInProcess(t: TestContext, options: Options = {}): Promise<InProcessService> {
  const { folder = mkdtempSync(join(tmpdir(), "votequorum-service-")) } = options;
  const { changeView = (view: ExporterView) => view, changePart = (part: Part) => part } = options;
  let { flags = [], startsAt: time = at(0) } = options;
  const now = () => time;
  const errors: string[] = [];
  const ignore = () => undefined;
  const log = {
    debug: ignore,
    info: ignore,
    warn: ignore,
    error: (...line: unknown[]) => errors.push(JSON.stringify(line)),
  };
  const read = () => readExporterConfig(["--web.listen-address=127.0.0.1:0", ...flags], {});
  const config = await read();
  const journal = openJournal({ path: join(folder, "journal.jsonl") }, { log, now, lock: () => true });
  const socketPath = join(folder, "control.sock");
  let applyEvents: (events: readonly CorosyncEvent[]) => void = ignore;
  const queued: CorosyncEvent[] = [];
  function pump(): void {
    if (queued.length > 0) applyEvents(queued.splice(0));
  }
  const exporter = await startExporter(config, {
    build: { version: "1.2.3", revision: "abc" },
    addonDirectory: "",
    bootId: "boot",
    hostname: "node1",
    controlSocket: socketPath,
    configSource: { read, keep: () => Promise.resolve() },
    journal,
    log,
    now,
    createParts: (view) => createParts(changeView(view), options.asksPeers ? undefined : noPeers).map(changePart),
    watchCorosync(_options, { apply }) {
      applyEvents = apply;
      return { pump, close: () => Promise.resolve() };
    },
  });
  await journal.flushed();
  let closing: Promise<void> | undefined;
  const close = () => (closing ??= exporter.close());
  t.after(async () => {
    await close();
    rmSync(folder, { recursive: true, force: true });
  });

  async function ask(path: string, method = "GET") {
    const sent = request({ socketPath, path, method, agent: false }).end();
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    return { status: response.statusCode, body: await text(response) };
  }
  return {
    folder,
    journal,
    errors,
    apply(next, events) {
      time = next;
      applyEvents(events);
    },
    queue(next, events) {
      time = next;
      queued.push(...events);
    },
    ask,
    scrape: async () => parseSamples((await ask("/metrics")).body),
    status: async () => JSON.parse((await ask("/api/v1/status")).body) as StatusDocument,
    async reload(next) {
      flags = next;
      return (await exporter.reload()).error;
    },
    close,
  };
}
