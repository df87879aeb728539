// What needs no cluster. test/e2e/all/ok-to-stop.test.ts compares the answers with real ones.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { readCommandLine } from "../../src/config/command-line.ts";
import { command, okToStop } from "../../src/commands/ok-to-stop.ts";
import type { StatusDocument } from "../../src/api/status-document.ts";
import { folderOf, serve } from "../http/serve.ts";
import { noCorosync, quorate as document } from "../api/statuses.ts";

const { quorum, config } = document;
assert.ok(quorum && config);
const provider = { "quorum.provider": "corosync_votequorum" };
const quorate = { ...document, config: { ...config, quorum: provider } };

/** Five nodes with quorum, except for these. */
function reports(others: Readonly<Record<string, StatusDocument | null>> = {}) {
  return ["pve1", "pve2", "pve3", "pve4", "pve5"].map((name, index) => {
    const status = name in others ? (others[name] ?? null) : quorate;
    const node = { nodeId: index + 1, name };
    return status
      ? { ...node, status, error: null }
      : { ...node, status, error: "connection refused" };
  });
}

test("a member whose exporter does not answer may have failed, so its vote does not count for a yes", () => {
  const one = reports({ pve2: null });
  assert.equal(okToStop(one, ["pve1"])[0], "yes");
  const two = reports({ pve2: null, pve3: noCorosync });
  const [answer, reason, advice] = okToStop(two, ["pve1"]);
  assert.equal(answer, "unknown");
  assert.match(reason, /2 to 4 of 5 votes would remain, and 3 are needed/);
  assert.match(advice ?? "", /pve2 and pve3/);
});

test("older exporters, which do not report the settings of quorum, are no reason for a yes", () => {
  const { version, nodes } = config;
  const old = {
    ...quorate,
    config: { version, nodes },
  } as unknown as StatusDocument;
  const some = reports({ pve2: old, pve3: old });
  assert.equal(okToStop(some, ["pve1"])[0], "yes");
  const all = reports({
    pve1: old,
    pve2: old,
    pve3: old,
    pve4: old,
    pve5: old,
  });
  assert.equal(okToStop(all, ["pve1"])[0], "unknown");
});

test("a node that has just booted and may be joining gets no yes, so that a script does not go on", () => {
  const nodes = quorum.nodes.map((node) =>
    node.name === "pve5" ? { ...node, state: "dead" as const } : node,
  );
  const seen = { ...quorate, quorum: { ...quorum, nodes } };
  const alone = { ...quorate, quorum: { ...quorum, quorate: false } };
  const answer = (pve5: StatusDocument) => {
    const all = { pve1: seen, pve2: seen, pve3: seen, pve4: seen, pve5 };
    return okToStop(reports(all), ["pve5"])[0];
  };
  assert.equal(answer(noCorosync), "yes");
  assert.equal(answer(alone), "unknown");
});

test("while the cluster is split or its members change, the answer is not yes", () => {
  const seenAs = (change: Partial<typeof quorum>) => {
    const status = {
      ...quorate,
      quorum: { ...quorum, ...change },
    };
    return okToStop(reports({ pve5: status }), ["pve1"])[0];
  };
  assert.equal(seenAs({}), "yes");
  assert.equal(seenAs({ ringRepresentative: "pve5" }), "no");
  // Also what an exporter says just after corosync has ended on its node.
  assert.equal(seenAs({ nodes: quorum.nodes.slice(1) }), "unknown");
  assert.equal(seenAs({ syncInProgress: true }), "unknown");
  assert.equal(seenAs({ blockedSince: quorate.time }), "unknown");
});

test("the first line and the exit code are for scripts, and a wrong name shows the right ones", async (t) => {
  const folder = folderOf(t);
  const nodes = [{ nodeId: 1, name: "pve1", addresses: [] }];
  const status = {
    ...quorate,
    config: { version: 7, nodes, quorum: provider },
    quorum: { ...quorum, nodes: quorum.nodes.slice(0, 1) },
  };
  const options = { controlSocket: join(folder, "control.sock") };
  const run = async (...words: readonly string[]) => {
    const lines: string[] = [];
    const exitCode = await command.run(readCommandLine(words, command.flags), {
      env: { RUNTIME_DIRECTORY: folder },
      addonDirectory: "",
      build: { version: "", revision: "" },
      print: (line) => lines.push(line),
    });
    return { exitCode, text: lines.join("\n") };
  };
  const { port } = await serve(t, options, { status: () => status });
  const own = await run();
  assert.equal(own.exitCode, 1);
  assert.match(own.text, /^NO: without pve1, 0 of 5 votes would remain/);
  const json = await run("--json", "1");
  assert.equal(json.exitCode, 1);
  assert.equal((JSON.parse(json.text) as { answer: string }).answer, "no");
  assert.deepEqual(await run("1", "pve9"), {
    exitCode: 3,
    text: "UNKNOWN: no such node.\nNodes: pve1.",
  });
  const silent = await run(`--url=https://127.0.0.1:${port}`);
  assert.equal(silent.exitCode, 3);
  assert.match(silent.text, /^UNKNOWN: no exporter answers/);
});
