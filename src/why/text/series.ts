// Finds the times without quorum that share a line: those of a series, and those that several nodes had together.
import type { Group } from "../../groups.ts";
import { maxOf, type Period, periodLengthMs, sortByStart } from "../periods.ts";
import type { InquoratePeriod } from "../timeline/inquorate.ts";
import { CROSS_NODE_SKEW_MS } from "../tolerances.ts";

type LossSeries = Group<InquoratePeriod>;

/** In a series, such as flapping, neither a period nor the time until the next one is longer than this. */
const MAX_SERIES_STEP_MS = 120_000;
const MIN_SERIES_LENGTH = 3;

/** Returns each series, and each other period as a series of one. */
export function findSeries<Item extends Period>(periods: readonly Item[]): readonly Group<Item>[] {
  const runs: [Item, ...Item[]][] = [];
  for (const period of sortByStart(periods)) {
    const run = runs.at(-1);
    const last = run?.at(-1) ?? period;
    const stepMs = Math.max(periodLengthMs(last), period.startMs - last.endMs, periodLengthMs(period));
    if (run && stepMs <= MAX_SERIES_STEP_MS) run.push(period);
    else runs.push([period]);
  }
  return runs.flatMap((run) => (run.length >= MIN_SERIES_LENGTH ? [run] : run.map((period): Group<Item> => [period])));
}

/** Groups the series of different nodes that began together, lasted as long, and began and ended in the same way. */
export function groupAlikeSeries(all: readonly LossSeries[]): readonly Group<LossSeries>[] {
  const groups: [LossSeries, ...LossSeries[]][] = [];
  let recent: typeof groups = [];
  for (const series of [...all].sort(([a], [b]) => a.startMs - b.startMs)) {
    recent = recent.filter(([[first]]) => series[0].startMs - first.startMs < CROSS_NODE_SKEW_MS);
    const group = recent.find((members) => members.every((member) => areAlike(member, series)));
    if (group) {
      group.push(series);
    } else {
      const begun: [LossSeries] = [series];
      groups.push(begun);
      recent.push(begun);
    }
  }
  return groups;
}

function areAlike(a: LossSeries, b: LossSeries): boolean {
  const longestMs = (series: LossSeries) => maxOf(series, ({ leastMs }) => leastMs);
  return (
    a[0].nodes[0] !== b[0].nodes[0] &&
    a[0].begin === b[0].begin &&
    a[0].end === b[0].end &&
    a.length === b.length &&
    (a[0].end === "ongoing" || Math.abs(longestMs(a) - longestMs(b)) < CROSS_NODE_SKEW_MS)
  );
}
