// What the service does by itself about its configuration files, in simulated time.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { type Config, readExporterConfig } from "../../src/config/config.ts";
import { createReloader } from "../../src/service/reload.ts";
import { startClock } from "../helpers/clock.ts";
import { folderOf } from "../helpers/folder.ts";

const hook = (host: string) => `webhooks: [{ url: "http://${host}" }]`;

async function start(t: TestContext, text: string) {
  const folder = folderOf(t, { "config.yml": text, secret: "http://old" });
  const readFiles = () => readExporterConfig([], {}, join(folder, "config.yml"));
  let onDisk = readFiles();
  const config = await onDisk;
  const clock = startClock();
  t.after(() => clock[Symbol.dispose]());
  const applied: string[] = [];
  const kept: string[] = [];
  const errors: unknown[] = [];
  const notes: unknown[] = [];
  const note = (line: unknown) => void notes.push(line);
  const namesIn = ({ webhooks }: Config) => webhooks.map(({ name }) => name).join();
  const ignore = () => undefined;
  const reloader = createReloader(
    { config },
    {
      read: () => onDisk,
      apply: (next) => void applied.push(namesIn(next)),
      keep(next) {
        kept.push(namesIn(next));
        return Promise.resolve();
      },
      log: { debug: ignore, info: note, warn: note, error: (line: unknown) => void errors.push(line) },
    },
  );
  reloader.start();
  return {
    reloader,
    applied,
    kept,
    errors,
    notes,
    pass: (seconds: number) => clock.runUntil(clock.nowMs() + seconds * 1_000),
    write: async (content: string, name = "config.yml") => {
      writeFileSync(join(folder, name), content);
      onDisk = readFiles();
      await onDisk.catch(ignore);
    },
  };
}

test("an invalid configuration is logged once, and applied automatically once it is corrected", async (t) => {
  const { reloader, applied, errors, write, pass } = await start(t, hook("old"));
  await write("{");
  const { error, receivers } = await reloader.reload();
  assert.match(error ?? "", /config.yml:1/);
  assert.deepEqual(receivers, ["Webhook: http://old"]);
  await pass(600);
  assert.deepEqual([reloader.isLoaded(), errors.length], [false, 1]);
  await write(hook("new"));
  await pass(60);
  assert.deepEqual([reloader.problems(), applied], [[], ["http://new"]]);
});

test("if an invalid config.yml is then emptied, its receivers are removed only by an explicit reload", async (t) => {
  const { reloader, applied, write, pass } = await start(t, hook("old"));
  await write("{");
  await reloader.reload();
  await write("");
  await pass(60);
  assert.deepEqual(applied, []);
  assert.deepEqual((await reloader.reload()).receivers, []);
});

test("a valid edit of config.yml sets needsReload, but is neither applied nor saved as the fallback until a reload", async (t) => {
  const { reloader, applied, kept, write, pass } = await start(t, hook("old"));
  assert.equal((await reloader.check()).needsReload, false);
  await write(hook("new"));
  await pass(7_200);
  assert.equal((await reloader.check()).needsReload, true);
  assert.deepEqual([applied, kept.at(-1)], [[], "http://old"]);
});

test("a renewed secret needs no reload, and reaches the copy of the last valid configuration within an hour", async (t) => {
  const { reloader, kept, write, pass } = await start(t, "webhooks: [{ url_file: secret }]");
  await write("http://renewed", "secret");
  assert.equal((await reloader.check()).needsReload, false);
  await pass(3_601);
  assert.equal(kept.at(-1), "http://renewed");
});

test("a new secret that cannot be used is reported within an hour, and the file is in force once that report ends", async (t) => {
  const { reloader, applied, errors, write, pass } = await start(t, "webhooks: [{ url_file: secret }]");
  await write("", "secret");
  await pass(3_700);
  assert.deepEqual([reloader.isLoaded(), reloader.problems().length, errors.length], [false, 1, 1]);
  await write(hook("new"));
  await pass(16);
  assert.deepEqual([reloader.isLoaded(), reloader.problems(), applied], [true, [], ["http://new"]]);
});

test("a file that is emptied after the hourly read has failed loses no receiver, and stays reported", async (t) => {
  const { reloader, applied, write, pass } = await start(t, hook("old"));
  await write("{");
  await pass(3_700);
  await write("");
  await pass(60);
  assert.deepEqual([reloader.isLoaded(), applied], [false, []]);
});

test("a secret that is just being replaced at the hourly read is not reported, however often that happens", async (t) => {
  const { reloader, kept, errors, notes, write, pass } = await start(t, "webhooks: [{ url_file: secret }]");
  for (const url of ["http://second", "http://third"]) {
    await write("", "secret");
    await pass(3_601);
    assert.deepEqual([reloader.isLoaded(), reloader.problems()], [true, []]);
    await write(url, "secret");
    await pass(15);
    assert.deepEqual([kept.at(-1), errors, notes], [url, [], []]);
  }
});
