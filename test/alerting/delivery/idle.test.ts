// Alerting skips the batches of a quiet cluster, but delays nothing that it has to report.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { createPager, type PagerDeps } from "../../../src/alerting/delivery/pager.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { trackQuiet } from "../../../src/service/quiet.ts";
import { configFindings } from "../../../src/state/health/exporter-findings.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { createStore } from "../../../src/state/store.ts";
import { startClock } from "../../helpers/clock.ts";
import {
  at,
  cmap,
  config,
  connected,
  membership,
  poll,
  started,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { respond } from "../../robustness/histories/receivers.ts";
import { onlyPhone } from "./phone-cluster.ts";

const ALL = [1, 2, 3];
const heartbeats = [webhookUrlFormat.parse("http://heartbeat/") ?? assert.fail()];
const webhooks = [webhookUrlFormat.parse("http://webhook/") ?? assert.fail()];
/** This is between two of the updates that idle alerting makes by itself. */
const IDLE_AT_SECONDS = 612;

interface Options {
  readonly receivers?: Partial<typeof onlyPhone>;
  readonly deps?: Partial<PagerDeps>;
  readonly hasQdevice?: boolean;
}

interface SentRequest {
  readonly second: number;
  readonly host: string;
  readonly title: string | undefined;
  readonly body: string;
}

/** The answers of a complete cluster in which the quorum device votes for these members. */
function pollWithDevice(ms: number, votedIds: readonly number[]): CorosyncEvent & { readonly kind: "poll" } {
  const plain = poll(ms, ALL);
  const vote = flagBits.qdevice_registered | flagBits.qdevice_alive | flagBits.qdevice_cast_vote;
  const [own = assert.fail(), ...others] = plain.nodes.map((node) =>
    votedIds.includes(node.nodeId) ? { ...node, flags: node.flags | vote } : node,
  );
  return { ...plain, nodes: [own, ...others] };
}

/** Starts node1 with a phone, and resolves after ten quiet minutes. */
async function startIdleNode(t: TestContext, { receivers, deps, hasQdevice = false }: Options = {}) {
  const clock = startClock();
  t.after(() => clock[Symbol.dispose]());
  const second = () => clock.nowMs() / 1_000;
  let clockOffsetMs = 0;
  const now = () => ({ ...at(clock.nowMs() + clockOffsetMs), monotonicMs: clock.nowMs() });
  const store = createStore(started(0));
  const requests: SentRequest[] = [];
  const updateSeconds: number[] = [];
  const errors: unknown[] = [];
  const pager = createPager(
    { ...onlyPhone, ...receivers },
    {
      ...realDeps,
      now,
      state: store.state,
      isQuiet: trackQuiet(store, now),
      createClient: () => (request) => {
        const { url, headers, body = "" } = request;
        requests.push({ second: second(), host: new URL(url).host, title: headers?.["Title"], body });
        return respond();
      },
      // Each evaluation of the rules asks for this URL.
      generatorUrl() {
        updateSeconds.push(second());
        return "";
      },
      ...deps,
    },
  );
  store.subscribe((changes, state) => {
    try {
      pager.update(changes, state);
    } catch (error) {
      errors.push(error);
    }
  });
  t.after(() => assert.deepEqual(errors, []));
  const read = (ms: number) => ({ ...cmap(ms), config: { ...config(ALL), hasQdevice } });

  /** Repeats the last answers of corosync once a second. */
  async function wait(seconds: number): Promise<void> {
    for (let count = 0; count < seconds; count += 1) {
      const ms = clock.nowMs() + 1_000;
      await clock.runUntil(ms);
      const nodes = store.state().infos as Extract<CorosyncEvent, { kind: "poll" }>["nodes"];
      store.apply([{ ...poll(ms, ALL), nodes }, read(ms), tokenArrived(ms, ms - 100)]);
    }
    await clock.runUntil(clock.nowMs());
  }

  store.apply([connected(-1), ...membership(0, ALL), read(0), pollWithDevice(0, hasQdevice ? ALL : [])]);
  store.restore(undefined);
  await wait(IDLE_AT_SECONDS);
  assert.ok(!updateSeconds.includes(IDLE_AT_SECONDS), "alerting is idle");
  updateSeconds.length = 0;
  return {
    pager,
    updateSeconds,
    errors,
    wait,
    second,
    apply: (eventsAt: (ms: number) => readonly CorosyncEvent[]) => store.apply(eventsAt(clock.nowMs())),
    requestsTo: (host: string) => requests.filter((each) => each.host === host),
    stepClock: (byMs: number) => (clockOffsetMs += byMs),
  };
}

function distinctGaps(seconds: readonly number[]): readonly number[] {
  return [...new Set(seconds.slice(1).map((each, index) => each - (seconds[index] ?? NaN)))];
}

for (const [name, receivers] of Object.entries({ "a phone": {}, "no receiver": { notifiers: [] } })) {
  test(`with ${name}, a quiet cluster is evaluated twice a minute, and nothing is sent`, async (t) => {
    const node = await startIdleNode(t, { receivers });
    await node.wait(300);
    assert.deepEqual(distinctGaps(node.updateSeconds), [30]);
    assert.deepEqual(node.requestsTo("phone"), []);
  });
}

const firstSigns: Readonly<Record<string, (ms: number) => readonly CorosyncEvent[]>> = {
  "a loss of quorum": (ms) => membership(ms, [1]),
  "a corosync that hangs": (ms) => [{ kind: "timeout", at: at(ms) }],
  "an overdue token": (ms) => [tokenAway(ms, ms - 800)],
  "a link that is down": (ms) => [cmap(ms, { connected: false })],
  "a raised quorum, which is no event": (ms) => [poll(ms, ALL, { quorum: 3 })],
};

for (const [name, eventsAt] of Object.entries(firstSigns)) {
  test(`idle alerting wakes in the same tick for ${name}`, async (t) => {
    const node = await startIdleNode(t);
    node.apply(eventsAt);
    assert.deepEqual(node.updateSeconds, [IDLE_AT_SECONDS]);
  });
}

test("another member that loses the vote of the quorum device is reported after exactly 10 minutes", async (t) => {
  const node = await startIdleNode(t, { hasQdevice: true, receivers: { webhooks } });
  node.apply((ms) => [pollWithDevice(ms, [1, 2])]);
  await node.wait(640);
  const [{ second, body } = assert.fail()] = node.requestsTo("webhook");
  assert.match(body, /CorosyncQdeviceNotVoting/);
  assert.equal(Math.floor(second), IDLE_AT_SECONDS + 600);
});

test("alerting is not idle before the all-clear has been sent, and is idle again afterwards", async (t) => {
  const node = await startIdleNode(t);
  node.apply((ms) => membership(ms, [1]));
  await node.wait(10);
  node.apply((ms) => membership(ms, ALL));
  await node.wait(120);
  assert.deepEqual(distinctGaps([...new Set(node.updateSeconds.filter(Number.isInteger))]), [1]);
  await node.wait(120);
  assert.equal(node.requestsTo("phone").length, 2);
  node.updateSeconds.length = 0;
  await node.wait(120);
  assert.deepEqual(distinctGaps(node.updateSeconds), [30]);
});

for (const stepMs of [0, -3_600_000, 3_600_000]) {
  test(`heartbeats and queries to peers keep their intervals if the clock steps by ${stepMs} ms`, async (t) => {
    const querySeconds: number[] = [];
    let onQuery = (): unknown => undefined;
    function askStatus(): Promise<never> {
      onQuery();
      return Promise.reject(new Error("no answer"));
    }
    const node = await startIdleNode(t, { receivers: { heartbeats }, deps: { askStatus } });
    onQuery = () => querySeconds.push(node.second());
    node.stepClock(stepMs);
    await node.wait(600);
    const heartbeatSeconds = node.requestsTo("heartbeat").map(({ second }) => second);
    assert.deepEqual([distinctGaps(heartbeatSeconds), heartbeatSeconds.at(-1)], [[60], 1_200]);
    assert.deepEqual(distinctGaps(querySeconds), [120]);
    assert.deepEqual(node.requestsTo("phone"), []);
  });
}

test("a heartbeat that had to be skipped follows with the first poll after its reason has gone", async (t) => {
  let isFailing = false;
  const node = await startIdleNode(t, { receivers: { heartbeats }, deps: { keepsFailing: () => isFailing } });
  isFailing = true;
  await node.wait(60);
  isFailing = false;
  await node.wait(1);
  assert.equal(node.requestsTo("heartbeat").at(-1)?.second, node.second());
});

test("a receiver that a reload adds is used at once", async (t) => {
  const node = await startIdleNode(t);
  node.pager.reconfigure({ ...onlyPhone, heartbeats });
  await node.wait(1);
  assert.equal(node.requestsTo("heartbeat")[0]?.second, IDLE_AT_SECONDS);
});

test("a journal that is read late is evaluated with the next batch", async (t) => {
  const node = await startIdleNode(t);
  node.pager.restore(node.pager.saved(), { isStale: false });
  await node.wait(1);
  assert.deepEqual(node.updateSeconds, [node.second()]);
});

test("a failing receiver, which no event announces, is reported within 11 minutes", async (t) => {
  let reason: string | undefined = undefined;
  const node = await startIdleNode(t, {
    receivers: { webhooks },
    deps: { whyUnreachable: ({ url }) => (url.includes("webhook") ? reason : undefined) },
  });
  reason = "the host name cannot be resolved";
  await node.wait(660);
  assert.match(node.requestsTo("phone")[0]?.body ?? "", /the host name cannot be resolved/);
});

test("a finding that is gone for some seconds in each half minute has not lasted, and is not sent", async (t) => {
  let problems: readonly string[] = [];
  const node = await startIdleNode(t, { deps: { setupFindings: () => configFindings(problems) } });
  while (node.updateSeconds.length === 0) await node.wait(1);
  for (let round = 0; round < 30; round += 1) {
    problems = ["config.yml is invalid"];
    await node.wait(10);
    problems = [];
    await node.wait(10);
    problems = ["config.yml is invalid"];
    await node.wait(10);
  }
  assert.deepEqual(node.requestsTo("phone"), []);
});

test("an update that has thrown is repeated with the next batch", async (t) => {
  let isBroken = false;
  const node = await startIdleNode(t, { deps: { setupFindings: () => (isBroken ? assert.fail("a bug") : []) } });
  isBroken = true;
  node.apply((ms) => [poll(ms, ALL, { quorum: 3 })]);
  assert.equal(node.errors.splice(0).length, 1);
  isBroken = false;
  await node.wait(1);
  assert.deepEqual(node.updateSeconds, [IDLE_AT_SECONDS, IDLE_AT_SECONDS + 1]);
});

test("an update between two queries to peers does not delay the second", async (t) => {
  const askStatus = t.mock.fn(() => Promise.reject(new Error("no answer")));
  const node = await startIdleNode(t, { deps: { askStatus } });
  askStatus.mock.resetCalls();
  node.pager.reconfigure(onlyPhone);
  // The first query was 5 s after the start, and one has followed every 120 s.
  await node.wait(5 + 6 * 120 - IDLE_AT_SECONDS - 1);
  assert.equal(askStatus.mock.callCount(), 0);
  await node.wait(1);
  assert.equal(askStatus.mock.callCount(), 1);
});
