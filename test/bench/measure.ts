// Shared by the parts of the benchmark.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { run } from "../../lab/process.ts";
import type { Service } from "../../lab/service.ts";

/** The flags that the launcher gives Node.js for a service. */
export const serviceFlags: readonly string[] =
  readFileSync("packaging/start.sh", "utf8")
    .replace(/^ *#.*/gm, "")
    .match(/--[a-z][^\s']+/g) ?? [];

/** The result of one part of the benchmark. */
export interface Section {
  readonly title: string;
  readonly text: string;
  /** More about the method, which is printed but left out of the manual. */
  readonly details?: string;
  /** The first row is the head. */
  readonly table: readonly Row[];
}
export type Row = readonly (string | number)[];

/**
 * Returns the duration of each request of curl in milliseconds.
 * @param options additional options of curl
 */
export async function scrapeTimes(url: string, count: number, options = ""): Promise<readonly number[]> {
  const output = await run(`curl -sf ${options} -o /dev/null -w '%{time_total}\\n' '${url}?[1-${count}]'`);
  const times = output.trim().split("\n").map(Number);
  return times.map((seconds) => seconds * 1000);
}

/** The quantile by the nearest-rank method. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.ceil(share * sorted.length) - 1] ?? NaN;
}

/** CPU time of the whole process, including the threads that have ended. */
export function processMs({ pid }: Service): number {
  return Number(execFileSync("build/cpu-time", [String(pid)], { encoding: "utf8" }));
}

/** Of all threads that it has now. */
export function countWakeUps({ pid }: Service): number {
  return readdirSync(`/proc/${pid}/task`)
    .map((thread) => countTimeSlices(`/proc/${pid}/task/${thread}`))
    .reduce((a, b) => a + b);
}

function countTimeSlices(thread: string): number {
  const [, , timeSlices] = readFileSync(`${thread}/schedstat`, "utf8").split(" ");
  return Number(timeSlices);
}

/** CPU time of the child processes that have ended. */
export function childrenMs({ pid }: Service): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  // After the name, which can contain spaces: cutime and cstime in 1/100 s.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return 10 * (Number(fields[13]) + Number(fields[14]));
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
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(status)?.[1]) / 1024;
}
