// The steps of docs/install.md that add a phone, as they are printed. `ssh` runs its command in a folder for each node.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { readReceiversFile } from "../../src/config/receivers/receivers-file.ts";
import { folderOf } from "../helpers/folder.ts";
import { ROOT } from "../helpers/pages.ts";

const NODES = ["node1", "node2", "node3"];
const page = readFileSync(join(ROOT, "docs/install.md"), "utf8");
const steps = [...page.matchAll(/^## [45]\. .*?```sh\n(.*?)```/gms)].map(([, commands]) => commands).join("");

const tools = {
  ssh: '[ "$1" != -t ] || shift; cd "$HOME/$1" && exec sh -c "$(printf %s "$2" | sed s,/etc/votequorum-exporter,.,)"',
  sudo: 'echo "$*" >>sudo.log; exec "$@"',
  openssl: "echo topic$$",
  "votequorum-exporter": 'echo "$1" >>commands',
};

for (const [name, before, others] of [
  ["the shipped file", readFileSync(join(ROOT, "packaging/config.yml"), "utf8"), []],
  ["a file without notify or a final line break", "heartbeats:\n  - url: https://example.org/ping", []],
  ["a file with a mailbox", "notify:\n  - url: smtp://localhost?to=root\n", ["smtp://localhost?to=root"]],
] as const) {
  test(`run twice on ${name}, the manual's steps add one topic to every node, and test it each time`, async (t) => {
    const home = folderOf(t);
    for (const [tool, script] of Object.entries(tools)) {
      writeFileSync(join(home, tool), `#!/bin/sh\n${script}\n`);
      chmodSync(join(home, tool), 0o755);
    }
    for (const node of NODES) {
      mkdirSync(join(home, node));
      writeFileSync(join(home, node, "config.yml"), before, { mode: 0o600 });
    }
    const env = { HOME: home, PATH: `${home}:${process.env["PATH"]}` };
    const [url, again] = execFileSync("sh", ["-ec", steps + steps], { env, encoding: "utf8" }).split("\n");
    assert.match(url ?? "", /^https:\/\/ntfy\.sh\/topic\d+$/);
    assert.equal(again, url);
    for (const node of NODES) {
      const path = join(home, node, "config.yml");
      const { notifiers } = await readReceiversFile(path, {});
      assert.deepEqual(
        notifiers.map((each) => each.url),
        [url, ...others],
      );
      assert.doesNotMatch(readFileSync(join(home, node, "sudo.log"), "utf8"), /ntfy/, "sudo logs its command line");
      assert.equal(statSync(path).mode & 0o777, 0o600);
      assert.equal(readFileSync(join(home, node, "commands"), "utf8"), "reload\ntest-alert\n".repeat(2));
    }
  });
}
