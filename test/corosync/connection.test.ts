// What the exporter reports and logs as corosync comes, hangs and goes, on a simulated clock.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { addonLoadFailure, explainConnectionFailure } from "../../src/corosync/errors.ts";
import { readInstallation } from "../../src/corosync/installation.ts";
import { watchCorosync } from "../../src/corosync/watch.ts";
import { at, connected, disconnected, nodelist, poll, quorum } from "../helpers/events.ts";
import { simulateCorosync } from "./simulation.ts";

const PID_FILE = "/run/corosync.pid";
const CONF = "/etc/corosync/corosync.conf";
const answer = poll(0, [1, 2, 3]);
const exit = disconnected(0);
const refusal = { ...exit, call: "votequorum_initialize", code: "CS_ERR_ACCESS" };

function start(t: TestContext, { hasAddons = true } = {}) {
  const corosync = simulateCorosync(t, { hasAddons });
  const { addonDirectory, deps } = corosync;
  const options = { pollIntervalMs: 1_000, timeoutMs: 2_000, collectCmap: true, bootId: "boot", addonDirectory };
  const watch = watchCorosync(options, deps);
  return { corosync, watch, timeouts: () => corosync.eventsOf("timeout").map(({ at }) => at.monotonicMs) };
}

test("the log has one line when corosync begins to answer, and one for each reason why it cannot be reached", async (t) => {
  const { corosync } = start(t);
  const { send } = corosync.votequorum();
  for (let round = 0; round < 2; round += 1) {
    await send(refusal, refusal, connected(0));
    assert.match(corosync.log.splice(0).join("\n"), /^warn Cannot monitor corosync: .*refuses.*"CS_ERR_ACCESS"\}$/);
    await send(answer, quorum(0, true), answer, exit);
    assert.deepEqual(corosync.log.splice(0), ["info Connected to corosync"]);
  }
});

test("a poll that the addon reports as unchanged has the nodes of the last one, and its own time", async (t) => {
  const { corosync, watch } = start(t);
  await corosync.votequorum().send(answer, nodelist(1, [1]), { kind: "poll", at: at(7), askedAt: at(7) });
  watch.pump();
  assert.deepEqual(corosync.events, [answer, nodelist(1, [1]), poll(7, [1, 2, 3])]);
});

test("corosync counts as hanging 100 ms after poll interval plus timeout, counted from its last sign of life", async (t) => {
  const { corosync, timeouts } = start(t);
  for (const event of [connected(3_000), poll(6_000, [1, 2, 3])]) {
    await corosync.pass(3_000);
    await corosync.votequorum().send(event);
  }
  await corosync.pass(7_000);
  assert.deepEqual(timeouts(), [9_100, 12_200]);
  assert.match(corosync.log.slice(1).join("\n"), /^warn .*"TIMEOUT"\}$/);
});

test("an answer that is still queued when the time runs out prevents the timeout", async (t) => {
  const { corosync, timeouts } = start(t);
  await corosync.pass(3_000);
  t.mock.method(corosync.votequorum(), "take", () => [poll(3_050, [1, 2, 3])], { times: 1 });
  await corosync.pass(100);
  assert.deepEqual(timeouts(), []);
});

test("a slow log does not move the time of a timeout past an answer that arrives meanwhile", async (t) => {
  const { corosync, timeouts } = start(t);
  t.mock.method(corosync.deps.log, "warn", () => corosync.skip(1_000));
  await corosync.pass(3_100);
  assert.deepEqual(timeouts(), [3_100]);
});

test("a corosync that is gone does not count as hanging while the addon waits up to 10 s to connect again", async (t) => {
  const { corosync, timeouts } = start(t);
  await corosync.votequorum().send(exit);
  await corosync.pass(13_000);
  assert.deepEqual(timeouts(), [12_100]);
});

for (const { stoppedMs, graceMs } of [
  { stoppedMs: 500, graceMs: 500 },
  { stoppedMs: 60_000, graceMs: 2_000 },
]) {
  test(`after the exporter was stopped for ${stoppedMs} ms, corosync gets ${graceMs} ms more to answer`, async (t) => {
    const { corosync, timeouts } = start(t);
    corosync.skip(stoppedMs);
    await corosync.pass(6_000);
    assert.deepEqual(timeouts(), [stoppedMs + 3_000 + graceMs]);
  });
}

test("cmap is read after a quorum callback and every 5 s, unless corosync has not answered yet or denies access", async (t) => {
  const { corosync } = start(t);
  const reads: number[] = [];
  // After `exit`, cmap shows whether corosync runs without votequorum.
  for (const events of [[], [answer], [quorum(0, true), answer], [exit], [refusal]]) {
    corosync.events.length = 0;
    await corosync.votequorum().send(...events);
    await corosync.pass(5_000);
    reads.push(corosync.eventsOf("cmap").length);
  }
  assert.deepEqual(reads, [0, 1, 2, 1, 0]);
});

test("an exit says whether the PID file is left, which tells a crash from a clean stop", async (t) => {
  const { corosync } = start(t);
  corosync.files.set(PID_FILE, "1");
  await corosync.votequorum().send(connected(0), exit, refusal);
  assert.deepEqual(
    corosync.events.filter(({ kind }) => kind !== "conf-checked"),
    [{ ...connected(0), hasPidFile: true }, { ...exit, hasPidFile: true }, refusal],
  );
  corosync.files.clear();
  await corosync.votequorum().send(exit);
  assert.equal(corosync.eventsOf("disconnected").at(-1)?.hasPidFile, false);
});

test("each new connection is followed by whether corosync.conf is there, which polls do not check again", async (t) => {
  const { corosync } = start(t);
  corosync.files.set(CONF, "totem {}");
  await corosync.votequorum().send(connected(0));
  corosync.files.clear();
  await corosync.votequorum().send(answer, exit);
  await corosync.votequorum().send(connected(0));
  assert.deepEqual(
    corosync.eventsOf("conf-checked").map(({ isPresent }) => isPresent),
    [true, false],
  );
});

test("failed connections describe the installation from the second one on, until corosync has answered", async (t) => {
  const { corosync } = start(t);
  for (const event of [refusal, refusal, answer, refusal]) await corosync.votequorum().send(event);
  assert.deepEqual(
    corosync.events.map((event) => "installation" in event),
    [false, true, false, false],
  );
});

test("a container that has reached corosync before logs a failed connection at once, and blames no option", async (t) => {
  const { env } = process;
  t.after(() => (process.env = env));
  process.env = { container: "docker" };
  const { corosync } = start(t);
  await corosync.votequorum().send(answer, exit, { ...refusal, code: "CS_ERR_LIBRARY" });
  assert.match(corosync.log.at(-1) ?? "", /^warn Cannot monitor corosync: /);
  assert.doesNotMatch(corosync.log.join(), /container/);
});

for (const { title, withFile, withoutFile, isReported } of [
  { title: "has just removed its PID file", withFile: [connected(0)], withoutFile: [], isReported: true },
  { title: "removed its PID file after hanging up", withFile: [connected(0), exit], withoutFile: [], isReported: true },
  { title: "was seen to stop already", withFile: [connected(0)], withoutFile: [exit], isReported: false },
  { title: "never had a PID file", withFile: [], withoutFile: [connected(0)], isReported: false },
  { title: "was never connected", withFile: [exit], withoutFile: [], isReported: false },
]) {
  test(`at shutdown, a corosync that ${title} is ${isReported ? "" : "not "}reported as stopped`, async (t) => {
    const { corosync, watch } = start(t);
    corosync.files.set(PID_FILE, "1");
    await corosync.votequorum().send(...withFile);
    corosync.files.clear();
    await corosync.votequorum().send(...withoutFile);
    corosync.events.length = 0;
    await watch.close();
    assert.deepEqual(corosync.events, isReported ? [{ ...exit, call: "votequorum_getinfo", hasPidFile: false }] : []);
  });
}

test("shutdown beside a running corosync stops both threads, and nothing is reported afterwards", async (t) => {
  const { corosync, watch } = start(t);
  corosync.files.set(PID_FILE, "1");
  await corosync.votequorum().send(connected(0), quorum(0, true), answer);
  corosync.events.length = 0;
  await watch.close();
  await corosync.votequorum().send(answer);
  await corosync.pass(10_000);
  assert.deepEqual([corosync.votequorum().isRunning(), corosync.cmap().isRunning()], [false, false]);
  assert.deepEqual(corosync.events, []);
});

test("shutdown waits for a thread that a frozen corosync blocks, but gives up after 300 ms", async (t) => {
  const { corosync, watch } = start(t);
  t.mock.method(corosync.votequorum(), "isRunning", () => true);
  const closed = watch.close().then(corosync.deps.now);
  for (let step = 0; step < 40; step += 1) await corosync.pass(10);
  assert.deepEqual(await closed, at(300));
});

test("after its queue has overflowed, the exporter says so and connects again with the same settings", async (t) => {
  const { corosync } = start(t);
  await corosync.votequorum().overflow();
  const settings = { pollIntervalMs: 1_000, bootId: "boot" };
  assert.deepEqual(corosync.watchOptions, [settings, settings]);
  assert.match(corosync.log.join(), /^warn .*missed events/);
});

test("a missing addon is reported, and loaded within 10 s once it is installed", async (t) => {
  const { corosync } = start(t, { hasAddons: false });
  assert.deepEqual(corosync.events, [{ kind: "disconnected", at: at(0), call: "dlopen", code: "ADDON_MISSING" }]);
  corosync.installAddons();
  await corosync.pass(10_000);
  assert.ok(corosync.votequorum().isRunning());
});

test("shutdown ends the search for a missing addon", async (t) => {
  const { corosync, watch } = start(t, { hasAddons: false });
  await watch.close();
  await corosync.pass(10_000);
  assert.equal(corosync.events.length, 1);
});

test("a missing library of corosync is told apart from a missing addon", () => {
  const codeFor = (file: string) => addonLoadFailure(new Error(`${file}: cannot open shared object file`)).code;
  assert.equal(codeFor("libvotequorum.so.8"), "LIBRARY_MISSING");
  assert.equal(codeFor("/usr/lib/votequorum-exporter/cmap.node"), "ADDON_MISSING");
});

test("the advice for a refused connection names the user ID of this process", (t) => {
  t.mock.method(process as Required<typeof process>, "geteuid", () => 990);
  assert.match(explainConnectionFailure(refusal), /user ID 990/);
});

test("the installation shows whether corosync's program and configuration exist, and whether this is a container", async (t) => {
  const { files } = simulateCorosync(t);
  const { env } = process;
  t.after(() => (process.env = env));
  process.env = {};
  const bare = { hasProgram: false, isContainer: false, conf: "missing" };
  for (const [path, content, expected] of [
    ["/usr/sbin/corosync", "", { hasProgram: true }],
    ["/usr/local/sbin/corosync", "", { hasProgram: true }],
    ["/.dockerenv", "", { isContainer: true }],
    ["/run/.containerenv", "", { isContainer: true }],
    [CONF, "\n", { conf: "empty" }],
    [CONF, "totem {\n}\n", { conf: "present" }],
    [CONF, Object.assign(new Error("permission denied"), { code: "EACCES" }), { conf: "present" }],
  ] as const) {
    files.set(path, content);
    assert.deepEqual(await readInstallation(), { ...bare, ...expected }, path);
    files.clear();
  }
  process.env = { container: "lxc" };
  assert.deepEqual(await readInstallation(), { ...bare, isContainer: true });
});
