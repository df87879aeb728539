// Pastes each block of the manual into the shipped config.yml, where its first line says.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { rootCertificates } from "node:tls";
import { readReceiversFile } from "../../src/config/receivers/receivers-file.ts";
import { folderOf } from "../helpers/folder.ts";
import { readPages, ROOT } from "../helpers/pages.ts";

const FILE = "/etc/votequorum-exporter/config.yml";
const PHONE_PAGE = "docs/alerting/notifications.md";

const blocks = readPages()
  .flatMap(({ path, markdown }) => (markdown.match(/(?<=```yaml\n).*?(?=```)/gs) ?? []).map((yaml) => ({ path, yaml })))
  .filter(({ yaml }) => isForConfigFile(yaml));

/** A block that forgets to name the file is recognized by its keys. Labels under `global` belong to prometheus.yml. */
function isForConfigFile(yaml: string): boolean {
  const withoutGlobal = yaml.replace(/^global:.*/ms, "");
  return yaml.includes(FILE) || /- url(_file)?:|^ *external_labels:/m.test(withoutGlobal);
}

function paste(file: string, block: string): string {
  if (block.startsWith(`# At the top of ${FILE}\n`)) return block + file;
  if (block.startsWith(`# At the end of ${FILE}\n`)) return file + block;
  if (block.startsWith(`# In place of ${FILE}\n`)) return block;
  return assert.fail(`The first line does not say where this goes:\n${block}`);
}

const shipped = readFileSync(join(ROOT, "packaging/config.yml"), "utf8");
/** What the steps of docs/install.md add. */
const phoneLine = "  - url: https://ntfy.sh/topic";
const heartbeat = blocks.find(({ path }) => path === PHONE_PAGE) ?? assert.fail();
const withPhone = shipped.replace(/^notify:\n/m, `$&${phoneLine}\n`);
const withHeartbeat = paste(withPhone, heartbeat.yaml);

for (const block of blocks) {
  const { path, yaml } = block;
  const key = /^[ -]*(\w+):/m.exec(yaml)?.[1] ?? "";
  test(`the block with "${key}" in ${path} is valid when pasted into config.yml, with or without earlier receivers`, async (t) => {
    const files = [shipped, withPhone, ...(block === heartbeat ? [] : [withHeartbeat])];
    for (const text of files.map((file) => paste(file, yaml))) {
      const folder = folderOf(t, {
        "config.yml": text,
        "alertmanager.password": "secret",
        "ca.pem": rootCertificates[0] ?? "",
      });
      const { alertmanagers, notifiers, webhooks, heartbeats } = await readReceiversFile(`${folder}/config.yml`, {});
      assert.equal(
        [alertmanagers, notifiers, webhooks, heartbeats].flat().length,
        text.match(/^ +- url:/gm)?.length ?? 0,
      );
      if (text.includes(`\n${phoneLine}\n`)) assert.ok(notifiers.length > 0);
    }
  });
}
