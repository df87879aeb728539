// Which file --config.file stands for, and the one that the packages ship.
import assert from "node:assert/strict";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Config, readExporterFlags } from "../../src/config/config.ts";
import { folderOf } from "../service/http/serve.ts";

const SHIPPED = readFileSync("packaging/config.yml", "utf8");

function read(folder: string, ...flags: readonly string[]): Promise<Config> {
  return readExporterFlags(flags, {}, join(folder, "config.yml"));
}

function namesOf(config: Config): readonly string[] {
  const { alertmanagers, heartbeats, notifiers, webhooks } = config;
  return [...alertmanagers, ...heartbeats, ...notifiers, ...webhooks].map(
    ({ name }) => name,
  );
}

test("a file that is missing, empty, only comments or as shipped means no receivers", async (t) => {
  for (const text of [undefined, "", "# notify:\n", SHIPPED]) {
    const folder = folderOf(
      t,
      text === undefined ? {} : { "config.yml": text },
    );
    const config = await read(folder);
    assert.deepEqual([namesOf(config), config.warnings], [[], []]);
  }
});

test("the shipped file takes an appended line, and its examples work without their #", async (t) => {
  const examples = SHIPPED.replace(/^#(?=\w| +-)/gm, "");
  const text = `${examples}  - url: ntfy+http://appended/topic\n`;
  assert.deepEqual(namesOf(await read(folderOf(t, { "config.yml": text }))), [
    "http://am1.example.com:9093",
    "http://am2.example.com:9093",
    "https://hc-ping.com",
    "https://ntfy.sh",
    "https://ntfy.example.com",
    "smtp://localhost",
    "http://appended",
  ]);
});

test("--config.file replaces the default file, and other flags and files add to it", async (t) => {
  const hook = (host: string) => `webhooks: [{ url: "http://${host}" }]`;
  const folder = folderOf(t, {
    "config.yml": hook("default"),
    chosen: hook("chosen"),
    further: hook("further"),
  });
  const others = [
    "--webhook.url=http://flag",
    `--alertmanager.config.file=${folder}/further`,
  ];
  assert.deepEqual(namesOf(await read(folder, ...others)), [
    "http://flag",
    "http://default",
    "http://further",
  ]);
  const chosen = await read(folder, `--config.file=${folder}/chosen`);
  assert.deepEqual(namesOf(chosen), ["http://chosen"]);
  const misspelt = await read(folder, `--config.file=${folder}/chsoen`);
  assert.deepEqual(namesOf(misspelt), []);
  assert.match(misspelt.warnings.join(), /chsoen does not exist/);
});

test("a file of the default name that a flag names keeps its meaning, and is read once", async (t) => {
  const web = folderOf(t, { "config.yml": "basic_auth_users: {}" });
  symlinkSync("config.yml", join(web, "link"));
  const secured = await read(web, `--web.config.file=${web}/link`);
  assert.deepEqual(secured.receiverFiles, []);

  const path = join(folderOf(t, { "config.yml": SHIPPED }), "config.yml");
  const flag = `--alertmanager.config.file=${path}`;
  const { receiverFiles } = await readExporterFlags([flag], {}, path);
  assert.deepEqual(receiverFiles, [path]);
});
