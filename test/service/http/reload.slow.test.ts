// `reload` tells the true result, also on a host where reading the files takes long.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { open } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { requestReload } from "../../../src/commands/service-config.ts";
import { startInProcess } from "../in-process.ts";
import { folderOf } from "../../helpers/folder.ts";

test("a reload that outlasts the timeout of idle connections still returns its result", async (t) => {
  const path = join(folderOf(t, { "config.yml": "" }), "config.yml");
  const { folder } = await startInProcess(t, { flags: [`--config.file=${path}`] });
  rmSync(path);
  execFileSync("mkfifo", [path]);

  const answer = requestReload({ RUNTIME_DIRECTORY: folder });
  // This resolves once the service has begun to read.
  const pipe = await open(path, "w");
  await once(connect(join(folder, "control.sock")).resume(), "close");
  await pipe.writeFile('webhooks: [{ url: "http://127.0.0.1:1/" }]');
  await pipe.close();

  const { value, failure } = await answer;
  assert.deepEqual([failure, value?.error, value?.receivers.length], [undefined, undefined, 1]);
});
