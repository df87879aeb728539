// The tours in README.md and demo/README.md, typed at the prompt of the demo while watching its status page.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { until } from "../../../lab/until.ts";
import { startDemo } from "../../demo/demo.ts";
import { assertExample, exampleOf } from "../../helpers/example.ts";

test("the tour prints what both READMEs show, and the status page shows the cut and the recovery", async (t) => {
  const { urls, type } = await startDemo(t, ["--mode=cluster"]);
  assert.equal(urls.length, 3);
  const [first, ...others] = urls;
  const lastOutputs = new Map<string, string>();
  function outputsOf(name: string): readonly string[] {
    return exampleOf(name).steps.map(({ command }) => lastOutputs.get(command) ?? assert.fail(`Not typed: ${command}`));
  }
  async function play(name: string): Promise<readonly string[]> {
    for (const { command } of exampleOf(name).steps) lastOutputs.set(command, await type(command));
    return outputsOf(name);
  }

  for (const url of urls) {
    await headline(url, "Quorate");
    // Quorum can be shown before the names and the counters are known.
    await until(`${url} has read its configuration`, async () => /^corosync_config_hash/m.test(await metricsOf(url)));
    await until(`${url} has read its journal`, async () => /^corosync_crashes_total/m.test(await metricsOf(url)));
  }
  const served = await metricsOf(first);
  for (const name of readFileSync("README.md", "utf8").match(/^votequorum_\w+/gm) ?? assert.fail()) {
    assert.ok(served.includes(`\n${name}{`), name);
  }
  assert.match(
    await type("doctor"),
    /^ok +(?:It is too early to tell whether|No) Prometheus/m,
    "a look at the metrics is no scrape",
  );
  assertExample("tour-healthy", ...(await play("tour-healthy")));

  await headline(first, "No quorum");
  for (const url of others) await headline(url, "A node is missing");
  assertExample("tour-cut", ...(await play("tour-cut")));

  for (const url of urls) await headline(url, "Quorate");
  assertExample("tour-why", ...(await play("tour-why")));
  assertExample("readme-why", ...outputsOf("readme-why"));

  const page = await headline(first, "Quorate");
  assert.match(page, /aria-label="Quorum: [^"]*No quorum 1×"/);
  assert.match(page, /node1 lost quorum for/);
  for (const url of others) assert.ok(page.includes(`href="${url}/"`), url);
});

test("with --monitoring, the tour's cut prints Alertmanager's page, and a healthy cluster prints none", async (t) => {
  const { printed, prints, type } = await startDemo(t, ["--mode=cluster", "--monitoring"]);
  await until("node1 is scraped", async () => (await type("doctor")).includes("Prometheus last scraped this node"));
  assert.doesNotMatch(printed(), /╭ Alertmanager/);
  await type("cut node1");
  await prints(/╭ Alertmanager, .*, to pager\n│ \[FIRING\] CorosyncQuorumLost demo node1\n│ .*node1/);
});

async function metricsOf(url: string): Promise<string> {
  return (await fetch(`${url}/metrics`)).text();
}

/** Resolves with the status page once its headline starts with `text`. */
function headline(url: string, text: string): Promise<string> {
  return until(`${url} shows "${text}"`, async () => {
    const page = await (await fetch(url)).text();
    return new RegExp(`<title>. ${text}`).test(page) && page;
  });
}
