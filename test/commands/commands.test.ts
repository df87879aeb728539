import assert from "node:assert/strict";
import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { DEFAULT_TARGET } from "../../src/cluster/client.ts";
import { askNodes, clusterReport } from "../../src/commands/cluster.ts";
import type { Command } from "../../src/commands/command.ts";
import { command as doctor } from "../../src/commands/doctor.ts";
import {
  examineCorosync,
  examineFiles,
  examineHost,
  examineNodeList,
} from "../../src/commands/host.ts";
import { command as status } from "../../src/commands/status.ts";
import { command as testAlert } from "../../src/commands/test-alert.ts";
import {
  type Environment,
  readCommandLine,
} from "../../src/config/command-line.ts";
import type { RouteDeps } from "../../src/http/routes.ts";
import type { StatusDocument } from "../../src/api/status-document.ts";
import { RELOAD_REFUSED } from "../../src/quorum/explain.ts";
import { folderOf, serve } from "../http/serve.ts";
import { noCorosync, partition, quorate } from "../api/statuses.ts";

/** Creates the control socket where the commands expect it. */
async function running(t: TestContext, deps: Partial<RouteDeps>) {
  const folder = folderOf(t);
  const controlSocket = join(folder, "control.sock");
  const { port } = await serve(t, { controlSocket }, deps);
  return { env: { RUNTIME_DIRECTORY: folder }, port };
}

/** Its lines and its exit code. */
async function run(
  command: Command,
  env: Environment = {},
  ...argv: readonly string[]
) {
  const lines: string[] = [];
  const exitCode = await command.run(readCommandLine(argv, command.flags), {
    env,
    addonDirectory: "",
    build: { version: "", revision: "" },
    print: (line) => lines.push(line),
  });
  return { exitCode, lines, text: lines.join("\n") };
}

test("status is a Nagios check: a summary in the first line, and the state as exit code", async (t) => {
  let document: StatusDocument = quorate;
  const { env, port } = await running(t, { status: () => document });

  const { exitCode, lines } = await run(status, env);
  assert.equal(exitCode, 0);
  assert.equal(
    lines[0],
    "VOTEQUORUM OK: quorate, 5 of 5 votes, tolerates 2 failures",
  );
  assert.ok(lines.every((line) => line.length <= 80));

  assert.ok(quorate.quorum !== null);
  const quorum = { ...quorate.quorum, nodeFailuresTolerated: 0 };
  document = { ...quorate, quorum };
  assert.equal((await run(status, env)).exitCode, 1);
  document = partition;
  assert.equal((await run(status, env)).exitCode, 2);
  document = noCorosync;
  assert.equal((await run(status, env)).exitCode, 3);

  // The port does not use TLS.
  const url = `https://127.0.0.1:${port}`;
  const nobody = await run(status, env, `--url=${url}`);
  assert.equal(nobody.exitCode, 3);
  assert.match(nobody.text, /^VOTEQUORUM UNKNOWN: no exporter answers/);
});

/** The status of `nodeName` with these members. */
function seenBy(nodeName: string, members: readonly string[]): StatusDocument {
  assert.ok(quorate.quorum !== null);
  const nodes = quorate.quorum.nodes.map((node) => {
    const state = members.includes(node.name) ? "member" : "dead";
    return { ...node, state } as const;
  });
  const addresses = nodes.map(({ nodeId, name }) => {
    return { nodeId, name, addresses: [`127.0.0.${nodeId}`] };
  });
  return {
    ...quorate,
    nodeName,
    config: {
      version: nodeName === "pve2" ? 6 : 7,
      nodes: addresses,
      quorum: {},
    },
    quorum: { ...quorate.quorum, quorate: members.length > 2, nodes },
  };
}

test("status --cluster shows the members that each node sees, missing answers and differences", async (t) => {
  const sides = [
    ["pve1", "pve2"],
    ["pve3", "pve4", "pve5"],
  ];
  let port = 0;
  // pve5 has no exporter.
  for (const nodeId of [1, 2, 3, 4]) {
    const name = `pve${nodeId}`;
    const members = sides.find((side) => side.includes(name)) ?? [];
    const host = `127.0.0.${nodeId}`;
    const serving = await serve(
      t,
      { listen: [{ kind: "tcp", host, port }] },
      { status: () => seenBy(name, members) },
    );
    port = serving.port;
  }
  const url = `--url=http://127.0.0.1:${port}`;
  const { exitCode, lines, text } = await run(status, {}, "--cluster", url);
  assert.equal(exitCode, 2);
  assert.match(text, /^VOTEQUORUM CRITICAL: no quorum on pve1, pve2$/m);
  assert.match(text, /2 partitions: pve1, pve2 \/ pve3, pve4$/m);
  assert.match(
    text,
    /configuration versions differ: 7 on pve1, pve3, pve4; 6 on pve2/,
  );
  assert.match(text, /^2 +pve2 +NO .* 1 2 - - -$/m);
  assert.match(text, /^4 +pve4 +yes .* - - 3 4 5$/m);
  assert.match(
    text,
    /^5 +pve5 +\? +connection refused \(a member for others\)$/m,
  );
  assert.ok(lines.every((line) => line.length <= 80));
});

test("status --cluster tells nodes apart by ID, and logs in with ~/.netrc if they ask for it", async (t) => {
  const { HOME = "" } = process.env;
  t.after(() => (process.env["HOME"] = HOME));
  process.env["HOME"] = folderOf(t);
  const web = join(process.env["HOME"], "web.yml");
  writeFileSync(web, `basic_auth_users:\n  bob: ${hashSync("secret", 4)}\n`);
  const nodes = [1, 2].map((nodeId) => {
    return { nodeId, name: "pve", addresses: [`127.0.0.${nodeId}`] };
  });
  const seenAs = (id: number): StatusDocument => {
    const quorum = { "runtime.votequorum.this_node_id": id };
    return {
      ...quorate,
      nodeName: "pve",
      config: { version: id, nodes, quorum },
    };
  };
  const { port } = await serve(
    t,
    {
      listen: [{ kind: "tcp", host: "127.0.0.2", port: 0 }],
      webConfigFile: web,
    },
    { status: () => seenAs(2) },
  );
  const target = { ...DEFAULT_TARGET, port };
  const ask = async () => {
    const status = seenAs(1);
    const answers = await askNodes({ target, status });
    return clusterReport(answers, status).details.join("\n");
  };
  assert.match(await ask(), /^2 +pve \(ID 2\) +\? +a login is required/m);
  writeFileSync(
    join(process.env["HOME"], ".netrc"),
    "machine example.com login eve password wrong\ndefault login bob password secret\n",
  );
  assert.match(await ask(), /^2 +pve \(ID 2\) +yes .* 2 +1 2$/m);
});

test("what only some nodes know about the state is told with their names, also if all agree", () => {
  assert.ok(quorate.quorum);
  const quorum = { ...quorate.quorum, causes: ["two_node is wrong."] };
  const answers = ["pve1", "pve2"].map((name, index) => {
    return {
      nodeId: index + 1,
      name,
      error: null,
      status: { ...quorate, quorum },
    };
  });
  const { state, details } = clusterReport(answers, quorate);
  assert.equal(state, "OK");
  assert.equal(details[0], "- pve1, pve2: two_node is wrong.");
});

test("an exporter that does not know which node it is does not answer for the others", async (t) => {
  const nodes = ["127.0.0.1", "127.0.0.2"].map((address, index) => {
    return { nodeId: index + 1, name: address, addresses: [address] };
  });
  const config = { version: 1, nodes, quorum: {} };
  const status = { ...noCorosync, nodeName: null, config };
  const { port } = await running(t, { status: () => status });
  const answers = await askNodes({
    target: { ...DEFAULT_TARGET, port },
    status,
  });
  const errors = answers.map(({ error }) => error);
  assert.deepEqual(errors, [null, "connection refused"]);
});

test("test-alert succeeds only if every Alertmanager accepted the alert", async (t) => {
  const good = { url: "http://am1:9093", error: undefined };
  const bad = { url: "http://am2:9093", error: "connection refused" };
  let results = [good, bad];
  const { env } = await running(t, {
    testAlert: () => Promise.resolve(results),
  });
  const { exitCode, text } = await run(testAlert, env);
  assert.equal(exitCode, 1);
  assert.match(text, /http:\/\/am2:9093: connection refused/);
  results = [good];
  assert.equal((await run(testAlert, env)).exitCode, 0);
  results = [];
  assert.equal((await run(testAlert, env)).exitCode, 1);
});

test("doctor reports what the service sees, not what root sees", async (t) => {
  let document = quorate;
  const { env } = await running(t, { status: () => document });
  assert.equal((await run(doctor, env)).exitCode, 0);
  document = noCorosync;
  const { exitCode, text } = await run(doctor, env);
  assert.equal(exitCode, 1);
  assert.match(text, /^FAIL .*corosync refuses user ID 998/m);
  assert.match(text, /^FAIL .*web.yml:3/m);
  document = partition;
  const inquorate = await run(doctor, env);
  assert.equal(inquorate.exitCode, 1);
  assert.match(inquorate.text, /^FAIL .*no quorum, 2 of 5 votes/m);
});

test("doctor names what causes trouble later, and exits with 0, because a cluster can be like that on purpose", async (t) => {
  assert.ok(quorate.quorum !== null);
  const names = ["db", "db", "app", "web"];
  const causes = ["corosync.conf lists 4 votes, but sets expected_votes: 2."];
  const nodes = names.map((name, index) => {
    return { nodeId: index + 1, name, addresses: [`10.0.0.${index}`] };
  });
  const document: StatusDocument = {
    ...quorate,
    clusterName: "hacluster",
    config: { version: 1, nodes, quorum: {} },
    quorum: {
      ...quorate.quorum,
      nodes: quorate.quorum.nodes.slice(0, 4),
      causes,
    },
  };
  const { env } = await running(t, { status: () => document });
  const { exitCode, text } = await run(doctor, env);
  assert.equal(exitCode, 0);
  const advice = text.replace(/\n {6}/g, " ").match(/^later .*/gm) ?? [];
  const expected = [
    /expected_votes: 2/,
    /called db/,
    /hacluster.* default/,
    /only one link/,
    /4 votes split into halves/,
  ];
  assert.equal(advice.length, expected.length, text);
  for (const [index, pattern] of expected.entries()) {
    assert.match(advice[index] ?? "", pattern);
  }

  causes.push(RELOAD_REFUSED);
  const refused = await run(doctor, env);
  assert.equal(refused.exitCode, 1);
  assert.match(refused.text, /^FAIL .*refused the last reload/m);
});

test("doctor explains why no exporter runs", async (t) => {
  const tools = {
    systemctl:
      "echo LoadState=loaded; echo ActiveState=failed; echo ExecMainStatus=2",
    journalctl: "echo Unknown flag --web.port",
    id: "echo 998",
    runuser: "echo Error CS_ERR_ACCESS >&2; exit 1",
  };
  const folder = folderOf(t);
  const install = (name: string, text: string) => {
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  };
  for (const [name, text] of Object.entries(tools)) install(name, text);
  const findings = await examineHost({ PATH: folder }, "/nowhere");
  const wrong = findings.flatMap(({ kind, text }) =>
    kind === "FAIL" ? [text] : [],
  );
  assert.match(
    wrong.join("\n"),
    /failed: invalid flag or file, see \/etc\/default/,
  );
  assert.match(wrong.join("\n"), /addon cannot be loaded/);
  assert.match(wrong.join("\n"), /corosync refuses user ID 998/);
  assert.ok(findings.some(({ text }) => text.includes("--web.port")));

  install("runuser", "echo totem.version = 2");
  const admitted = await examineHost({ PATH: folder }, "/nowhere");
  assert.ok(
    admitted.some(({ text }) => text === "corosync accepts the service"),
  );
});

test("doctor notices that corosync runs with other nodes than its file lists", async (t) => {
  const totem = "totem {\n  cluster_name: prod\n  nodeid: 1234\n}\n";
  const node = (...lines: readonly string[]) =>
    `  node {\n    ${lines.join("\n    ")}\n  }\n`;
  const folder = folderOf(t, {
    listed: `${totem}nodelist {\n${node("nodeid: 1")}${node("name: b", "# nodeid: 2", "nodeid: 5")}}\n`,
    // With the transport udpu, corosync makes the IDs from the addresses.
    automatic: `${totem}nodelist {\n${node("ring0_addr: 10.0.0.1")}}\n`,
  });
  const findingsWith = (nodeIds: readonly number[], name = "listed") => {
    const nodes = nodeIds.map((nodeId) => {
      return { nodeId, name: "", addresses: [] };
    });
    const config = { version: 1, nodes, quorum: {} };
    const status = { ...quorate, clusterName: "prod", config };
    return examineNodeList(status, join(folder, name));
  };
  assert.deepEqual(await findingsWith([1, 5]), []);
  assert.deepEqual(await findingsWith([167772161], "automatic"), []);
  const [found] = await findingsWith([1, 2]);
  assert.match(found?.text ?? "", /does not run with the node IDs/);
});

test("doctor names a line with flags that systemd ignores, and shows no flag", async (t) => {
  const folder = folderOf(t, {
    right: '# ARGS="--secret"\nARGS="--secret \\\n--other=ARGS"\n',
    exported: 'export ARGS="--secret"\n',
    marked: '\ufeffARGS="--secret"\n',
    twice: 'ARGS="--secret"\nARGS="--secret"\n',
  });
  const examine = async (name: string) => {
    const found = await examineFiles({}, [join(folder, name)]);
    const text = found.map((each) => `${each.kind}: ${each.text}`).join("\n");
    assert.doesNotMatch(text, /secret/);
    return text;
  };
  assert.equal(await examine("missing"), "");
  assert.equal(await examine("right"), "");
  assert.match(await examine("exported"), /^FAIL: systemd ignores a line/);
  assert.match(await examine("marked"), /^FAIL: systemd ignores a line/);
  assert.match(await examine("twice"), /^FAIL: .* 2 times: only the last/);
});

test("doctor says why corosync does not start: no configuration, or one that it refuses", async (t) => {
  const folder = folderOf(t, {
    empty: "",
    full: "totem {\n}\nlogging {\n  logfile: /var/log/corosync/own.log\n}\n",
    corosync: `#!/bin/sh
echo 'Dec 22 23:20:16 warning [MAIN  ] Please migrate config file to nodelist.' >&2
echo 'Dec 22 23:20:16 error   [MAIN  ] parse error in config: No node list' >&2
echo 'Dec 22 23:20:16 error   [MAIN  ] Corosync Cluster Engine exiting' >&2
exit 8
`,
  });
  chmodSync(join(folder, "corosync"), 0o755);
  const examine = async (name: string) => {
    const found = await examineCorosync({ PATH: folder }, join(folder, name));
    return found.map(({ kind, text }) => `${kind}: ${text}`).join("\n");
  };
  assert.match(await examine("missing"), /^FAIL: .* not part of a cluster$/);
  assert.match(await examine("empty"), /^FAIL: .* removed from its cluster$/);
  const refused = await examine("full");
  assert.match(
    refused,
    /^FAIL: .* configuration: parse error in config: No node list$/m,
  );
  assert.match(refused, /\/var\/log\/corosync\/own\.log/);
});
