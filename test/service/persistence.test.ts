// What receivers are told after a reset, if the journal is read late or was written by another node.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { createPager } from "../../src/alerting/delivery/pager.ts";
import { readExporterConfig } from "../../src/config/config.ts";
import { openJournal } from "../../src/journal/journal.ts";
import { parseSavedParts } from "../../src/journal/saved-state.ts";
import { startPersistence } from "../../src/service/persistence.ts";
import { createStore } from "../../src/state/store.ts";
import { realDeps } from "../helpers/receivers.ts";
import { respond } from "../robustness/histories/receivers.ts";
import {
  at,
  cmap,
  config,
  connected,
  disconnected,
  healthy,
  membership,
  run,
  saved,
  started,
} from "../helpers/events.ts";

const BOOT_MS = 100_000;
const joins = [connected(BOOT_MS, "next boot/1"), ...membership(BOOT_MS, [1, 2, 3]), cmap(BOOT_MS)];

/** Boots node1 after a reset. Its journal has one loss, and has not been read when this resolves. */
async function bootWithJournalOf(ownNodeId: number, t: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "journal-"));
  const path = join(folder, "journal");
  const reading = { ...cmap(1_500), config: { ...config([1, 2, 3]), ownNodeId } };
  const { state } = run([reading, ...membership(2_000, [1])], healthy);
  writeFileSync(
    path,
    `{"journal":"votequorum-exporter"}\n${JSON.stringify({ saved: { state: saved(state, 3_000) } })}`,
  );
  const receivers = await readExporterConfig(
    ["--webhook.url=http://hook.test/", "--notify.url=ntfy+http://phone.test/topic"],
    {},
  );
  const clock = { offsetMs: BOOT_MS - performance.now() };
  const now = () => at(performance.now() + clock.offsetMs);
  const posts: string[] = [];
  const pager = createPager(receivers, {
    ...realDeps,
    now,
    createClient:
      () =>
      ({ url, body = "" }) => {
        if (url.includes("hook.test")) posts.push(body);
        return respond({ text: '{"id":"1","event":"message"}' });
      },
  });
  const journal = openJournal({ path }, { log: realDeps.log, now, lock: () => true });
  const store = createStore({ ...started(BOOT_MS, "next boot"), freshForMs: Infinity });
  const parts: Parameters<typeof startPersistence>[0]["parts"] = {
    saved: () => ({ alert: pager.saved() }),
    restore: (restored, options) => pager.restore(parseSavedParts(restored).alert, options),
  };
  const persistence = startPersistence({ journal, store, parts, now, isStopping: () => false });
  store.subscribe(pager.update);
  t.after(async () => {
    await Promise.all([pager.close(), journal.flushed()]);
    await journal.close();
    rmSync(folder, { recursive: true });
  });
  const postsWith = (text: string) => posts.filter((body) => body.includes(text));
  return { journal, store, pager, persistence, clock, postsWith };
}

test("a quorum loss before the journal is read raises one alert at once, and the host reset and saved loss count follow after the read", async (t) => {
  const { journal, store, pager, persistence, postsWith } = await bootWithJournalOf(1, t);
  store.apply([...joins, ...membership(BOOT_MS, [1])]);
  assert.ok("CorosyncQuorumLost" in pager.saved().alerts);
  assert.equal(persistence.areCountersKnown(), false);

  const reset = await until("the reset is sent", () => postsWith("CorosyncNodeReset")[0]);
  assert.doesNotMatch(reset, /It had lost quorum at/);
  assert.equal(postsWith("CorosyncQuorumLost").length, 1);
  assert.ok("CorosyncQuorumLost" in pager.saved().alerts);
  assert.equal(store.state().counters.quorumLost, 2);
  assert.deepEqual(
    journal
      .knownEvents()
      .map(({ kind }) => kind)
      .filter((kind) => kind === "host-booted" || kind === "quorum-lost"),
    ["host-booted", "quorum-lost"],
  );
});

for (const order of ["before", "after"]) {
  test(`a clone of node3 that boots as node1 reports no reset, if its journal is read ${order} corosync answers`, async (t) => {
    const { journal, store, pager, postsWith } = await bootWithJournalOf(3, t);
    if (order === "before") await journal.flushed();
    store.apply(joins);
    await journal.flushed();
    await pager.close();
    assert.deepEqual(postsWith("Corosync"), []);
    assert.deepEqual(pager.saved().alerts, {});
    assert.deepEqual(pager.reports()[0]?.problems, []);
    assert.equal(store.state().counters.lastResetMs, 0);
  });
}

test("a host reset raises CorosyncNodeReset after a minute, even if corosync does not start", async (t) => {
  const { journal, store, clock, postsWith } = await bootWithJournalOf(1, t);
  await journal.restored;
  clock.offsetMs += 60_000;
  store.apply([disconnected(BOOT_MS + 60_000)]);
  await until("the reset is sent", () => postsWith("CorosyncNodeReset")[0]);
});
