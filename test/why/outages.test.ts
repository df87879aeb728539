// `why` says for how long no node had quorum, wherever the journals show that, and tells each event at its own time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { mainIncident, selectIncidents } from "../../src/why/incidents/selection.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { clusterOf, ended, type Lines, merged, shortName, totemOf } from "../helpers/journals.ts";
import { play, recordsOf, reportOf, type Step } from "./simulated-cluster.ts";

const ALL = [1, 2, 3];

const played = (...steps: readonly Step[]) => recordsOf(play(3, steps));
const documentsOf = (cluster: ClusterRecords) =>
  findIncidents(cluster).map((each) => incidentDocument(each, shortName));
const outagesOf = (cluster: ClusterRecords) => documentsOf(cluster).map(({ outageMs }) => outageMs);
const prose = (text: string) => text.replace(/\s+/g, " ");

/** What `why NODE` explains in full. */
function leadFor(nodeId: number, cluster: ClusterRecords): string {
  const question = { sinceMs: 0, nodes: [nodeId] };
  const main = mainIncident(selectIncidents(findIncidents(cluster), question, ALL, shortName), question);
  return prose(reportOf(cluster, main ? [main] : []));
}

const cutWithRestart: readonly Step[] = [
  [0, "cut", [3]],
  [15, "stop", [2]],
  [5, "start", [2]],
  [60, "heal", [3]],
];

test("the outage is told first, and apart from the time of a node that was out for longer", () => {
  const cluster = played(...cutWithRestart);
  assert.deepEqual(outagesOf(cluster), [5000]);
  assert.match(
    prose(reportOf(cluster)),
    /UTC No node had quorum for 5 s\. n3 lost quorum for 80 s;.* 12:02:02 No node had quorum for 5 s\./,
  );
});

test("a node that does not answer, or a gap in its journal, does not count as being without quorum", () => {
  const { journals } = play(3, cutWithRestart);
  const { n1 = [], n2 = [], n3 = [] } = journals;
  const exporterRestart: Lines = [[130, "exporter-started", { since: 120 }]];
  for (const others of [{}, { n3: merged(n3, exporterRestart) }]) {
    const cluster = recordsOf({ nodeIds: ALL, journals: { n1, n2, ...others } });
    assert.deepEqual(outagesOf(cluster), [null]);
    assert.doesNotMatch(reportOf(cluster), /no node|kept/i);
    assert.match(prose(reportOf(cluster)), /n1 and n2 had no quorum for 5 s; no data from n3/);
  }
});

test("the outage has no length while it goes on", () => {
  const [{ outageMs, headline } = assert.fail()] = documentsOf(played([0, "cut", ALL]));
  assert.equal(outageMs, null);
  assert.match(headline, /^No node has quorum \(still going on\)/);
});

test("a rolling restart has no outage", () => {
  assert.deepEqual(outagesOf(played([0, "restart", [1]], [20, "reboot", [2]], [20, "restart", [3]])), [0]);
});

test("a planned stop of the whole cluster has an outage, and is not called a loss", () => {
  const cluster = played([0, "shut down", [3]], [2, "shut down", [2]], [2, "shut down", [1]], [7200, "start", ALL]);
  const [{ impact, outageMs } = assert.fail()] = documentsOf(cluster);
  assert.deepEqual([impact, outageMs], ["all-down", 7_202_000]);
  assert.doesNotMatch(reportOf(cluster), /lost|without/);
});

test("after a power failure, the outage lasts until corosync is started, and not only until the hosts have booted", () => {
  const journal = (code: string): Lines => [
    [0, "exporter-started"],
    [0, "observation-started", { quorate: true, members: [1, 2] }],
    [200, "host-booted", { since: 100, wasStopped: false }],
    [200, "exporter-started", { since: 100 }],
    [201, "corosync-lost", { ...ended, call: "votequorum_initialize", code }],
    [900, "corosync-back"],
    [900, "observation-started", { since: 99, quorate: true, members: [1, 2] }],
  ];
  const outagesWith = (code: string) => outagesOf(clusterOf({ n1: journal(code), n2: journal(code) }, totemOf(3)));
  assert.deepEqual(outagesWith(ended.code), [800_000]);
  // An exporter that is refused cannot know whether corosync has quorum.
  assert.deepEqual(outagesWith("CS_ERR_ACCESS"), [null]);
});

test("the wait of a cold start belongs to the outage, and not to the earlier stop of its node", () => {
  const cluster = played([0, "stop", [3]], [100, "stop", ALL], [100, "start", [3]], [70, "start", ALL]);
  assert.deepEqual(outagesOf(cluster), [0, 170_000]);
  assert.match(leadFor(3, cluster), /^2026-01-31 12:03:20 UTC .* 12:05:00 n3 was without quorum for (up to )?70 s/);
});

test("each wait and each forcing of quorum is told with its own time", () => {
  const forcedAgain = (undo: Step[1], seconds: number): readonly Step[] => [
    [60, undo, [1]],
    [seconds, "force", [1]],
  ];
  const steps = [...forcedAgain("restart", 20), ...forcedAgain("restart", 45), ...forcedAgain("reload", 29)];
  const cluster = played([0, "reset", [2, 3]], [3, "force", [1]], ...steps);
  const text = findIncidents(cluster).map((incident) => prose(reportOf(cluster, [incident])));
  assert.deepEqual(
    [...text.join().matchAll(/(\S+) Quorum was restored/g)].map(([, time]) => time),
    ["12:01:50", "12:03:11", "12:04:57", "12:06:26"],
  );
  assert.match(text.join(), /12:04:12 n1 was without quorum for 45 s/);
});

test("why NODE leads with the loss of quorum of a node that was rebooted while it was still out", () => {
  const cluster = played(
    [0, "cut", [3]],
    [10, "reset", [3]],
    [10, "start", [3]],
    [70, "reboot", [3]],
    [20, "heal", ALL],
  );
  assert.match(leadFor(3, cluster), /UTC n3 lost quorum .* n3 was cut off .* n3 was shut down or rebooted cleanly/);
  assert.doesNotMatch(reportOf(cluster), /Quorum was kept/);
});

test("why NODE leads with a later reset of that node, also while another node is still without quorum", () => {
  const steps: readonly Step[] = [
    [0, "cut", [1, 2, 3, 4, 5]],
    [20, "heal", [1, 2, 3, 4]],
    [600, "reset", [1]],
    [60, "start", [1]],
  ];
  assert.match(leadFor(1, recordsOf(play(5, steps))), /n1 went down without a clean shutdown/);
});

test("why NODE on the last node says that a dead node is still out", () => {
  const cluster = played([0, "reset", [2, 3]], [5, "force", [1]]);
  assert.match(
    leadFor(2, cluster),
    /n1 lost contact with all other nodes\..* It still has no contact with n2 and n3\./,
  );
});

test("a node that comes and goes later does not change an earlier stop of all nodes", () => {
  const stop: readonly Step[] = [
    [0, "stop", ALL],
    [15, "start", [1]],
    [70, "start", ALL],
  ];
  const [later] = documentsOf(played(...stop, [600, "add", ALL], [90, "remove", ALL]));
  assert.deepEqual([later], documentsOf(played(...stop)));
  assert.equal(later?.impact, "all-down");
});

test("an old journal does not show when corosync was started after a boot, so no wait is told", () => {
  const n3: Lines = [
    [0, "exporter-started"],
    [120, "host-booted", { since: 100, wasStopped: false }],
    [120, "exporter-started", { since: 100 }],
    [200, "quorum-gained"],
  ];
  assert.doesNotMatch(reportOf(clusterOf({ n1: [], n2: [], n3 }, totemOf(3))), /without quorum/);
});

test("the text stays short if a node is reset again and again while it has no quorum", () => {
  const resets = Array.from({ length: 300 }, (): readonly Step[] => [
    [60, "reset", [3]],
    [90, "start", [3]],
  ]);
  const text = reportOf(played([0, "cut", [3]], ...resets.flat()));
  assert.match(text, /\(\d+ more; --json has all faults\)/);
  assert.ok(text.split("\n").length < 400);
});

test("after a power failure, the answer is about that, and not about the node that was found missing afterwards", () => {
  const text = prose(reportOf(played([0, "reset", ALL], [30, "start", [1, 2]])));
  assert.match(text, /^\S+ \S+ UTC n1 and n2 had no quorum for 37 s; no data from n3 .* n3 was found missing/);
});

test("a note says that a reinstalled node has no record of an earlier outage", () => {
  const { n1 = [], n2 = [] } = play(3, cutWithRestart).journals;
  const n3: Lines = [
    [600, "exporter-started"],
    [601, "observation-started", { quorate: true, members: ALL }],
  ];
  const text = prose(reportOf(recordsOf({ nodeIds: ALL, journals: { n1, n2, n3 } })));
  assert.match(text, /Note The journal of n3 begins at 2026-01-31 12:10:00 UTC/);
  assert.doesNotMatch(reportOf(played(...cutWithRestart, [600, "add", ALL])), /journal of/);
});
