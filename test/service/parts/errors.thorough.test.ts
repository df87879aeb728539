// The exporter stands alone: no error in an attached part stops metrics or journal.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { until } from "../../../lab/until.ts";
import type { ReceiversConfig } from "../../../src/config/receivers/receivers-file.ts";
import type { Part } from "../../../src/service/part.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import { at, cmap, connected, membership, poll } from "../../helpers/events.ts";
import { type InProcessService, startInProcess } from "../in-process.ts";

function bug(): never {
  throw new TypeError("injected");
}

function joinAndLoseQuorum(service: InProcessService): void {
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2, 3]), cmap(1_000)]);
  service.apply(at(2_000), [...membership(2_000, [1]), cmap(2_001)]);
}

async function assertLossIsExportedAndRecorded({ scrape, journal, folder }: InProcessService): Promise<void> {
  const found = await scrape();
  assert.equal(found.value("votequorum_quorate"), 0);
  assert.equal(found.value("votequorum_quorum_changes_total", { to: "inquorate" }), 1);
  await journal.flushed();
  assert.match(readFileSync(`${folder}/journal.jsonl`, "utf8"), /"quorum-lost"/);
}

async function assertReported(service: InProcessService, part: string, code: string): Promise<void> {
  assert.ok(
    ((await service.scrape()).value("votequorum_exporter_part_errors_total", { part }) ?? 0) > 0,
    "it is counted",
  );
  const { findings } = await service.status();
  assert.ok(
    findings.some((each) => each.code === code && each.message.includes(`"${part}"`)),
    "it is a finding",
  );
  assert.doesNotMatch(JSON.stringify(findings), /injected/);
  assert.equal(service.errors.filter((line) => line.includes("injected")).length, 1, "it is logged once");
  assert.match(
    service.errors.join(),
    /"stack":"TypeError: injected\\n +at .*errors\.thorough\.test\.ts/,
    "the log says where",
  );
}

const throwsEverywhere: Required<Omit<Part, "guard">> = {
  configure: bug,
  update: bug,
  saved: bug,
  restore: bug,
  facts: new Proxy({}, { get: () => bug }),
  addRoutes: bug,
  close: bug,
};

for (const [name, code] of Object.entries({ alerting: "alerting-failed", why: "part-failed", pages: "part-failed" })) {
  test(`if every function of the part "${name}" throws, scrape and journal still have a quorum loss`, async (t) => {
    const changePart = (part: Part) => (part.guard.name === name ? { ...part, ...throwsEverywhere } : part);
    const service = await startInProcess(t, { changePart });
    joinAndLoseQuorum(service);
    await assertLossIsExportedAndRecorded(service);
    await assertReported(service, name, code);
    assert.match((await service.reload([])) ?? "", /internal error/);
    await service.close();
  });
}

test("if alerting fails to take its receivers at the start, it gets them again", async (t) => {
  const configure = t.mock.fn((part: Part, config: ReceiversConfig) => part.configure?.(config));
  configure.mock.mockImplementationOnce(bug);
  const service = await startInProcess(t, {
    flags: ["--webhook.url=http://127.0.0.1:1/"],
    changePart: (part) => (part.configure ? { ...part, configure: (config) => configure(part, config) } : part),
  });
  await until("the webhook is in force", async () => (await service.status()).receivers.length === 1);
});

test("if explaining an alert throws, the page is sent without a cause", async (t) => {
  using alertmanager = await startRecorder();
  const flags = [`--alertmanager.url=${alertmanager.url}`];
  const service = await startInProcess(t, { flags, changeView: (view) => ({ ...view, knownEvents: bug }) });
  joinAndLoseQuorum(service);
  await until("Alertmanager has the page", () =>
    alertmanager.requests.find(({ body }) => /CorosyncQuorumLost.*Missing: node2.*node3/.test(body)),
  );
  await assertReported(service, "why", "part-failed");
});

test("if rendering a page throws, that request alone fails", async (t) => {
  const service = await startInProcess(t, { changeView: (view) => ({ ...view, events: bug }) });
  joinAndLoseQuorum(service);
  for (const path of ["/", "/events", "/"]) {
    assert.deepEqual(await service.ask(path), { status: 500, body: "Internal error, see the log\n" });
  }
  await assertLossIsExportedAndRecorded(service);
  await assertReported(service, "pages", "part-failed");
});

test("an error while an accepted alert is recorded, which no caller can catch, is contained too", async (t) => {
  using alertmanager = await startRecorder();
  const hasPage = () => alertmanager.requests.some(({ body }) => body.includes("CorosyncQuorumLost"));
  const service = await startInProcess(t, {
    flags: [`--alertmanager.url=${alertmanager.url}`],
    changeView: (view) => ({ ...view, save: () => (hasPage() ? bug() : view.save()) }),
  });
  joinAndLoseQuorum(service);
  await until("the error is logged", () => service.errors.some((line) => line.includes("injected")));
  await assertLossIsExportedAndRecorded(service);
  await assertReported(service, "alerting", "alerting-failed");
});

test("an error while a request is recorded as sent, in an event of its socket, is contained too", async (t) => {
  using webhook = await startRecorder();
  let isBroken = false;
  const service = await startInProcess(t, {
    flags: [`--webhook.url=${webhook.url}`],
    changeView: (view) => ({ ...view, save: () => (isBroken ? bug() : view.save()) }),
  });
  joinAndLoseQuorum(service);
  service.apply(at(2_200), []);
  isBroken = true;
  await until("the webhook has the page", () => webhook.requests.length > 0);
  await assertLossIsExportedAndRecorded(service);
  await assertReported(service, "alerting", "alerting-failed");
});

test("an error in the timer that prepares the requests to peers is contained too", async (t) => {
  const service = await startInProcess(t, {
    flags: ["--webhook.url=http://127.0.0.1:1/"],
    asksPeers: true,
    changeView: (view) => ({ ...view, status: bug }),
  });
  await until("the error is logged", () => service.errors.some((line) => line.includes("injected")));
  await assertReported(service, "alerting", "alerting-failed");
});

test("if a metric cannot be read, the scrape has all others and reports the error", async (t) => {
  const receivers = () => Object.assign([], { map: bug });
  const service = await startInProcess(t, { changePart: (part) => ({ ...part, facts: { receivers } }) });
  joinAndLoseQuorum(service);
  await assertLossIsExportedAndRecorded(service);
  await assertReported(service, "metrics", "part-failed");
});

test("the heartbeat stops while alerting keeps failing, and alerting gets the next event again", async (t) => {
  using receiver = await startRecorder();
  let isBroken = false;
  const service = await startInProcess(t, {
    flags: [`--heartbeat.url=${receiver.url}/ping`, `--alertmanager.url=${receiver.url}`],
    changeView: (view) => ({ ...view, statusPageUrl: () => (isBroken ? bug() : view.statusPageUrl()) }),
  });
  const pollAt = (ms: number) => service.apply(at(ms), [poll(ms, [1, 2, 3]), cmap(ms)]);
  const isHeartbeatHeld = async () =>
    (await service.ask("/-/test-alert", "POST")).body.includes("alerting keeps having internal errors");
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2, 3]), cmap(1_000)]);

  isBroken = true;
  pollAt(2_000);
  assert.equal(await isHeartbeatHeld(), false, "one error does not stop it");
  pollAt(70_000);
  assert.equal(await isHeartbeatHeld(), true);

  isBroken = false;
  pollAt(400_000);
  assert.equal(await isHeartbeatHeld(), false);
  assert.ok(!(await service.status()).findings.some(({ code }) => code === "alerting-failed"));
  service.apply(at(401_000), membership(401_000, [1]));
  await until("the page is sent", () => receiver.requests.find(({ body }) => body.includes("CorosyncQuorumLost")));
});
