// Which receivers the service starts with if its configuration files are damaged or missing.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test, type TestContext } from "node:test";
import { allReceivers } from "../../src/config/receivers/receivers-file.ts";
import { UsageError } from "../../src/config/usage-error.ts";
import { createConfigSource, type StartupConfig } from "../../src/service/config-source.ts";
import { folderOf } from "../helpers/folder.ts";

const VALID = "webhooks:\n  - url_file: secret\n";
const URL = "http://hook/s3cret";
const COPY = "last-valid-config.json";

function hostWith(t: TestContext, text: string) {
  const folder = folderOf(t, { "config.yml": text, secret: URL });
  const env = { CONFIGURATION_DIRECTORY: folder, STATE_DIRECTORY: folder };
  const warnings: unknown[] = [];
  return {
    warnings,
    path: (name = "config.yml") => join(folder, name),
    async start(...argv: readonly string[]): Promise<StartupConfig> {
      const source = createConfigSource(argv, env);
      const started = await source.start();
      if (started.refusal === undefined)
        await source.keep(started.config, { warn: (line: unknown) => void warnings.push(line) });
      return started;
    },
  };
}

function urlsOf({ config }: StartupConfig): readonly string[] {
  return allReceivers(config).map(({ url }) => url);
}

const mishaps: Readonly<Record<string, (path: (name?: string) => string) => void>> = {
  "a repeated key": (path) => writeFileSync(path(), VALID + VALID),
  "a file that is no YAML": (path) => writeFileSync(path(), "{"),
  "a missing secret": (path) => rmSync(path("secret")),
  "a secret that a full disk has emptied": (path) => writeFileSync(path("secret"), ""),
  "a dangling link": (path) => {
    rmSync(path());
    symlinkSync("unmounted", path());
  },
};

for (const [mishap, cause] of Object.entries(mishaps)) {
  test(`with ${mishap}, every start falls back to the last valid configuration`, async (t) => {
    const host = hostWith(t, VALID);
    await host.start();
    cause(host.path);
    await host.start();
    const started = await host.start();
    assert.deepEqual(urlsOf(started), [URL]);
    assert.equal(started.refusal?.inForce, "last valid file");
    assert.match(started.refusal.reason, /config\.yml/);
  });
}

test("if reading config.yml hangs, the service starts with the last valid configuration", async (t) => {
  const host = hostWith(t, VALID);
  await host.start();
  rmSync(host.path());
  execFileSync("mkfifo", [host.path()]);
  const started = await host.start();
  // This ends the read, which would keep the process alive.
  writeFileSync(host.path(), "");
  assert.deepEqual(urlsOf(started), [URL]);
});

test("a receiver that was loaded from the last valid configuration picks up a renewed secret", async (t) => {
  const host = hostWith(t, VALID);
  await host.start();
  writeFileSync(host.path(), "{");
  const { config } = await host.start();
  writeFileSync(host.path("secret"), "http://hook/renewed");
  assert.equal((await config.webhooks[0]?.reload?.())?.url, "http://hook/renewed");
});

test("only its owner can read the copy of the last valid configuration, and emptying or deleting the file removes that copy", async (t) => {
  for (const remove of [rmSync, (path: string) => writeFileSync(path, "")]) {
    const host = hostWith(t, VALID);
    await host.start();
    assert.equal(statSync(host.path(COPY)).mode & 0o777, 0o600);
    remove(host.path());
    assert.deepEqual(urlsOf(await host.start()), []);
    assert.equal(existsSync(host.path(COPY)), false);
  }
});

test("without a copy of the last valid configuration, only the invalid part of the file is skipped", async (t) => {
  for (const mistake of [
    "  - url: nonsense",
    "  - url_file: missing",
    "notfy: [a]",
    "notify: x",
    "external_labels: { a-b: c }",
    VALID,
  ]) {
    const host = hostWith(t, VALID + mistake);
    writeFileSync(host.path(COPY), '{"files":');
    const started = await host.start("--heartbeat.url=http://flag/");
    assert.deepEqual(urlsOf(started), [URL, "http://flag/"], mistake);
    assert.equal(started.refusal?.inForce, "valid parts");
  }
});

test("at startup, a missing --config.file falls back to the last valid copy, but an invalid one is an error", async (t) => {
  const host = hostWith(t, VALID);
  const flag = `--config.file=${host.path()}`;
  await host.start(flag);
  writeFileSync(host.path(), "{");
  await assert.rejects(host.start(flag), UsageError);
  rmSync(host.path());
  assert.deepEqual(urlsOf(await host.start(flag)), [URL]);
  await assert.rejects(createConfigSource([flag], {}).read(), /does not exist/);
});

test("a start with an emptied config.yml warns once that the receivers are gone, unless there were none", async (t) => {
  const host = hostWith(t, "");
  const counts = [];
  for (const text of ["", VALID, VALID, "", ""]) {
    writeFileSync(host.path(), text);
    await host.start();
    counts.push(host.warnings.length);
  }
  assert.deepEqual(counts, [0, 0, 0, 1, 1]);
  assert.match(String(host.warnings), /config\.yml is empty or missing, .* receivers .* are gone/);
});

test("the default file keeps its last valid copy, without a warning, if a flag names it by a relative path", async (t) => {
  const host = hostWith(t, VALID);
  await host.start();
  const started = await host.start(`--alertmanager.config.file=${relative(".", host.path())}`);
  assert.deepEqual(urlsOf(started), [URL]);
  assert.deepEqual(host.warnings, []);
  writeFileSync(host.path(), "{");
  assert.deepEqual(urlsOf(await host.start()), [URL]);
});
