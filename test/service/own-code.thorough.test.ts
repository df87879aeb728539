// The service runs the code that was installed at its start, all of it or none. These tests use a copy of the build.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { outcomeOf } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import type { ConfigReport } from "../../src/api/config.ts";
import { needs } from "../helpers/needs.ts";
import { ask } from "../helpers/serve.ts";

const MAIL_URL = "smtp://127.0.0.1:1?to=ops@example.org";

/** Returns the folder of the copy. */
function install({ without = "" } = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "votequorum-copy-"));
  for (const path of ["dist", "package.json"]) cpSync(path, join(folder, path), { recursive: true });
  cpSync("native/build/Release", join(folder, "native/build/Release"), {
    recursive: true,
    filter: (path) => path.endsWith("Release") || path.endsWith(".node"),
  });
  mkdirSync(join(folder, "node_modules"));
  for (const name of readdirSync("node_modules")) {
    symlinkSync(resolve("node_modules", name), join(folder, "node_modules", name));
  }
  if (without !== "") rmSync(join(folder, without));
  return folder;
}

/** Starts the copy, and removes it at the end of the test. */
function start(t: TestContext, folder: string, ...flags: readonly string[]) {
  const env = { RUNTIME_DIRECTORY: folder, STATE_DIRECTORY: folder, CONFIGURATION_DIRECTORY: folder };
  const args = [join(folder, "dist/main.js"), `--web.listen-address=unix:${folder}/web.sock`, ...flags];
  const child = spawn(process.execPath, args, { env });
  const outcome = outcomeOf(child);
  t.after(async () => {
    child.kill("SIGKILL");
    await outcome;
    rmSync(folder, { recursive: true });
  });
  return { child, outcome };
}

async function reload(folder: string, config: string): Promise<ConfigReport> {
  writeFileSync(join(folder, "config.yml"), config);
  const { body } = await ask({ socketPath: join(folder, "control.sock"), path: "/-/reload", method: "POST" });
  return JSON.parse(body) as ConfigReport;
}

const untilListening = (folder: string) => until("it listens", () => existsSync(join(folder, "control.sock")));

for (const without of ["dist/alerting/delivery/smtp.js", "dist/service/pages/page.css", "node_modules/nodemailer"]) {
  test(`a start without ${without} fails, so that systemd repeats it`, needs("addon"), async (t) => {
    const folder = install({ without });
    const { child, outcome } = start(t, folder, `--notify.url=${MAIL_URL}`);
    await until("it ends or listens", () => child.exitCode !== null || existsSync(join(folder, "control.sock")));
    assert.equal(child.exitCode, 1);
    assert.ok((await outcome).stderr.includes(basename(without)));
  });
}

test("program files that are replaced under the running service change nothing", needs("addon"), async (t) => {
  const folder = install();
  writeFileSync(join(folder, "web.yml"), `basic_auth_users: { ops: "${hashSync("secret", 4)}" }`);
  const { pid = 0 } = start(t, folder, `--web.config.file=${folder}/web.yml`).child;
  await untilListening(folder);
  assert.match(readFileSync(`/proc/${pid}/maps`, "utf8"), /cmap\.node/);
  for (const file of readdirSync(join(folder, "dist"), { recursive: true, encoding: "utf8" })) {
    if (/\.(?:js|json|css)$/.test(file)) writeFileSync(join(folder, "dist", file), 'throw new Error("replaced");');
  }

  for (const path of ["/", "/events", "/page.css", "/docs/", "/api/v1/status"]) {
    const { status, body } = await ask({ socketPath: join(folder, "web.sock"), path, auth: "ops:secret" });
    assert.equal(status, 200, path);
    assert.doesNotMatch(body, /"replaced"/, path);
  }
  const { error, receivers } = await reload(
    folder,
    `notify: [{ url: "${MAIL_URL}" }]
webhooks: [{ url: "https://127.0.0.1:1/", tls_config: { insecure_skip_verify: true } }]`,
  );
  assert.deepEqual([error, receivers.length], [undefined, 2]);
});

test("a reload that needs a missing library is refused, and names the library", needs("addon"), async (t) => {
  const folder = install({ without: "node_modules/nodemailer" });
  start(t, folder);
  await untilListening(folder);
  const { error } = await reload(folder, `notify: [{ url: "${MAIL_URL}" }]`);
  assert.match(error ?? "", /^Cannot load the library nodemailer .*restart/s);
});
