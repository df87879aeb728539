// The process in which `--config.check` runs as the service's user.
import assert from "node:assert/strict";
import { chmodSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { nodeUnit } from "../../src/config/flags/environment-file.ts";
import { runCheckAsService } from "../../src/service/as-unit.ts";
import { folderOf } from "../helpers/folder.ts";

const NO_DEBUGGER = "--inspect-port=[ff00::]:0";

test("the check as the service's user keeps the launcher's flag that lets no signal open the debugger", async (t) => {
  const folder = folderOf(t, { flags: 'ARGS=""\n', setpriv: '#!/bin/sh\nprintf "%s\\n" "$@" >"$0.arguments"\n' });
  chmodSync(join(folder, "setpriv"), 0o755);
  t.mock.method(process as Required<typeof process>, "geteuid", () => 0);
  process.execArgv.push(NO_DEBUGGER);
  t.after(() => process.execArgv.pop());

  const unit = { ...nodeUnit, user: "root", environmentFiles: [join(folder, "flags")] };
  assert.equal(await runCheckAsService(unit, { PATH: folder }, () => assert.fail("checked as root")), 0);
  const words = readFileSync(join(folder, "setpriv.arguments"), "utf8").split("\n");
  const nodeFlags = words.slice(words.indexOf(process.execPath) + 1, words.indexOf(process.argv[1] ?? assert.fail()));
  assert.ok(nodeFlags.includes(NO_DEBUGGER), words.join(" "));
});
