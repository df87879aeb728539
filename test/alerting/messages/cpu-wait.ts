// How long processes were ready to run but got no CPU, so that a limit on real time also holds on a busy machine.
import { readFileSync } from "node:fs";

interface CpuWait extends Disposable {
  /** The sum for all processes, between two times of `Date.now()`. Almost 0 on an idle machine. */
  readonly betweenMs: (fromMs: number, untilMs: number) => number;
}

const SAMPLE_MS = 200;

/** @param processes each may end and start again */
export function watchCpuWait(processes: readonly { readonly pid: number | undefined }[]): CpuWait {
  const waitedMs = new Map<number, number>();
  const samples: { readonly ms: number; readonly totalMs: number }[] = [];
  const timer = setInterval(() => {
    for (const { pid } of processes) if (pid !== undefined) waitedMs.set(pid, runQueueMs(pid));
    const totalMs = [...waitedMs.values()].reduce((a, b) => a + b, 0);
    samples.push({ ms: Date.now(), totalMs });
  }, SAMPLE_MS);
  return {
    betweenMs(fromMs, untilMs) {
      const first = samples.findLast(({ ms }) => ms <= fromMs);
      const last = samples.find(({ ms }) => ms >= untilMs);
      return first && last ? Math.max(0, last.totalMs - first.totalMs) : 0;
    },
    [Symbol.dispose]: () => clearInterval(timer),
  };
}

/** The kernel counts it for the main thread in nanoseconds. The file of a child exists until Node.js reports its end. */
function runQueueMs(pid: number): number {
  const [, ns] = readFileSync(`/proc/${pid}/schedstat`, "utf8").split(" ");
  return Number(ns) / 1e6;
}
