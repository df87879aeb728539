import assert from "node:assert/strict";
import fs, { renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { folderOf } from "../../helpers/folder.ts";
import { serve, until } from "../../helpers/serve.ts";

const INTERVAL_MS = 10;

const configWith = (value: string) => `http_server_config: { headers: { X-Frame-Options: ${value} } }`;

test("an unchanged web config is not read repeatedly, but is reloaded when its symlink gets a new target", async (t) => {
  const folder = folderOf(t, { old: configWith("deny"), new: configWith("sameorigin") });
  const webConfigFile = join(folder, "web.yml");
  symlinkSync("old", webConfigFile);
  const open = t.mock.method(fs, "open");
  const reads = () => open.mock.calls.filter((call) => call.arguments[0] === webConfigFile).length;
  const { get } = await serve(t, { webConfigFile, webConfigIntervalMs: INTERVAL_MS });
  // The first read is followed by two checks.
  await until(() => reads() >= 3);
  await sleep(20 * INTERVAL_MS);
  assert.equal(reads(), 3);

  symlinkSync("new", join(folder, "link"));
  renameSync(join(folder, "link"), webConfigFile);
  await until(async () => (await get("/metrics")).headers["x-frame-options"] === "sameorigin");
});
