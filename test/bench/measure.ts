// Shared by the parts of the benchmark.
import { readFileSync } from "node:fs";
import { run } from "../../lab/process.ts";
import type { Service } from "../../lab/service.ts";

/** The flags that the launcher gives Node.js for a service. */
export const serviceFlags: readonly string[] =
  readFileSync("packaging/start.sh", "utf8").match(/--[a-z]\S+/g) ?? [];

/** A part of docs/performance.md. */
export interface Section {
  readonly title: string;
  readonly text: string;
  /** The first row is the head. */
  readonly table: readonly Row[];
}
export type Row = readonly (string | number)[];

/**
 * Returns the duration of each request of curl in milliseconds.
 * @param options additional options of curl
 */
export async function scrapeTimes(
  url: string,
  count: number,
  options = "",
): Promise<readonly number[]> {
  const output = await run(
    `curl -sf ${options} -o /dev/null -w '%{time_total}\\n' '${url}?[1-${count}]'`,
  );
  const times = output.trim().split("\n").map(Number);
  return times.map((seconds) => seconds * 1000);
}

/** The quantile by the nearest-rank method. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.ceil(share * sorted.length) - 1] ?? NaN;
}

/** Anonymous resident memory. */
export function privateMiB(service: Service): number {
  return memoryMiB(service, "RssAnon");
}

export function residentMiB(service: Service): number {
  return memoryMiB(service, "VmRSS");
}

function memoryMiB({ pid }: Service, field: string): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return (
    Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(status)?.[1]) / 1024
  );
}
