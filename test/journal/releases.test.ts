// Every journal that any release has stored opens whole. All expected values are what that release itself reported.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { join } from "node:path";
import { describe, test, type TestContext } from "node:test";
import { gunzipSync } from "node:zlib";
import { pino } from "pino";
import { parseSamples, type Scrape } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";
import type { Instant } from "../../src/instant.ts";
import { openJournal } from "../../src/journal/journal.ts";
import { parseSavedClusters } from "../../src/qnetd/cluster.ts";
import { renderQnetdMetrics } from "../../src/qnetd/metrics.ts";
import { now } from "../../src/runtime/clock.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { cmap, config, connected, membership, poll } from "../helpers/events.ts";
import { folderOf } from "../helpers/folder.ts";
import { startRecorder } from "../helpers/recorder.ts";
import { type InProcessService, startInProcess } from "../service/in-process.ts";
import {
  FOLDER,
  type Received,
  type ReceivedAlert,
  receivedBy,
  receiverUrls,
  type Recording,
} from "./releases/recording.ts";

/** The all-clear on a phone waits this long after an outage. */
const CALM_SECONDS = 120;

const names = readdirSync(FOLDER)
  .filter((file) => file.endsWith(".jsonl.gz"))
  .map((file) => file.replace(".jsonl.gz", ""));

test("each version in the changelog but the newest has left a journal", () => {
  const headings = readFileSync("CHANGELOG.md", "utf8").match(/(?<=^## )\S+/gm) ?? [];
  assert.deepEqual(
    headings.slice(1).filter((version) => !names.includes(version)),
    [],
  );
});

describe(
  "a journal keeps its events and counters, and each receiver of its page hears of the end",
  { concurrency: true },
  () => {
    for (const name of names) test(`the journal of ${name}`, (t) => assertOpensWhole(t, name));
  },
);

test("the journal of qnetd's exporter keeps a cluster that has disconnected", async (t) => {
  const name = "qnetd/0.1.0";
  const path = join(folderWithJournal(t, name), "journal.jsonl");
  const journal = openJournal({ path }, { log: pino({ enabled: false }), now, lock: () => true });
  const { clusters } = parseSavedClusters(await journal.restored);
  await journal.close();
  const metrics = await renderQnetdMetrics(clusters, { version: "1.2.3", revision: "abc" });
  assert.deepEqual({ series: metrics.match(/^corosync_qnetd_.*$/gm) }, readReport(name));
});

async function assertOpensWhole(t: TestContext, name: string): Promise<void> {
  const { stoppedAt, events, counters, received } = readReport(name) as Recording;
  const timeAfter = (ms: number): Instant => ({ realtimeMs: Date.parse(stoppedAt) + ms, monotonicMs: ms });
  using proxy = await startRecorder("127.0.0.1", answerWith(received.alertmanager));
  const folder = folderWithJournal(t, name);
  const flags = [`--config.file=${writeReceivers(folder, proxy.url)}`];
  const service = await startInProcess(t, { folder, flags, startsAt: timeAfter(0) });

  const listed = JSON.parse((await service.ask("/api/v1/events?kind=all&limit=1000")).body) as Recording;
  assert.deepEqual(listed.events.toReversed().slice(0, events.length), events);
  assertKeepsCounters(await service.scrape(), counters);

  const letSecondPass = regainQuorum(service, timeAfter);
  for (let second = 0; second < CALM_SECONDS; second += 1) await letSecondPass();
  async function heardBy<T>(receiver: string, find: (heard: Received) => T | undefined): Promise<T> {
    return until(`${receiver} has heard of the end`, async () => {
      await letSecondPass();
      return find(receivedBy(proxy));
    });
  }
  // While an alert fires, its end is hours ahead, or in the year 1.
  const hasEnded = ({ endsAt = "" }: ReceivedAlert) => Math.abs(Date.parse(endsAt) - Date.parse(stoppedAt)) < 3_600_000;
  for (const receiver of ["alertmanager", "webhook"] as const) {
    for (const { labels, startsAt } of received[receiver]) {
      const resolved = await heardBy(receiver, (heard) => heard[receiver].find(hasEnded));
      assert.deepEqual([resolved.labels, resolved.startsAt], [labels, startsAt]);
    }
  }
  if (received.phone.length > 0) {
    assert.equal(await heardBy("the phone", ({ phone }) => phone[0]), "lab: all 3 nodes are back");
  }
}

function readReport(name: string): unknown {
  return JSON.parse(readFileSync(`${FOLDER}/${name}.json`, "utf8"));
}

function folderWithJournal(t: TestContext, name: string): string {
  return folderOf(t, { "journal.jsonl": gunzipSync(readFileSync(`${FOLDER}/${name}.jsonl.gz`)).toString() });
}

/** Returns the path of the file. Through the proxy, the receivers keep their URLs without a name server or a fixed port. */
function writeReceivers(folder: string, proxyUrl: string): string {
  const entry = (url: string) => [{ url, proxy_url: proxyUrl }];
  const { alertmanager, webhook, phone } = receiverUrls;
  const path = join(folder, "config.yml");
  const receivers = { alertmanagers: entry(alertmanager), webhooks: entry(webhook), notify: entry(phone) };
  writeFileSync(path, JSON.stringify(receivers), { mode: 0o600 });
  return path;
}

/** Before it resolves an alert of an earlier process, the exporter asks Alertmanager whether that alert is still open. */
function answerWith(open: readonly ReceivedAlert[]): RequestListener {
  return ({ method, url = "" }, response) => {
    const found = open.filter(({ labels }) => url.includes(String(labels["alertname"])));
    // The exporter's clock is that of the recording.
    response.sendDate = false;
    response.end(method === "GET" ? JSON.stringify(found) : "");
  };
}

function assertKeepsCounters(scrape: Scrape, counters: readonly string[]): void {
  for (const { name, labels, value } of parseSamples(counters.join("\n")).samples) {
    const kept = scrape.value(name, labels) ?? NaN;
    // Seconds went on counting between the release's scrape and its end.
    const isKept = name.endsWith("_seconds_total") ? kept >= value : kept === value;
    assert.ok(isKept, `${name} ${JSON.stringify(labels)} is ${kept}, and was ${value}`);
  }
}

/** Returns a function that lets a second pass with all nodes present. */
function regainQuorum({ apply, journal }: InProcessService, timeAfter: (ms: number) => Instant): () => Promise<void> {
  const members = [1, 2, 3];
  let ms = 1_000;
  function applyNow(events: readonly CorosyncEvent[]): void {
    const at = timeAfter(ms);
    apply(
      at,
      events.map((event) => ({ ...event, at, ...(event.kind === "poll" && { askedAt: at }) })),
    );
  }
  applyNow([connected(ms), ...membership(ms, members), { ...cmap(ms), config: config(members, "lab") }]);
  return () => {
    ms += 1_000;
    applyNow([poll(ms, members)]);
    // By this fast clock, the disk would otherwise seem to hang.
    return journal.flushed();
  };
}
