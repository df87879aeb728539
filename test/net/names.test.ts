// Which addresses a receiver's name has while the name servers fail, in simulated time.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { HostLookup } from "../../src/net/lookup.ts";
import { createDnsCache } from "../../src/net/names.ts";
import { startClock } from "../histories/clock.ts";
import { at } from "../state/quorum/events.ts";

const OLD = ["192.0.2.1"];
const NEW = ["192.0.2.2"];
const connectionTo = ([address = ""]: readonly string[]) => ({ host: "phone.test", address });
const DAY_MS = 86_400_000;
const noSuchName = Object.assign(new Error("no such name"), { code: "ENOTFOUND" });

const answers =
  (addresses: readonly string[], afterMs = 1): HostLookup =>
  () =>
    new Promise((resolve) => setTimeout(resolve, afterMs, addresses));
const fails: HostLookup = () => Promise.reject(new Error("server failure"));
const denies: HostLookup = () => Promise.reject(noSuchName);
const hangs: HostLookup = () => new Promise(() => undefined);

function start(t: TestContext) {
  const clock = startClock();
  t.after(clock[Symbol.dispose]);
  const levels: string[] = [];
  const logs = (level: string) => () => void levels.push(level);
  let nameServer = hangs;
  const names = createDnsCache({
    lookup: (hostname) => nameServer(hostname),
    now: () => at(clock.nowMs()),
    log: { debug: logs("debug"), info: logs("info"), warn: logs("warn"), error: logs("error") },
  });
  const wait = (ms: number) => clock.runUntil(clock.nowMs() + ms);

  /** What a request has after this time. */
  async function lookUp(server: HostLookup, ms = 200, hostname = "phone.test") {
    nameServer = server;
    let result: readonly string[] | "failed" | "waiting" = "waiting";
    names.lookup(hostname).then(
      (addresses) => (result = addresses),
      () => (result = "failed"),
    );
    await wait(ms);
    return result;
  }
  return { names, levels, lookUp, wait };
}

function savedAt(ms: number, addresses: unknown = OLD) {
  const resolvedAtMs = at(ms).realtimeMs;
  return { addresses: [{ hostname: "phone.test", addresses, resolvedAtMs, earlier: [] }] };
}

test("the last addresses are used at once if the name server fails, and after 200 ms if it is silent", async (t) => {
  const { lookUp } = start(t);
  await lookUp(answers(OLD));
  assert.deepEqual(await lookUp(fails, 0), OLD);
  assert.deepEqual(await lookUp(hangs, 200), OLD);
  assert.equal(await lookUp(fails, 0, "other.test"), "failed");
});

test("a name without known addresses waits for a slow name server", async (t) => {
  assert.deepEqual(await start(t).lookUp(answers(OLD, 8_000), 8_000), OLD);
});

test("a changed DNS address comes first at once if the answer is fast, and from the next lookup on if it is slow", async (t) => {
  const { lookUp } = start(t);
  await lookUp(answers(OLD));
  assert.deepEqual(await lookUp(answers(NEW, 150)), [...NEW, ...OLD]);
  assert.deepEqual(await lookUp(answers(OLD, 5_000), 5_000), [...NEW, ...OLD]);
  assert.deepEqual(await lookUp(hangs), [...OLD, ...NEW]);
});

test('"no such name" keeps the known addresses, but is reported to whoever checks the name', async (t) => {
  const { names, lookUp, levels } = start(t);
  await lookUp(answers(OLD));
  assert.deepEqual(await lookUp(denies), OLD);
  await assert.rejects(names.resolve("phone.test"), noSuchName);
  assert.deepEqual(levels, ["warn"]);
});

test("an earlier address stays a candidate until a newer one has delivered", async (t) => {
  const { names, lookUp, levels } = start(t);
  await lookUp(answers(OLD));
  await lookUp(answers(NEW));
  names.recordDelivery(connectionTo(OLD));
  names.recordDelivery(connectionTo(OLD));
  assert.deepEqual(levels, ["warn"]);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
  names.recordDelivery(connectionTo(NEW));
  assert.deepEqual(await lookUp(answers(NEW)), NEW);
});

test("an earlier address survives a restart, and expires 7 days after the last answer that had it", async (t) => {
  const { names, lookUp, wait } = start(t);
  await lookUp(answers(OLD));
  await wait(7 * DAY_MS - 1_000);
  await lookUp(answers(NEW));
  const saved: unknown = JSON.parse(JSON.stringify(names.saved()));
  names.recordDelivery(connectionTo(NEW));
  names.restore(saved);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
  await wait(1_000);
  assert.deepEqual(await lookUp(answers(NEW)), NEW);
});

test("the address that has delivered outlasts any number of other answers", async (t) => {
  const { names, lookUp } = start(t);
  await lookUp(answers(OLD));
  for (let index = 0; index < 20; index += 1) await lookUp(answers([`198.51.100.${index}`]));
  const { addresses, earlier } = names.saved().addresses[0] ?? assert.fail();
  assert.deepEqual([addresses, earlier.length, earlier[0]?.address], [["198.51.100.19"], 8, OLD[0]]);
});

test("after a failure at the latest address, the earlier one comes first for 5 minutes", async (t) => {
  const { names, lookUp, wait } = start(t);
  await lookUp(answers(OLD));
  assert.equal(names.recordFailure(connectionTo(OLD)), false);
  await lookUp(answers(NEW));
  assert.equal(names.recordFailure(connectionTo(NEW)), true);
  assert.deepEqual(await lookUp(answers(NEW)), [...OLD, ...NEW]);
  // The earlier address has had its turn, so this failure is the receiver's.
  assert.equal(names.recordFailure(connectionTo(NEW)), false);
  await wait(300_000);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
});

test("after a failure at an earlier address, one attempt goes to the latest alone", async (t) => {
  const { names, lookUp } = start(t);
  await lookUp(answers(OLD));
  await lookUp(answers(NEW));
  assert.equal(names.recordFailure(connectionTo(OLD)), false);
  assert.deepEqual(await lookUp(answers(NEW)), NEW);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
});

test("cached addresses from the journal are used until 7 days after the last DNS answer", async (t) => {
  const { names, lookUp, wait } = start(t);
  names.restore(savedAt(-6 * DAY_MS));
  await wait(DAY_MS - 1_000);
  assert.deepEqual(await lookUp(fails), OLD);
  assert.deepEqual(names.saved(), savedAt(-6 * DAY_MS));
  await wait(1_000);
  assert.equal(await lookUp(fails), "failed");
  assert.deepEqual(names.saved(), { addresses: [] });
});

test("a host that boots with its clock years behind still uses the saved addresses", async (t) => {
  const { names, lookUp } = start(t);
  names.restore(savedAt(3_000 * DAY_MS));
  assert.deepEqual(await lookUp(fails), OLD);
});

test("addresses restored from the journal come after those of a newer DNS answer", async (t) => {
  const { names, lookUp } = start(t);
  await lookUp(answers(NEW));
  names.restore(savedAt(0));
  assert.deepEqual(await lookUp(fails), [...NEW, ...OLD]);
});

test("a journal without addresses, or with damaged ones, is ignored", async (t) => {
  const { names, lookUp } = start(t);
  for (const saved of [undefined, {}, savedAt(0, []), savedAt(0, ["a.test"])]) {
    names.restore(saved);
    assert.equal(await lookUp(fails), "failed");
  }
});

test("a failing name server is logged once, and so is its return", async (t) => {
  const { lookUp, levels } = start(t);
  for (const server of [answers(OLD), fails, fails, answers(OLD), answers(OLD)]) await lookUp(server);
  assert.deepEqual(levels, ["warn", "info"]);
});

test("at most 64 names are kept, each with 8 addresses that include both families", async (t) => {
  const { names, lookUp } = start(t);
  const ipv6 = Array.from({ length: 20 }, (_, index) => `2001:db8::${index}`);
  for (let index = 0; index < 70; index += 1) await lookUp(answers([...ipv6, ...OLD]), 1, `${index}.test`);
  const kept = names.saved().addresses;
  assert.equal(kept.length, 64);
  assert.equal(kept[0]?.hostname, "6.test");
  assert.deepEqual(kept[0].addresses, [ipv6[0], ...OLD, ...ipv6.slice(1, 7)]);
});
