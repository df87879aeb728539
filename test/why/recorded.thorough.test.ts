// It never lies: faults that were injected into real clusters. The words of the answers are tested in text.test.ts.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { parse } from "yaml";
import type { FaultDocument } from "../../src/api/incidents.ts";
import type { TotemSettings } from "../../src/state/cmap/cluster-config.ts";
import { evictExcessEvents } from "../../src/state/history/eviction.ts";
import type { RecordedEvent } from "../../src/state/quorum/recorded-event.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { judge } from "../robustness/chains/judge.ts";
import { readRecording } from "../robustness/chains/recording.ts";
import { replayIncidents } from "../robustness/chains/replay.ts";
import { clusterOf, type Lines, START_MS } from "../helpers/journals.ts";

interface Expectation {
  readonly done: string;
  readonly told: readonly string[];
}

/** The first line of a recording by a released version. */
interface Header {
  readonly nodes: readonly string[];
  /** In seconds: when the first fault was injected. */
  readonly beganAt?: number;
  /** For journals of version 0.1.0: what a newer exporter in that cluster would report. */
  readonly totem?: TotemSettings;
  readonly isTwoNode?: boolean;
}

type EventLine = readonly [node: string, ...Lines[number]];

/** As docs/operate/why.md promises. */
const ACCURACY_SECONDS = 10;

const folder = new URL("recorded/", import.meta.url);
const read = (name: string) => readFileSync(new URL(name, folder), "utf8");

// Each of these files begins with what was injected. `npm run chains` records more.
for (const file of readdirSync(new URL("chains/", folder))) {
  test(`why reports each injected fault and nothing else: ${file}`, async () => {
    const recording = readRecording(new URL(`chains/${file}`, folder));
    assert.deepEqual(judge(recording.truth, await replayIncidents(recording)), {
      verdict: "right",
      wrong: [],
      open: [],
    });
  });
}

// In these, one fault hides another, or takes its time away.
for (const file of readdirSync(new URL("open-chains/", folder))) {
  test(`if faults hide each other, why reports nothing false and explains each node that is still missing: ${file}`, async () => {
    const recording = readRecording(new URL(`open-chains/${file}`, folder));
    const { wrong } = judge(recording.truth, await replayIncidents(recording));
    assert.deepEqual(wrong, []);
  });
}

for (const file of readdirSync(new URL("chains/", folder))) {
  test(`why reports nothing false after link events were evicted from the journals: ${file}`, async () => {
    const { truth, answers } = readRecording(new URL(`chains/${file}`, folder));
    const thinned = answers.map((answer) => ({
      ...answer,
      events: withoutLinks(answer.events as readonly RecordedEvent[]),
    }));
    const { wrong } = judge(truth, await replayIncidents({ truth, answers: thinned }));
    assert.deepEqual(wrong, []);
  });
}

/** What is left just before eviction reaches the first event. */
function withoutLinks(events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const fewer = evictExcessEvents(events, { maxEvents: events.length - 1, newestKept: 0 });
  return fewer.length > 1 && fewer[0] === events[0] ? withoutLinks(fewer) : events;
}

const expectations = parse(read("expected.yml")) as Record<string, Expectation>;
for (const [name, { done, told }] of Object.entries(expectations)) {
  const [header, ...events] = read(`${name}.jsonl`)
    .trim()
    .split("\n")
    .map((line): unknown => JSON.parse(line)) as [Header, ...EventLine[]];
  const { totem, ...withoutTotem } = header;

  test(`why reports the expected faults for the recording ${name}: ${done}`, () => {
    const faults = faultsOf(header, events);
    assert.deepEqual(
      faults.flatMap(({ cause, nodes, reset, shutDown }) => [
        `${cause} ${nodes.join(" ")}`,
        ...reset.map((node) => `reset ${node}`),
        ...shutDown.map((node) => `shut-down ${node}`),
      ]),
      told,
    );
    if (header.beganAt === undefined) return;
    const datedAt = (Number(faults[0]?.startMs) - START_MS) / 1000;
    assert.ok(Math.abs(datedAt - header.beganAt) <= ACCURACY_SECONDS, `dated ${datedAt} s`);
  });

  if (totem === undefined || !told.some((line) => line.startsWith("reset"))) continue;
  test(`${name}: the same resets are reported as fencing whether or not corosync's timeouts are known`, () => {
    assert.deepEqual(
      faultsOf(withoutTotem, events).flatMap(({ reset }) => reset),
      faultsOf(header, events).flatMap(({ reset }) => reset),
    );
  });
}

function faultsOf({ nodes, totem, isTwoNode }: Header, events: readonly EventLine[]): readonly FaultDocument[] {
  const journals = nodes.map((name) => {
    const lines = events.filter(([node]) => node === name).map(([, ...line]) => line);
    return [name, lines.length > 0 ? lines : null] as const;
  });
  return findIncidents(clusterOf(Object.fromEntries(journals), totem, isTwoNode)).flatMap(
    (incident) => incidentDocument(incident, (nodeId) => `node${nodeId}`).faults,
  );
}
