// Writes recording.jsonl from a real cluster. Run it as root when CorosyncEvent has changed: npx tsx demo/record.ts
import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { startCluster } from "../lab/cluster.ts";
import { collect } from "../lab/process.ts";
import { until } from "../lab/until.ts";
import { now } from "../src/runtime/clock.ts";
import { readExporterConfig } from "../src/config/config.ts";
import { watchCorosync } from "../src/corosync/watch.ts";
import { createLog } from "../src/runtime/log.ts";
import type { Batch } from "./recording.ts";

async function recordIncident(): Promise<void> {
  await using cluster = await startCluster({ nodes: 3, clusterName: "recording", timers: "default" });
  const node = cluster.node(1);
  const recorded = collect(node.spawn([process.execPath, "--import=tsx", "demo/record.ts", "on-node"]).stdout);
  await until("the first event", () => recorded() !== "");
  await sleep(15_000);
  await node.cut();
  await sleep(20_000);
  await node.heal();
  await cluster.untilComplete();
  await sleep(10_000);
  // The part from the last reading of cmap on is repeated, and needs polls.
  await until("a calm end", () => (recorded().split('"kind":"cmap"').at(-1) ?? "").split('"kind":"poll"').length > 3);
  // Where it is played, the lab's addresses may belong to somebody. These are reserved for documentation.
  await writeFile("demo/recording.jsonl", recorded().replaceAll("10.0.0.", "192.0.2."));
}

async function printEvents(): Promise<void> {
  const config = await readExporterConfig([], {});
  watchCorosync(
    { ...config, addonDirectory: resolve("native/build/Release"), bootId: "recording" },
    {
      now,
      log: createLog(config).log,
      apply(events) {
        const batch: Batch = { at: now(), events };
        process.stdout.write(`${JSON.stringify(batch)}\n`);
      },
    },
  );
}

await (process.argv[2] === "on-node" ? printEvents() : recordIncident());
