// Every change of the exposition shows in the diff of golden.prom. To renew that file:
//   UPDATE_GOLDEN=1 node --import tsx --test test/metrics/golden.test.ts
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { Batch } from "../../demo/recording.ts";
import { startInProcess } from "../service/in-process.ts";

const GOLDEN_FILE = new URL("golden.prom", import.meta.url);

test("after the recorded quorum loss of a real cluster, the whole scrape equals golden.prom", async (t) => {
  const lines = readFileSync(new URL("../../demo/recording.jsonl", import.meta.url), "utf8")
    .trim()
    .split("\n");
  const batches = lines.map((line) => JSON.parse(line) as Batch);
  const service = await startInProcess(t, { startsAt: batches[0]?.at ?? assert.fail() });
  for (const { at, events } of batches) {
    service.apply(at, events);
    // Otherwise the disk would seem stuck, because the recorded clock runs so fast.
    await service.journal.flushed();
  }

  // The values of the process differ in each run.
  const scrape = (await service.scrape()).text.replace(/^((?:process|nodejs)_\S+) .*$/gm, "$1 0");
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(GOLDEN_FILE, scrape);
  assert.deepEqual(scrape.split("\n"), readFileSync(GOLDEN_FILE, "utf8").split("\n"));
});
