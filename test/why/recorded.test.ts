// It never lies: incidents that were played on real corosync clusters, one per line of the files in recorded/. `answer`
// and `headlines` are model-labelled: a language model compared them with what was done.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import type { TotemSettings } from "../../src/cmap/cluster-config.ts";
import { headline } from "../../src/why/headline.ts";
import { findIncidents } from "../../src/why/incidents.ts";
import { clusterOf, type Nodes, START_MS } from "./journals.ts";

interface Recording {
  readonly name: string;
  /** What was done to the cluster. */
  readonly done: readonly string[];
  /** In seconds: when the first fault was injected. */
  readonly beganAt?: number;
  /** For journals of version 0.1.0: what a newer exporter in that cluster would report. */
  readonly totem?: TotemSettings;
  readonly isTwoNode?: boolean;
  readonly answer: readonly string[];
  readonly headlines: readonly string[];
  readonly journals: Nodes;
}

/** As docs/why.md promises. */
const ACCURACY_SECONDS = 10;

const nameOf = (nodeId: number) => `node${nodeId}`;
const folder = new URL("recorded/", import.meta.url);

for (const file of readdirSync(folder)) {
  const lines = readFileSync(new URL(file, folder), "utf8").trim().split("\n");
  for (const line of lines) {
    const recording = JSON.parse(line) as Recording;
    test(`${file}: ${recording.name}`, () => check(recording));
    if (recording.totem === undefined) continue;
    test(`${file}: ${recording.name}: unknown timeouts do not turn a reset into fencing`, () => {
      assert.deepEqual(
        probablyFenced(recording, undefined),
        probablyFenced(recording, recording.totem),
      );
    });
  }
}

function probablyFenced(
  { journals, isTwoNode }: Recording,
  totem: TotemSettings | undefined,
): readonly number[] {
  return findIncidents(clusterOf(journals, totem, isTwoNode))
    .flatMap(({ faults }) => faults)
    .flatMap(({ reset }) => reset);
}

function check(recording: Recording): void {
  const { journals, totem, isTwoNode, beganAt } = recording;
  const incidents = findIncidents(clusterOf(journals, totem, isTwoNode));
  const faults = incidents.flatMap((incident) => incident.faults);
  assert.deepEqual(
    faults.map(
      ({ cause, nodes }) => `${cause}: ${nodes.map(nameOf).join(" ")}`,
    ),
    recording.answer,
  );
  assert.deepEqual(
    incidents.map((incident) => headline(incident, nameOf)),
    recording.headlines,
  );
  if (beganAt === undefined) return;
  const datedAt = (Number(faults[0]?.startMs) - START_MS) / 1000;
  assert.ok(
    Math.abs(datedAt - beganAt) <= ACCURACY_SECONDS,
    `dated ${datedAt} s`,
  );
}
