// Kills a real process.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import fc from "fast-check";
import { until } from "../../lab/until.ts";
import { readJournalFile } from "../../src/journal/file.ts";

const child = fileURLToPath(new URL("child.ts", import.meta.url));
const PAGE_BYTES = 4_096;

const rounds = fc.sample(
  fc.record({
    /** Changes of quorum that have reached the file at the kill. */
    written: fc.integer({ min: 1, max: 9 }),
    /** Changes that may still be under way. */
    racing: fc.integer({ min: 0, max: 3 }),
    changesWhileDown: fc.boolean(),
  }),
  { seed: 1, numRuns: Number(process.env["KILL_ROUNDS"] ?? 6) },
);

test("every quorum loss is written without waiting for a timer, and counted once after a kill", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "journal-"));
  context.after(() => rmSync(directory, { recursive: true, force: true }));
  const path = join(directory, "journal");
  let isQuorate = true;
  let losses = 0;
  let certainLosses = 0;
  let truncatedLines = 0;
  const flip = (): void => {
    isQuorate = !isQuorate;
    if (!isQuorate) losses += 1;
  };

  for (const { written, racing, changesWhileDown } of rounds) {
    const args = ["--import", "tsx", child, path, String(truncatedLines)];
    const exporter = spawn(process.execPath, args, { stdio: ["pipe", "pipe", "inherit"] });
    context.after(() => exporter.kill("SIGKILL"));
    const lines = createInterface(exporter.stdout);
    const scrape = async (): Promise<number> => {
      exporter.stdin.write(`${isQuorate}\n`);
      const [line] = (await once(lines, "line")) as [string];
      const [counted, listed] = line.split(" ").map(Number);
      assert.equal(counted, listed, "the counter and the events say the same");
      return counted ?? NaN;
    };
    const change = async (times: number): Promise<void> => {
      for (let done = 0; done < times; done += 1) {
        flip();
        assert.equal(await scrape(), losses);
      }
    };

    const counted = await scrape();
    assert.ok(counted >= certainLosses, `${counted} of ${certainLosses}`);
    assert.ok(counted <= losses, `${counted} of ${losses}`);
    losses = counted;

    await change(written);
    await until("the file has the last change", () => {
      const last = readFileSync(path, "utf8").split("\n").at(-1) ?? "";
      return last.includes(`"quorumLost":${losses},`) && last.includes(`"quorate":${isQuorate}`);
    });
    certainLosses = losses;
    await change(racing);
    exporter.kill("SIGKILL");
    await once(exporter, "exit");
    if (endsWithTruncatedLine(path)) truncatedLines += 1;
    if (changesWhileDown) flip();
    if (racing === 0) certainLosses = losses;
  }
});

test("a kill at any step of a compaction leaves the old or the new journal", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "journal-"));
  context.after(() => rmSync(directory, { recursive: true, force: true }));
  const path = join(directory, "journal");
  const compacting = fileURLToPath(new URL("compacting-child.ts", import.meta.url));
  const events = Array.from({ length: 600 }, (_, id) => ({
    id,
    time: "2030-01-01T00:00:00.000Z",
    kind: "quorum-lost",
  }));
  const afterKills = new Set<unknown>();
  for (let step = 1; ; step += 1) {
    writeFileSync(path, `{"journal":"votequorum-exporter"}\n${JSON.stringify({ events, saved: "old" })}`);
    const { signal } = spawnSync(process.execPath, ["--import", "tsx", compacting, path, String(step)]);
    const found = await readJournalFile(path, () => true);
    await found.file?.close();
    assert.deepEqual([found.events, found.damaged, found.isStale], [events, 0, false]);
    if (signal === null) break;
    afterKills.add(found.saved);
  }
  assert.deepEqual([...afterKills], ["old", "new"]);
});

/** Linux can end the write of a killed process between two pages. A line that is cut off elsewhere is a fault. */
function endsWithTruncatedLine(path: string): boolean {
  const content = readFileSync(path);
  const last = content.toString().split("\n").at(-1) ?? "";
  try {
    JSON.parse(last);
    return false;
  } catch {
    assert.equal(content.length % PAGE_BYTES, 0, last);
    return last !== "";
  }
}
