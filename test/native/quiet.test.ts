// What wakes JavaScript while the cluster is quiet. The child has no timer, so it prints only what an addon notifies of.
// @needs addon
// @instruments sanitizers
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { test } from "node:test";
import { until } from "../../lab/until.ts";
import { type Child, CS_OK, nodeInfo, type Standin, startStandin } from "./standin.ts";

const addonDirectory = resolve(process.env["ADDON_DIRECTORY"] ?? "native/build/Release");
const CMAP_UINT8 = 2;

/** Prints a line for each event. The quiet begins with the first poll, and SIGUSR2 ends it. */
const WATCH = `
  const thread = require("${addonDirectory}/votequorum.node").watch({ pollIntervalMs: 100, bootId: "" }, () => {
    const events = thread.take();
    if (events.some(({ nodes }) => nodes)) thread.setQuiet(true);
    for (const { kind, nodes } of events) console.log(kind === "poll" && !nodes ? "unchanged" : kind);
  });
  process.on("SIGUSR2", () => {
    console.log("queued", thread.newestQueuedMs() > 0);
    thread.setQuiet(false);
  });
  process.stdin.resume();`;

/** Prints a line for each sample. It repeats its order with each signal, and SIGUSR2 asks for a report. */
const SAMPLE = `
  const sampling = { map: "icmap", names: ["token", "gathers"], signal: "gathers", intervalMs: 20, restMs: 1e9 };
  const thread = require("${addonDirectory}/cmap.node").open(() => {
    for (const { kind, values } of thread.take()) {
      if (kind === "read") thread.sample(sampling, false);
      else console.log(kind, values.gathers);
    }
  });
  thread.read("icmap", ["token"]);
  process.on("SIGHUP", () => thread.read("icmap", ["again"]));
  process.on("SIGUSR2", () => thread.sample(sampling, true));
  process.stdin.resume();`;

async function untilMoreCalls({ calls }: Standin, call: string): Promise<void> {
  const count = () => calls.filter((each) => each === call).length;
  const before = count();
  await until(`five more calls of ${call}`, () => count() >= before + 5);
}

/** Resolves once several polls wait in the queue. `news` returns what the child has printed since. */
async function startQuiet(standin: Standin): Promise<{ readonly child: Child; readonly news: () => string }> {
  const child = standin.start(["--eval", WATCH]);
  await until("the first poll", () => child.lines.includes("poll"));
  await untilMoreCalls(standin, "votequorum_getinfo 0");
  const known = child.lines.length;
  await untilMoreCalls(standin, "votequorum_getinfo 0");
  assert.equal(child.lines.length, known, "an unchanged poll has woken JavaScript");
  return { child, news: () => child.lines.slice(known).join() };
}

test("unchanged polls wait in the queue, and an answer that changes without a callback brings them along", async () => {
  await using standin = await startStandin();
  const { news } = await startQuiet(standin);
  standin.answers["votequorum_getinfo"] = (nodeId) => nodeInfo(nodeId === "0" ? "1" : nodeId, { isQuorate: false });
  await until("the changed answer", () => /^(unchanged,){5,}poll/.test(news()));
});

test("a callback does not wait, even if corosync freezes right after it", async () => {
  await using standin = await startStandin();
  const { news } = await startQuiet(standin);
  standin.answers["votequorum_getinfo"] = (nodeId) => {
    standin.answers["votequorum_getinfo"] = () => undefined;
    standin.send("quorum 0 1 1 2 2");
    return nodeInfo(nodeId === "0" ? "1" : nodeId);
  };
  await until("the callback", () => /^(unchanged,){5,}quorum/.test(news()));
});

test("the end of the quiet delivers the polls that wait, even if no other one follows", async () => {
  await using standin = await startStandin();
  const { child, news } = await startQuiet(standin);
  let isFrozen = false;
  standin.answers["votequorum_getinfo"] = () => void (isFrozen = true);
  await until("corosync has frozen in a request", () => isFrozen);
  child.kill("SIGUSR2");
  await until("the polls", () => /^queued true(,unchanged){5,}$/.test(news()));
});

test("a repeated order to sample the token is answered only on request, and a change is still reported", async () => {
  await using standin = await startStandin();
  let gathers = 1;
  standin.answers["cmap_get"] = (key) => [CS_OK, CMAP_UINT8, key === "gathers" ? gathers : 0].join(" ");
  const child = standin.start(["--eval", SAMPLE]);
  await until("the first sample", () => child.lines.length > 0);
  await untilMoreCalls(standin, "cmap_get token");
  const known = child.lines.length;
  child.kill("SIGHUP");
  await until("the next read", () => standin.calls.includes("cmap_get again"));
  await untilMoreCalls(standin, "cmap_get token");
  assert.equal(child.lines.length, known);
  child.kill("SIGUSR2");
  await until("the requested sample", () => child.lines.length > known);
  gathers = 2;
  await until("the change", () => child.lines.includes("sample 2"));
});
