// The tour in the README, typed at the prompt of the demo while watching its status page.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { test, type TestContext } from "node:test";
import { until } from "../../../lab/until.ts";
import { assertExample, exampleOf } from "../../docs/example.ts";

test("the README's tour prints what the README shows, and the status page follows it", async (t) => {
  const { urls, play } = await startDemo(t);
  const [first = "", ...others] = urls;

  for (const url of urls) await headline(url, "Quorate");
  assertExample("tour-healthy", ...(await play("tour-healthy")));

  await headline(first, "No quorum");
  for (const url of others) await headline(url, "Quorum at risk");
  assertExample("tour-cut", ...(await play("tour-cut")));

  for (const url of urls) await headline(url, "Quorate");
  assertExample("tour-why", ...(await play("tour-why")));

  const page = await headline(first, "Quorate");
  assert.match(page, /aria-label="Quorum: [^"]*No quorum 1×"/);
  assert.match(page, /node1 lost quorum for/);
  for (const url of others) assert.ok(page.includes(`href="${url}/"`), url);
});

/** Resolves with the status page once its headline starts with `text`. */
function headline(url: string, text: string): Promise<string> {
  return until(`${url} shows "${text}"`, async () => {
    const page = await (await fetch(url)).text();
    return new RegExp(`<title>. ${text}`).test(page) && page;
  });
}

async function startDemo(t: TestContext) {
  const demo = spawn(process.execPath, ["--import", "tsx", "demo/main.ts", "--mode=cluster"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  t.after(() => demo.kill());
  let printed = "";
  demo.stdout
    .setEncoding("utf8")
    .on("data", (text: string) => (printed += text));

  /** The demo echoes an empty line when it has finished the ones before. */
  async function type(lines: string): Promise<string> {
    const echo = "lab> \n";
    printed = "";
    demo.stdin.write(`${lines}\n`);
    await until("the demo has answered", () => printed.endsWith(echo));
    return printed.replace(/^lab> .*\n/gm, "");
  }
  async function play(name: string): Promise<readonly string[]> {
    const outputs: string[] = [];
    for (const { command } of exampleOf(name).steps)
      outputs.push(await type(`${command}\n`));
    return outputs;
  }
  const greeting = await type("");
  const urls: readonly string[] =
    greeting.match(/http:\/\/localhost:\d+/g) ?? [];
  assert.equal(urls.length, 3, greeting);
  return { urls, play };
}
