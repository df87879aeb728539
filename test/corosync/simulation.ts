// Replaces the native addons, the clock and corosync's files, so that a test decides the order of events and waits for
// nothing. The tests with test/native/standin.ts cover the real addons.
import assert from "node:assert/strict";
import fs from "node:fs";
import { createRequire, Module, syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import type { CmapAnswer, CmapSample, CmapThread, NativeThread, VotequorumEvent } from "../../src/corosync/addon.ts";
import type { CorosyncDeps } from "../../src/corosync/cmap.ts";
import type { Instant } from "../../src/instant.ts";
import type { CmapName } from "../../src/state/cmap/cmap-stats.ts";
import type { TokenSamplingOptions } from "../../src/state/cmap/token-sample.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { at } from "../helpers/events.ts";

export interface SimulatedThread<Event> extends NativeThread<Event> {
  /** Queues the events, and resolves once the exporter has handled them. */
  readonly send: (...events: readonly Event[]) => Promise<void>;
  /** Queues polls with unchanged answers, which wake the exporter only if the cluster is not quiet. */
  readonly sendUnchanged: (...events: readonly Event[]) => Promise<void>;
  readonly overflow: () => Promise<void>;
}

export interface Simulation {
  readonly addonDirectory: string;
  readonly deps: CorosyncDeps;
  /** The keys of both maps. A test may change them. */
  readonly values: Record<string, string | number>;
  /** Returns the error code for a request that is to fail. */
  failureOf: (map: CmapName, names: readonly string[]) => string | undefined;
  /** The contents of corosync's files, by path. */
  readonly files: Map<string, string | Error>;
  /** Each key that corosync was asked for, in order. */
  readonly asked: string[];
  readonly samplings: (TokenSamplingOptions & { readonly mustReport: boolean })[];
  readonly watchOptions: object[];
  readonly events: CorosyncEvent[];
  /** Each line begins with its level, and ends with its fields as JSON. */
  readonly log: string[];
  readonly eventsOf: <Kind extends CorosyncEvent["kind"]>(kind: Kind) => Extract<CorosyncEvent, { kind: Kind }>[];
  /** These return the newest thread of their addon. */
  readonly votequorum: () => SimulatedThread<VotequorumEvent>;
  readonly cmap: () => SimulatedThread<CmapAnswer | CmapSample>;
  readonly installAddons: () => void;
  /** Advances the clock and runs the timers. */
  readonly pass: (ms: number) => Promise<void>;
  /** Advances the clock without the timers, as for a process that is stopped. */
  readonly skip: (ms: number) => void;
}

const STEP_MS = 100;

export function simulateCorosync(t: TestContext, { hasAddons = true } = {}): Simulation {
  const addonDirectory = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "votequorum-addons-")));
  t.after(() => fs.rmSync(addonDirectory, { recursive: true }));
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  let nowMs = 0;
  let votequorum: SimulatedThread<VotequorumEvent> | undefined;
  let cmap: SimulatedThread<CmapAnswer | CmapSample> | undefined;
  const logAt = (level: string) => (fields: object | string, message?: string) => {
    simulation.log.push(`${level} ${typeof fields === "string" ? fields : `${message} ${JSON.stringify(fields)}`}`);
  };
  const simulation: Simulation = {
    addonDirectory,
    deps: {
      apply(events) {
        assert.notEqual(events.length, 0, "an empty batch wakes the journal and alerting for nothing");
        simulation.events.push(...events);
      },
      log: { debug: logAt("debug"), info: logAt("info"), warn: logAt("warn"), error: logAt("error") },
      now: () => at(nowMs),
    },
    values: { "totem.cluster_name": "shop", "runtime.config.totem.token": 3_000, "stats.srp.operational_entered": 4 },
    failureOf: () => undefined,
    files: simulateFiles(t),
    asked: [],
    samplings: [],
    watchOptions: [],
    events: [],
    log: [],
    eventsOf: (kind) =>
      simulation.events.filter((event): event is Extract<CorosyncEvent, { kind: typeof kind }> => event.kind === kind),
    votequorum: () => votequorum ?? assert.fail("votequorum was not opened"),
    cmap: () => cmap ?? assert.fail("cmap was not opened"),
    installAddons() {
      installAddon(join(addonDirectory, "cmap.node"), {
        open: (notify: () => void) => (cmap = createCmapThread(simulation, notify)),
      });
      installAddon(join(addonDirectory, "votequorum.node"), {
        watch(options: object, notify: () => void) {
          simulation.watchOptions.push(options);
          return (votequorum = createThread(notify));
        },
      });
    },
    async pass(ms) {
      await settle();
      for (let leftMs = ms; leftMs > 0; leftMs -= STEP_MS) {
        const stepMs = Math.min(leftMs, STEP_MS);
        nowMs += stepMs;
        t.mock.timers.tick(stepMs);
        await settle();
      }
    },
    skip: (ms) => (nowMs += ms),
  };
  if (hasAddons) simulation.installAddons();
  return simulation;
}

/** `require()` takes a module from its cache, provided that the file exists. */
function installAddon(path: string, exports: object): void {
  fs.writeFileSync(path, "");
  createRequire(import.meta.url).cache[path] = Object.assign(new Module(path), { exports, loaded: true });
}

function createThread<Event extends { readonly at: Instant }>(notify: () => void): SimulatedThread<Event> {
  const queue: Event[] = [];
  let state: "running" | "stopped" | "overflowed" = "running";
  let isQuiet = false;
  function send(...events: readonly Event[]): Promise<void> {
    queue.push(...events);
    notify();
    return settle();
  }
  return {
    send,
    sendUnchanged(...events) {
      if (!isQuiet) return send(...events);
      queue.push(...events);
      return settle();
    },
    newestQueuedMs: () => queue.at(-1)?.at.monotonicMs,
    setQuiet: (value) => (isQuiet = value),
    overflow() {
      state = "overflowed";
      return send();
    },
    take: () => queue.splice(0),
    stop: () => (state = "stopped"),
    isRunning: () => state === "running",
    hasOverflowed: () => state === "overflowed",
  };
}

/** Like the native thread, it starts unpaused, and holds a read back while it is paused. */
function createCmapThread(simulation: Simulation, notify: () => void): CmapThread & ReturnType<Simulation["cmap"]> {
  const thread = createThread<CmapAnswer | CmapSample>(notify);
  let isPaused = false;
  let waiting: { readonly map: CmapName; readonly names: readonly string[] } | undefined;
  function answer(): void {
    if (isPaused || waiting === undefined || !thread.isRunning()) return;
    const { map, names } = waiting;
    waiting = undefined;
    simulation.asked.push(...names);
    const at = simulation.deps.now();
    const code = simulation.failureOf(map, names);
    const values = Object.fromEntries(Object.entries(simulation.values).filter(([name]) => names.includes(name)));
    void thread.send(
      code === undefined ? { kind: "read", at, values } : { kind: "failed", at, call: "cmap_get", code },
    );
  }
  return {
    ...thread,
    read(map, names) {
      waiting = { map, names };
      answer();
    },
    sample: (sampling, mustReport) => simulation.samplings.push({ ...sampling, mustReport }),
    setPaused(value) {
      isPaused = value;
      answer();
    },
  };
}

function simulateFiles(t: TestContext): Simulation["files"] {
  const files: Simulation["files"] = new Map();
  function read(path: string): Promise<string> {
    const content = files.get(path) ?? Object.assign(new Error("no such file"), { code: "ENOENT" });
    return typeof content === "string" ? Promise.resolve(content) : Promise.reject(content);
  }
  t.mock.method(fs, "existsSync", (path: string) => files.has(path));
  t.mock.method(fs.promises, "access", read);
  t.mock.method(fs.promises, "readFile", read);
  // Named imports of Node.js' own modules see a mock, and its removal, only after this call.
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.reset();
    syncBuiltinESMExports();
  });
  return files;
}
