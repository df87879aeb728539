// Counters survive kill -9, and a full disk delays nothing.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { startExporter, untilJournalIsRead } from "../../../lab/exporter.ts";
import type { Scrape } from "../../../lab/samples.ts";
import { until } from "../../../lab/until.ts";

const JOURNAL = "/var/lib/corosync/journal.jsonl";

let cluster: Cluster;
before(async () => {
  cluster = await startCluster({ nodes: 3 });
});
after(() => cluster.end());

/** Counts changes of expected votes, which a test can cause much faster than changes of quorum. */
function changes(scrape: Scrape): number {
  const counts = scrape.all("votequorum_expected_votes_changes_total");
  return counts.reduce((sum, { value }) => sum + value, 0);
}

/** Only whole lines count. One that a full disk has cut off can name changes too, but the next exporter skips it. */
async function untilWritten(path: string, count: number): Promise<void> {
  await until(`the journal has ${count} changes`, () => {
    const wholeLines = readFileSync(path, "utf8").split("\n").filter(isJson);
    const found = wholeLines.join("\n").match(/expected-votes-changed/g);
    return (found?.length ?? 0) >= count;
  });
}

function isJson(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}

async function setExpectedVotes(votes: number): Promise<void> {
  await cluster.node(1).run(`corosync-quorumtool -e ${votes}`);
}

test("after kill -9 of the exporter, vote changes in its journal are neither lost nor counted twice", async () => {
  const exporter = await startExporter(cluster.node(1));
  let made = 0;
  for (let round = 0; round < 20; round += 1) {
    const count = 1 + (round % 5);
    for (let change = 0; change < count; change += 1) {
      made += 1;
      await setExpectedVotes(made % 2 === 1 ? 5 : 3);
    }
    const shown = changes(await exporter.scrape());
    await untilWritten(cluster.node(1).path(JOURNAL), shown);
    await exporter.service.kill();
    await exporter.service.start();
    const scrape = await exporter.shows("its counters", (scrape) => {
      return (
        scrape.value("votequorum_expected_votes") === (made % 2 === 1 ? 5 : 3) &&
        scrape.all("votequorum_expected_votes_changes_total").length > 0
      );
    });
    assert.ok(changes(scrape) >= shown, `${changes(scrape)} after ${shown}`);
    assert.ok(changes(scrape) <= made, `${changes(scrape)} of ${made}`);
  }
  await exporter.service.stop();
  await setExpectedVotes(3);
});

test("after kill -9 without quorum, votequorum_inquorate_seconds_total does not decrease", async (t) => {
  const node = cluster.node(3);
  const exporter = await startExporter(node);
  const seconds = (scrape: Scrape) => scrape.value("votequorum_inquorate_seconds_total") ?? 0;
  await node.cut();
  t.after(async () => {
    await node.heal();
    await cluster.untilComplete();
  });
  // Longer than the interval of saving while nothing changes.
  const before = await exporter.shows("15 s", (scrape) => seconds(scrape) > 15);
  await exporter.service.kill();
  await exporter.service.start();
  const after = await exporter.shows("its counters", (scrape) => {
    return seconds(scrape) > 0;
  });
  assert.ok(seconds(after) >= seconds(before), `${seconds(after)} after ${seconds(before)}`);
});

test("with a full disk, metrics still count changes and write errors, and the journal catches up once there is space", async () => {
  const node = cluster.node(2);
  await node.run("mount -t tmpfs -o size=64k tmpfs /var/log/corosync");
  const flags = ["--journal.path=/var/log/corosync/journal.jsonl"];
  const exporter = await startExporter(node, flags);
  const first = await untilJournalIsRead(exporter);
  await node.run("cat /dev/zero >/var/log/corosync/filler || true");
  let made = 0;
  const errors = (scrape: Scrape) => scrape.value("votequorum_journal_errors_total") ?? 0;
  while (errors(await exporter.scrape()) === 0) {
    for (const votes of [5, 3]) {
      await setExpectedVotes(votes);
      made += 1;
      // The exporter reads the value after corosync's callback, so it would miss a change that is undone before that.
      await exporter.shows("all changes", (scrape) => changes(scrape) === changes(first) + made);
    }
  }
  await node.run("rm /var/log/corosync/filler");
  // Written again with the next periodic save.
  await untilWritten(node.path("/var/log/corosync/journal.jsonl"), changes(first) + made);
  await exporter.service.kill();
  await exporter.service.start();
  const last = await exporter.shows("all changes after kill -9", (scrape) => {
    return changes(scrape) === changes(first) + made;
  });
  const path = "/api/v1/events?kind=expected-votes-changed&limit=1000";
  const { events } = (await (await exporter.get(path)).json()) as { readonly events: readonly unknown[] };
  assert.equal(events.length, changes(last));
});
