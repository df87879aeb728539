// Which addresses a receiver's name has while the name servers fail, in simulated time.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { HostLookup } from "../../src/net/lookup.ts";
import { createDnsCache } from "../../src/net/names.ts";
import { startClock } from "../helpers/clock.ts";
import { at } from "../helpers/events.ts";

const OLD = ["192.0.2.1"];
const NEW = ["192.0.2.2"];
const WRONG = ["198.51.100.1"];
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

  /** The addresses that an attempt has after this time: the present ones, and then the former. */
  async function lookUp(server: HostLookup, ms = 200, hostname = "phone.test") {
    nameServer = server;
    let result: readonly string[] | "failed" | "waiting" = "waiting";
    names.lookup(hostname).then(
      (addresses) => (result = [...addresses, ...names.formerAddresses(hostname)]),
      () => (result = "failed"),
    );
    await wait(ms);
    return result;
  }
  const deliverTo = ([address = ""]: readonly string[]) => names.recordDelivery("phone.test", address);
  return { names, levels, lookUp, deliverTo, wait };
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
  assert.deepEqual(await lookUp(hangs), OLD);
});

test('"no such name" keeps the known addresses, but is reported to whoever checks the name', async (t) => {
  const { names, lookUp, levels } = start(t);
  await lookUp(answers(OLD));
  assert.deepEqual(await lookUp(denies), OLD);
  await assert.rejects(names.resolve("phone.test"), noSuchName);
  assert.deepEqual(levels, ["warn"]);
});

test("a former address is kept until a newer one has delivered, and its use is logged once", async (t) => {
  const { lookUp, deliverTo, levels } = start(t);
  await lookUp(answers(OLD));
  await lookUp(answers(NEW));
  deliverTo(OLD);
  deliverTo(OLD);
  assert.deepEqual(levels, ["warn"]);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
  deliverTo(NEW);
  assert.deepEqual(await lookUp(answers(NEW)), NEW);
  assert.deepEqual(await lookUp(answers(WRONG)), [...WRONG, ...NEW]);
});

test("a former address survives a restart, and expires 7 days after the last answer that had it", async (t) => {
  const { names, lookUp, deliverTo, wait } = start(t);
  await lookUp(answers(OLD));
  await wait(DAY_MS);
  await lookUp(answers(OLD));
  await wait(7 * DAY_MS - 1_000);
  await lookUp(answers(NEW));
  const saved: unknown = JSON.parse(JSON.stringify(names.saved()));
  deliverTo(NEW);
  names.restore(saved);
  assert.deepEqual(await lookUp(answers(NEW)), [...NEW, ...OLD]);
  await wait(1_000);
  assert.deepEqual(await lookUp(answers(NEW)), NEW);
  assert.deepEqual(await lookUp(answers(WRONG)), [...WRONG, ...NEW], "the newer address has taken its place");
});

test("no sequence of answers displaces the address that has delivered", async (t) => {
  const { lookUp, deliverTo } = start(t);
  await lookUp(answers([...NEW, ...OLD]));
  deliverTo(OLD);
  for (let index = 0; index < 20; index += 1) await lookUp(answers(index === 5 ? OLD : [`203.0.113.${index}`]));
  assert.deepEqual(await lookUp(answers(WRONG)), [...WRONG, ...OLD]);
});

test("the addresses that versions 0.5.0 and 0.6.0 have saved are read", async (t) => {
  const { names, lookUp } = start(t);
  const resolvedAtMs = at(0).realtimeMs;
  const earlier = [...OLD, ...NEW].map((address) => ({ address, resolvedAtMs }));
  names.restore({ addresses: [{ hostname: "five.test", addresses: OLD, resolvedAtMs }] });
  names.restore({ addresses: [{ hostname: "six.test", addresses: WRONG, resolvedAtMs, earlier }] });
  assert.deepEqual(await lookUp(answers(WRONG), 200, "five.test"), [...WRONG, ...OLD]);
  assert.deepEqual(await lookUp(fails, 200, "six.test"), [...WRONG, ...OLD, ...NEW]);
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
