// The exporter beside corosync-qnetd, as a process.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { outcomeOf } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import type { Finding } from "../../src/state/health/finding.ts";
import { needs } from "../helpers/needs.ts";
import { ask } from "../helpers/serve.ts";

test("the status has a finding while a listen address is missing", needs("addon"), async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "votequorum-qnetd-"));
  const flags = ["--web.listen-address=192.0.2.1:10065", `--qnetd.socket=${folder}/qnetd.sock`];
  const env = { RUNTIME_DIRECTORY: folder, STATE_DIRECTORY: folder };
  const child = spawn(process.execPath, ["dist/main.js", "qnetd", ...flags], { env });
  const outcome = outcomeOf(child);
  t.after(async () => {
    child.kill("SIGKILL");
    await outcome;
    rmSync(folder, { recursive: true });
  });
  const socketPath = join(folder, "control.sock");
  await until("the control socket is there", () => existsSync(socketPath));

  const { body } = await ask({ socketPath, path: "/-/status" });
  const [finding, ...others] = (JSON.parse(body) as { readonly findings: readonly Finding[] }).findings;
  assert.deepEqual([finding?.code, others], ["listen-address-missing", []]);
  assert.match(finding?.message ?? "", /192\.0\.2\.1/);
});
