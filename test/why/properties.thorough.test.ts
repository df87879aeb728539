// No journal ends the command or the service, and no loss of quorum goes unreported.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import * as v from "valibot";
import { incidentsSchema } from "../../src/api/incidents.ts";
import { editActions, editSubjects } from "../../src/state/cmap/config-edits.ts";
import { changeKinds } from "../../src/state/quorum/change.ts";
import type { KnownEvent } from "../../src/state/quorum/recorded-event.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { indexPeriods } from "../../src/why/periods.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { clusterOf, ended, hung, type Lines, shortName, timeOf, totemOf } from "../helpers/journals.ts";

const options = { seed: 1, numRuns: 300 };
const seconds = fc.nat(200);
const totem = fc.constantFrom(totemOf(1), totemOf(30, "udpu"), totemOf(10));

/** Has the fields of all kinds. */
const line = fc
  .record({
    at: seconds,
    kind: fc.oneof(fc.constantFrom(...changeKinds), fc.constant("node-left" as const)),
    since: fc.oneof(fc.constant({}), fc.record({ since: seconds })),
    nodeName: fc.constantFrom("n1", "n2", "n3", "n4"),
    amount: fc.nat(60),
    flag: fc.boolean(),
    totem,
    uptime: seconds,
    isTokenLost: fc.option(fc.boolean(), { nil: undefined }),
  })
  .map(({ at, kind, since, nodeName, amount, flag, totem, uptime, isTokenLost }): Lines[number] => [
    at,
    kind,
    {
      ...since,
      ...totem,
      ...(flag ? ended : hung),
      ...(kind === "ring-degraded" && { links: [], signs: ["loss", "retransmits"] }),
      ...(isTokenLost !== undefined && { isTokenLost }),
      // Few IDs, so that nodes share rings.
      ringId: `1.${amount % 8}`,
      sinceMonotonicSeconds: uptime,
      nodeName,
      link: 0,
      from: 30,
      to: amount,
      seconds: amount,
      gapSeconds: amount,
      retransmits: amount,
      count: 1,
      isMember: flag,
      wasStopped: flag,
      hasCrashed: flag,
      quorate: flag,
      members: [1, 2],
      sides: [[1], [2, 3]],
      previous: { clusterName: "old", nodeId: 1 },
      current: { clusterName: "prod", nodeId: 1 },
      isFromJournal: flag,
      subject: editSubjects[amount % editSubjects.length],
      action: editActions[uptime % editActions.length],
      name: nodeName,
      scope: flag ? "links" : "noise",
    },
  ]);
const lines = fc.array(line, { maxLength: 25, size: "max" });

/** As an old journal has it: without a monotonic clock, and without rings to compare clocks by. */
const oldJournal = lines.map((all) =>
  all.map(([at, kind, { ringId, ...fields } = {}]): Lines[number] => [
    at,
    kind,
    kind === "ring-renewed" ? { ringId, ...fields } : fields,
  ]),
);

/** Mostly in order and with a steady clock, which now and then steps or stands still. */
const currentJournal = fc
  .tuple(
    lines,
    fc.array(fc.oneof({ arbitrary: fc.constant(0), weight: 5 }, { arbitrary: seconds, weight: 1 }), { minLength: 25 }),
  )
  .map(([all, steps]) =>
    all
      .toSorted(([a], [b]) => a - b)
      .map(([at, kind, fields], index): Lines[number] => [
        at,
        kind,
        { ...fields, monotonicSeconds: at + (steps[index] ?? 0) },
      ]),
  );

/** The last is that of an exporter that was upgraded. */
const journal = fc.oneof(
  oldJournal,
  currentJournal,
  fc.tuple(oldJournal, currentJournal).map((parts) => parts.flat()),
);

test("any events in any order give valid incidents, with every loss of quorum", () => {
  const nodes = fc.record({ n1: journal, n2: journal, n3: fc.option(journal) });
  fc.assert(
    fc.property(nodes, fc.option(totem, { nil: undefined }), fc.boolean(), (nodes, totem, isTwoNode) => {
      const incidents = findIncidents(clusterOf(nodes, totem, isTwoNode));
      const documents = incidents.map((each) => incidentDocument(each, shortName));
      const json = JSON.stringify(documents);
      v.parse(incidentsSchema, JSON.parse(json));
      assert.doesNotMatch(json, /NaN|Infinity|undefined|"nodes":\[\]/);
      const isNamed = documents.some(({ quorumLost }) => quorumLost.includes("n1"));
      const hasLost = nodes.n1.some(([, kind]) => kind === "quorum-lost");
      const hasWaited = nodes.n1.some(
        ([, kind, fields]) => kind === "quorum-gained" || (kind === "observation-started" && !fields?.["quorate"]),
      );
      if (hasLost || !hasWaited) assert.equal(isNamed, hasLost);
    }),
    options,
  );
});

test("an event of a kind that `why` does not use changes no answer", () => {
  const nodes = fc.record({ n1: journal, n2: journal, n3: fc.option(journal) });
  fc.assert(
    fc.property(nodes, seconds, (nodes, at) => {
      const cluster = clusterOf(nodes, totemOf(3));
      const unused = { id: 99, time: timeOf(at), kind: "node-repainted" } as unknown as KnownEvent;
      const records = new Map(
        [...cluster.records].map(([id, record]) => [id, { ...record, journal: [unused, ...record.journal, unused] }]),
      );
      const answer = (cluster: ClusterRecords) =>
        findIncidents(cluster).map((each) => incidentDocument(each, shortName));
      assert.deepEqual(answer({ ...cluster, records }), answer(cluster));
    }),
    { ...options, numRuns: 50 },
  );
});

test("the period index returns the same overlapping periods as a linear search", () => {
  const period = fc
    .record({ node: fc.nat(1), startMs: seconds, length: fc.option(fc.nat(50), { nil: Infinity }) })
    .map(({ node, startMs, length }) => ({ nodes: [node], startMs, endMs: startMs + length }));
  fc.assert(
    fc.property(fc.array(period, { maxLength: 40, size: "max" }), period, (periods, { startMs, endMs }) => {
      const index = indexPeriods(periods);
      const expected = index.all.filter((each) => each.startMs <= endMs && each.endMs >= startMs);
      assert.deepEqual(index.during(startMs, endMs), expected);
      assert.deepEqual(
        index.of(1, startMs, endMs),
        expected.filter(({ nodes }) => nodes.includes(1)),
      );
    }),
    options,
  );
});
