// Runs the demo without a terminal, as `npm start` does after building.
import assert from "node:assert/strict";
import { once } from "node:events";
import type { TestContext } from "node:test";
import { collect, spawn } from "../../lab/process.ts";
import { parseSamples, type Scrape } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";

interface Demo {
  /** Of the status pages. */
  readonly urls: readonly [string, ...string[]];
  readonly printed: () => string;
  readonly prints: (pattern: RegExp) => Promise<void>;
  /** Resolves with the output of the command. */
  readonly type: (line: string) => Promise<string>;
  readonly closeInput: () => void;
  /** Stops the demo as Ctrl-C does. */
  readonly interrupt: () => void;
}

/** @param wrapper a command that takes rights away, or enters namespaces */
export async function startDemo(
  t: TestContext,
  args: readonly string[],
  wrapper: readonly string[] = [],
): Promise<Demo> {
  const child = spawn([...wrapper, process.execPath, "--import=tsx", "demo/main.ts", ...args]);
  t.after(async () => {
    if (child.kill()) await once(child, "close");
  });
  const printed = collect(child.stdout);
  const errors = collect(child.stderr);

  async function prints(pattern: RegExp, from = 0): Promise<void> {
    await until(`the demo prints ${String(pattern)}`, () => {
      if (child.exitCode === null) assert.match(printed().slice(from), pattern);
      return true;
    });
    assert.equal(child.exitCode, null, printed() + errors());
  }
  await prints(/Ctrl-C stops/);
  const urls = printed().match(/https?:\/\/[\w.]+:\d+/g);
  assert.ok(urls !== null, printed());
  return {
    urls: [urls[0], ...urls.slice(1)],
    printed,
    prints,
    async type(line) {
      const from = printed().length;
      // The demo echoes the empty line when it has finished the one before.
      child.stdin?.write(`${line}\n\n`);
      await prints(/^lab> $/m, from);
      return printed()
        .slice(from)
        .replace(/^(lab> |[╭│╰]).*\n/gm, "");
    },
    closeInput: () => child.stdin?.end(),
    interrupt: () => child.kill("SIGINT"),
  };
}

export function untilQuorate(url: string, value: 0 | 1): Promise<Scrape> {
  return until(`${url} shows votequorum_quorate ${value}`, async () => {
    const scrape = parseSamples(await (await fetch(`${url}/metrics`)).text());
    return scrape.value("votequorum_quorate") === value && scrape;
  });
}
