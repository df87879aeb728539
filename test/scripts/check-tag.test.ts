import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as v from "valibot";

const { version } = v.parse(v.object({ version: v.string() }), JSON.parse(readFileSync("package.json", "utf8")));

test("a release is refused unless its tag is the version in package.json", () => {
  const check = (tag: string) => spawnSync("sh", ["scripts/check-tag.sh", tag], { encoding: "utf8" });
  assert.equal(check(`v${version}`).status, 0);
  for (const tag of ["v0.0.1", version, `v${version}-rc1`, ""]) {
    const { status, stderr } = check(tag);
    assert.equal(status, 1, tag);
    assert.ok(stderr.includes(`expected v${version}`), stderr);
  }
});
