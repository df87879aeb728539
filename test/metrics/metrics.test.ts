import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import fc from "fast-check";
import { metricSections } from "../../src/metrics/metrics.ts";
import type { MetricsSources } from "../../src/metrics/section.ts";
import { CMAP_INTERVAL_MS } from "../../src/state/cmap/cmap-stats.ts";
import { flagBits } from "../../src/state/quorum/flags.ts";
import type { State } from "../../src/state/quorum/state.ts";
import {
  cmap,
  config,
  connected,
  disconnected,
  FRESH_MS,
  healthy,
  membership,
  poll,
  quorum,
  run,
} from "../helpers/events.ts";
import { needs } from "../helpers/needs.ts";
import { metricsOf } from "../helpers/metrics-of.ts";

/** Three nodes with quorum and names. */
const named = run([cmap(1000)], healthy).state;

function scrape(state: State, ms: number, sources?: Partial<MetricsSources>): Promise<string> {
  return metricsOf(() => state, ms, sources).render();
}

test("a scrape shows quorum, with the names of the cluster and the node", async () => {
  const text = await scrape(named, 1500);
  const node = 'cluster_name="prod",node_name="node1"';
  assert.match(text, new RegExp(`^votequorum_quorate\\{${node}\\} 1$`, "m"));
  assert.match(text, /^votequorum_node_state\{peer_name="node3",peer_id="3",state="member",.*\} 1$/m);
});

test("through a restart of corosync with another file, a scrape has both old names or both new ones", async () => {
  const node7 = { nodeId: 7, name: "web7", votes: 1, addresses: [] };
  const read = { ...cmap(2000), config: { ...config([], "shop"), nodes: [node7], ownNodeId: 7 } };
  const answer = [
    connected(2000, "boot/2"),
    quorum(2000, true),
    poll(2000, [7], { nodeId: 7, flags: flagBits.quorate }),
  ];
  const [oldNames, newNames] = ['cluster_name="prod",node_name="node1"', 'cluster_name="shop",node_name="web7"'];
  const stopped = run([disconnected(1500)], named).state;
  for (const [events, expected] of [
    [answer, `votequorum_quorate{${oldNames}} 1`],
    [[read], `votequorum_up{${newNames}} 0`],
    [[...answer, read], `votequorum_quorate{${newNames}} 1`],
  ] as const) {
    const lines = (await scrape(run(events, stopped).state, 2000)).split("\n");
    assert.ok(lines.includes(expected), `No line is ${expected}`);
  }
});

test("a scrape never shows quorum, votes or members while corosync is frozen or gone", async () => {
  const frozen = await scrape(named, 1000 + FRESH_MS + 1);
  const gone = await scrape(run([disconnected(1500)], named).state, 1600);
  const current = Object.keys(metricSections[0]?.metrics ?? {});
  for (const text of [frozen, gone]) {
    assert.match(text, /^votequorum_up\{cluster_name="prod".*\} 0$/m);
    const shown = current.filter((name) => text.includes(`\n${name}{`));
    assert.deepEqual(shown, ["votequorum_up"]);
    assert.doesNotMatch(text, /^votequorum_node_(state|votes)\{/m);
  }
});

test("a scrape never shows old links or configuration, even if corosync still answers polls", async () => {
  const ms = 1000 + CMAP_INTERVAL_MS + FRESH_MS + 1;
  const text = await scrape(run([poll(ms, [1, 2, 3])], named).state, ms);
  assert.match(text, /^votequorum_up\{.*\} 1$/m);
  assert.doesNotMatch(text, /^corosync_(?!crashes_total)/m);
});

test("a scrape contains no values of the previous one", async () => {
  let state = named;
  const metrics = metricsOf(() => state, 2000);
  const first = await metrics.render();
  const member = /^votequorum_node_state\{peer_name="node2".*"member".*\} 1$/m;
  assert.match(first, member);
  assert.match(await metrics.render(), member);
  state = run([disconnected(1500)], state).state;
  assert.doesNotMatch(await metrics.render(), /^votequorum_(quorate|node_state)/m);
  const events = [connected(1900, "boot/2"), ...membership(1900, [1, 2, 3])];
  state = run(events, state).state;
  assert.match(await metrics.render(), member);
});

test("counters are absent until the journal was read, so they do not start at 0", async () => {
  const isUnread = { isRestored: () => false, missed: () => 0 };
  const text = await scrape(named, 1500, isUnread);
  for (const name of [
    ...Object.keys(metricSections[2]?.metrics ?? {}),
    "votequorum_node_leaves_total",
    "votequorum_alerts_missed_total",
  ]) {
    assert.doesNotMatch(text, new RegExp(`^${name}[ {]`, "m"));
  }
  assert.match(text, /^votequorum_quorate\{.*\} 1$/m);
});

test("after the cluster is renamed, no series has the old cluster_name", async () => {
  let state = named;
  const metrics = metricsOf(() => state, 1500);
  await metrics.render();
  const renamed = { ...cmap(1400), config: config([1, 2, 3], "south") };
  state = run([renamed], state).state;
  const text = await metrics.render();
  assert.match(text, /cluster_name="south"/);
  assert.doesNotMatch(text, /cluster_name="prod"/);
});

test("a link failure is still counted after corosync-cmapctl -C knet has reset knet's counters", async () => {
  const started = cmap(1100, { downCount: 1, upCount: 1 });
  const lost = { connected: false, downCount: 2, upCount: 1 };
  const cleared = cmap(1200, { downCount: 0, upCount: 0 });
  const lostLater = { connected: false, downCount: 1, upCount: 0 };
  const losses = async (...events: Parameters<typeof run>[0]) => {
    const text = await scrape(run([started, ...events], healthy).state, 1500);
    return /^corosync_knet_link_down_total\{.*\} (\d)$/m.exec(text)?.[1];
  };
  assert.equal(await losses(), "0");
  assert.equal(await losses(cmap(1300, lost)), "1");
  assert.equal(await losses(cleared, cmap(1300, lostLater)), "1");
});

test("a configured node without a vote is no missing voter, even if it never joined", async () => {
  const missing = async (votes: number) => {
    const read = cmap(1400);
    const known = config([1, 2, 3, 4]);
    const nodes = known.nodes.map((node) => (node.nodeId === 4 ? { ...node, votes } : node));
    const event = { ...read, config: { ...known, nodes } };
    const text = await scrape(run([event], named).state, 1500);
    return /^votequorum_missing_voters\{.*\} (\d)$/m.exec(text)?.[1];
  };
  assert.equal(await missing(0), "0");
  assert.equal(await missing(1), "1");
});

test("corosync_config_hash stays the same when last_man_standing lowers expected votes", async () => {
  const hash = async (flags: number, expectedVotes: number) => {
    const event = poll(1400, [1, 2, 3], { flags, expectedVotes });
    const text = await scrape(run([event], named).state, 1500);
    return /^corosync_config_hash\{.*\} (\d+)$/m.exec(text)?.[1];
  };
  const { quorate, last_man_standing } = flagBits;
  const released = await hash(quorate, 3);
  assert.equal(await hash(quorate | last_man_standing, 3), released);
  assert.equal(await hash(quorate | last_man_standing, 2), released);
  // Somebody changed them on one node.
  assert.notEqual(await hash(quorate, 2), released);
  // Nodes run different versions during an upgrade, so the value must stay what it was.
  assert.equal(released, "201699273568492");
});

test("a NaN drops its own series, not the scrape", async () => {
  const state = run([poll(1400, [1, 2, 3], { totalVotes: NaN })], named).state;
  const text = await scrape(state, 1500, { journalErrors: () => NaN });
  assert.doesNotMatch(text, /^votequorum_(total_votes|journal_errors_total)\{/m);
  assert.match(text, /^votequorum_quorate\{.*\} 1$/m);
});

test("the scrape is valid for any name of cluster and nodes", needs("prometheus"), async () => {
  const name = fc.oneof(
    fc.string({ unit: "binary", maxLength: 50 }),
    fc.constantFrom('a"b', "a\\", "a\nb", "a\\nb", '",x="', "x".repeat(10_000)),
  );
  await fc.assert(
    fc.asyncProperty(name, name, async (clusterName, twoNodes) => {
      const known = config([1, 2, 3], clusterName);
      const nodes = known.nodes.map((node) => ({ ...node, name: twoNodes }));
      const event = { ...cmap(1400), config: { ...known, nodes } };
      const text = await scrape(run([event], named).state, 1500);
      const { status, stderr } = spawnSync("promtool", ["check", "metrics"], { input: text, encoding: "utf8" });
      assert.equal(status, 0, stderr);
      const series = text.match(/^\w.*(?= )/gm) ?? [];
      assert.equal(new Set(series).size, series.length);
      // Parsed like Prometheus does.
      const [, value = ""] = /^votequorum_up\{cluster_name="((?:[^"\\]|\\.)*)"/m.exec(text) ?? [];
      const unescaped = value.replace(/\\(.)/g, (_, character: string) => (character === "n" ? "\n" : character));
      assert.equal(unescaped, clusterName);
    }),
    { seed: 1, numRuns: 25 },
  );
});

test("after connecting, votequorum_sync_in_progress is absent until cmap answers or 3 s have passed", async () => {
  const series = /^votequorum_sync_in_progress.* 0$/m;
  assert.doesNotMatch(await scrape(healthy, 1500), series);
  assert.match(await scrape(named, 1500), series);
  assert.match(await scrape(healthy, 4000), series);
});
