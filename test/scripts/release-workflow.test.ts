// GitHub runs a failed job again from its first step, so no step of the publication may fail for having run before.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, readFileSync } from "node:fs";
import { test } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { folderOf } from "../helpers/folder.ts";

const stepSchema = v.object({ uses: v.optional(v.string(), ""), run: v.optional(v.string(), "") });
const workflowSchema = v.object({
  jobs: v.record(v.string(), v.object({ steps: v.optional(v.array(stepSchema), []) })),
});
const jobs = Object.values(v.parse(workflowSchema, parse(readFileSync(".github/workflows/release.yml", "utf8"))).jobs);

/** Like gh, it refuses to create a release twice, and to replace a file without --clobber. */
const GH = `#!/bin/sh -e
case "$2 $*" in
  view*) test -e created ;;
  create*) mkdir created ;;
  upload*--clobber*) mkdir -p uploaded ;;
  upload*) mkdir uploaded ;;
esac`;

test("the deployment to GitHub Pages is a job of its own, so that it can be run again alone", () => {
  const deploying = jobs.filter(({ steps }) => steps.some(({ uses }) => uses.startsWith("actions/deploy-pages@")));
  assert.deepEqual(
    deploying.map(({ steps }) => steps.length),
    [1],
  );
});

test("the step that publishes the packages passes if the release and its files already exist", (t) => {
  const { run } = jobs.flatMap(({ steps }) => steps).find((step) => step.run.includes("gh release")) ?? assert.fail();
  const cwd = folderOf(t, { gh: GH });
  chmodSync(`${cwd}/gh`, 0o755);
  const env = { PATH: `${cwd}:${process.env["PATH"] ?? ""}`, GITHUB_REF_NAME: "v1.2.3" };
  const publish = () => execFileSync("sh", ["-ec", run], { cwd, env });
  publish();
  assert.doesNotThrow(publish);
});
