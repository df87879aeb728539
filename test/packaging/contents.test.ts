// What `npm run package` says about its packages is true of what is in them.
// @needs lab
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { run } from "../../lab/process.ts";
import { buildPackages } from "./packages.ts";

const root = mkdtempSync(join(tmpdir(), "votequorum-package-"));
after(() => rmSync(root, { recursive: true }));
await buildPackages();
await run(`dpkg-deb --extract build/packages/*.deb ${root}`);

async function linesOf(script: string): Promise<readonly string[]> {
  return (await run(script)).trim().split("\n").sort();
}

test("the checksums cover both packages and the SBOM", async () => {
  const checked = await linesOf("cd build/packages; LC_ALL=C sha256sum --check --strict sha256sums-*.txt");
  const files = await linesOf("cd build/packages; ls *.deb *.rpm *.cdx.json");
  assert.deepEqual(
    checked,
    files.map((file) => `${file}: OK`),
  );
});

test("both packages carry the full and the minimal rules", async () => {
  const inRpm = await linesOf("rpm --query --list --package build/packages/*.rpm");
  for (const file of ["votequorum.rules.yml", "minimal/votequorum.rules.yml"]) {
    const path = `/usr/share/votequorum-exporter/${file}`;
    await run(`cmp alerts/${file} ${root}${path}`);
    assert.ok(inRpm.includes(path), path);
  }
});

test("the SBOM lists exactly the packaged npm modules and node-addon-api", async () => {
  const list = "npm ls --all --parseable --long --omit=dev";
  const found = [
    ...(await linesOf(`cd ${root}/usr/lib/votequorum-exporter; ${list} --omit=optional`)),
    ...(await linesOf(`${list} node-addon-api`)),
  ]
    .filter((line) => line.includes("/node_modules/"))
    .map((line) => line.split(":")[1]);
  const { components } = JSON.parse(await run("cat build/packages/*.cdx.json")) as {
    components: readonly { name: string; version: string }[];
  };
  const listed = components.map(({ name, version }) => `${name}@${version}`);
  assert.ok(listed.some((name) => name.startsWith("express@")));
  assert.deepEqual(listed.sort(), found.sort());
});

test("lintian finds no error in the .deb", async () => {
  const report = await linesOf("lintian --fail-on=none build/packages/*.deb");
  assert.deepEqual(
    report.filter((line) => line.startsWith("E:")),
    [],
  );
});

test("each packaged npm module keeps its licence", async () => {
  const list = "npm ls --all --parseable --omit=dev --omit=optional";
  const folders = await linesOf(`cd ${root}/usr/lib/votequorum-exporter; ${list} | grep /node_modules/`);
  const unlicensed = folders.filter((folder) => !readdirSync(folder).some((file) => /^licen[cs]e/i.test(file)));
  assert.deepEqual(unlicensed, []);
});

test("the .deb depends on the package of each library that an addon links", async () => {
  // A cross compiler brings libraries with the same names for another architecture.
  const owners = await linesOf(`
    objdump --private-headers ${root}/usr/lib/votequorum-exporter/native/build/Release/*.node |
      awk -v arch="$(g++ -print-multiarch)" '$1 == "NEEDED" { print "*/lib/" arch "/" $2 }' |
      xargs dpkg-query --search | cut -d : -f 1`);
  const depends = await run("dpkg-deb --field build/packages/*.deb Depends");
  assert.ok(owners.includes("libvotequorum8"));
  const undeclared = owners.filter((name) => !depends.includes(`${name} (>= `));
  assert.deepEqual(undeclared, []);
});
