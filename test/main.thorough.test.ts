// Exit codes, signals and standard error of the program.
// @needs addon
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { hostname } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { folderOf } from "./helpers/folder.ts";
import { makeCertificate, until } from "./helpers/serve.ts";
import { needs } from "./helpers/needs.ts";

const HANG_GUARD = { timeout: 120_000 };

function start(t: TestContext, folder: string, ...args: string[]) {
  const program = ["--import=tsx", "src/main.ts", ...args];
  const env = { ...process.env, RUNTIME_DIRECTORY: folder, CONFIGURATION_DIRECTORY: folder };
  const child = spawn(process.execPath, program, { env });
  t.after(() => child.kill("SIGKILL"));
  return child;
}

async function ended(child: ChildProcess): Promise<unknown> {
  const [code] = (await once(child, "exit")) as unknown[];
  return code;
}

test(
  "an invalid flag or file ends the exporter with exit code 2 and a one-line error, without side effects",
  HANG_GUARD,
  async (t) => {
    const folder = folderOf(t, { notes: "not a journal\n" });
    const notes = join(folder, "notes");
    const listen = "--web.listen-address=127.0.0.1:0";
    for (const args of [
      ["--log.level=loud"],
      ["--config.check", `--web.config.file=${notes}`],
      [listen, `--config.file=${notes}`],
      [listen, `--journal.path=${notes}`],
    ]) {
      const child = start(t, folder, "--log.level=error", ...args);
      const [code, said] = await Promise.all([ended(child), text(child.stderr)]);
      assert.equal(code, 2, said);
      assert.match(said, /^.+\n$/);
      assert.ok(said.includes(args.at(-1)?.split("=")[1] ?? ""), said);
    }
  },
);

test(
  "a usage error exits with 2, but with 3 (UNKNOWN) for status, because Nagios reads 2 as CRITICAL",
  HANG_GUARD,
  async (t) => {
    const run = async (...args: string[]) => {
      const child = start(t, folderOf(t), ...args);
      const [code, out, said] = await Promise.all([ended(child), text(child.stdout), text(child.stderr)]);
      return { code, out, said };
    };
    assert.deepEqual(await run("status", "--clustr"), {
      code: 3,
      out: "VOTEQUORUM UNKNOWN: Unknown flag --clustr: did you mean --cluster?\n",
      said: "",
    });
    const { code, said } = await run("doctor", "--journal.path=x");
    assert.equal(code, 2);
    assert.match(said, /Unknown flag --journal.path: see --help$/m);
    const unknown = await run("statsu");
    assert.equal(unknown.code, 2);
    assert.match(unknown.said, /commands status, why, ok-to-stop, doctor, /);
  },
);

test("the exporter answers commands, reloads on SIGHUP, and exits with 0 on SIGTERM", HANG_GUARD, async (t) => {
  const folder = folderOf(t);
  const exporter = start(
    t,
    folder,
    "--web.listen-address=127.0.0.1:0",
    `--journal.path=${join(folder, "journal.jsonl")}`,
  );
  let log = "";
  exporter.stderr.on("data", (chunk) => (log += String(chunk)));
  await until(() => log.includes("Listening"));
  // systemd drops a second line ARGS= silently.
  assert.match(log, /msg=Settings .*listen=127.0.0.1:0 /);
  assert.doesNotMatch(log, /msg=Settings .*(isCheck|=""|=\{\})/);
  const [, address] = /addresses=(\S+)/.exec(log) ?? [];
  // It has never reached corosync.
  const ready = await fetch(`http://${address}/-/ready`);
  assert.equal(ready.status, 503);
  exporter.kill("SIGHUP");
  await until(() => log.includes("Configuration reloaded"));

  const doctor = start(t, folder, "doctor");
  const said = await text(doctor.stdout);
  assert.match(said, /^ok +The exporter answers at .*control.sock$/m);

  exporter.kill("SIGTERM");
  assert.equal(await ended(exporter), 0);
});

test("reload fails while the web config is invalid or has lost its users, and says why", HANG_GUARD, async (t) => {
  const users = `basic_auth_users: { ann: "${hashSync("a", 4)}" }`;
  const folder = folderOf(t, { "web.yml": users });
  const webConfig = join(folder, "web.yml");
  const flags = [`--journal.path=${join(folder, "journal.jsonl")}`, `--web.config.file=${webConfig}`];
  start(t, folder, "--web.listen-address=127.0.0.1:0", ...flags);
  await until(() => existsSync(join(folder, "control.sock")));
  for (const [content, expected] of [
    ["", /^1 The receivers are reloaded, but the web config is not.*web\.yml has no authentication/s],
    ["{", /^1 The receivers are reloaded, but the web config is not.*web\.yml:1/s],
    [users, /^0 The configuration is reloaded/],
  ] as const) {
    writeFileSync(webConfig, content);
    const reload = start(t, folder, "reload");
    const [code, said] = await Promise.all([ended(reload), text(reload.stdout)]);
    assert.match(`${String(code)} ${said}`, expected);
  }
});

test("the port offers no reload and shows no receiver's secret, and SIGINT stops cleanly", HANG_GUARD, async (t) => {
  const folder = folderOf(t);
  const exporter = start(
    t,
    folder,
    "--web.listen-address=127.0.0.1:0",
    `--journal.path=${join(folder, "journal.jsonl")}`,
    "--webhook.url=http://bob:s3cret@127.0.0.1:1/s3cret?key=s3cret",
  );
  let log = "";
  exporter.stderr.on("data", (chunk) => (log += String(chunk)));
  await until(() => log.includes("Listening"));
  const [, address] = /addresses=(\S+)/.exec(log) ?? [];
  assert.equal((await fetch(`http://${address}/-/reload`, { method: "POST" })).status, 404);
  assert.equal((await fetch(`http://${address}/-/config`)).status, 404);
  for (const path of ["/metrics", "/api/v1/status"]) {
    const body = await (await fetch(`http://${address}${path}`)).text();
    assert.match(body, /"http:\/\/127\.0\.0\.1:1"/);
    assert.doesNotMatch(body, /s3cret/);
  }
  exporter.kill("SIGINT");
  assert.equal(await ended(exporter), 0);
  assert.doesNotMatch(log, /s3cret/);
});

test("SIGHUP does not end the exporter of the quorum device", HANG_GUARD, async (t) => {
  const folder = folderOf(t);
  const exporter = start(
    t,
    folder,
    "qnetd",
    "--web.listen-address=127.0.0.1:0",
    `--qnetd.socket=${join(folder, "qnetd.sock")}`,
    `--journal.path=${join(folder, "journal.jsonl")}`,
  );
  let log = "";
  exporter.stderr.on("data", (chunk) => (log += String(chunk)));
  await until(() => log.includes("Starting"));
  exporter.kill("SIGHUP");
  await until(() => log.includes("Ignoring SIGHUP"));
  exporter.kill("SIGTERM");
  assert.equal(await ended(exporter), 0);
});

test(
  "with TLS, an alert's generatorURL is an https:// link to this host and the port that it listens on",
  { ...HANG_GUARD, ...needs("openssl") },
  async (t) => {
    let alerts = "[]";
    const alertmanager = createServer((request, response) => {
      void text(request).then((body) => {
        alerts = body || alerts;
        response.end(alerts);
      });
    });
    await once(alertmanager.listen(0, "127.0.0.1"), "listening");
    t.after(() => alertmanager.close());
    const { port } = alertmanager.address() as AddressInfo;
    const folder = folderOf(t, {
      web: "tls_server_config: { cert_file: a.pem, key_file: a.key }",
      alertmanagers: `alertmanagers: [{ url: "http://127.0.0.1:${port}" }]
external_labels: { cluster_name: prod }`,
    });
    makeCertificate(folder, "a");
    start(
      t,
      folder,
      "--web.listen-address=127.0.0.1:0",
      `--web.config.file=${join(folder, "web")}`,
      `--alertmanager.config.file=${join(folder, "alertmanagers")}`,
      `--journal.path=${join(folder, "journal.jsonl")}`,
    );
    await until(async () => {
      return (await ended(start(t, folder, "test-alert"))) === 0;
    });
    const [, link = ""] = /"generatorURL":"([^"]*)"/.exec(alerts) ?? [];
    assert.ok(link.startsWith(`https://${hostname()}:`), alerts);
    const socket = connect(Number(new URL(link).port), "127.0.0.1");
    t.after(() => socket.destroy());
    await once(socket, "connect");
  },
);
