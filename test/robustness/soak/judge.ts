// Compares what the exporter showed with what corosync declared. Each function returns what is wrong.
import type { Labels, Scrape } from "../../../lab/samples.ts";
import type { Checkpoint, Declared, Span, TimedScrape, Witness } from "./witness.ts";

/** The promise: poll interval plus timeout. */
const FRESH_MS = 3000;
/** On a busy host, either of listener and exporter can get a callback this much later than the other. */
export const LAG_MS = 500;

export function judgeScrape(
  { scrape, fromMs, untilMs }: TimedScrape,
  { declared, freezes }: Witness,
): readonly string[] {
  const quorate = scrape.value("votequorum_quorate");
  if (scrape.value("votequorum_up") !== 1) {
    return quorate === undefined ? [] : ["a state although votequorum_up is 0"];
  }
  const oldestMs = fromMs - FRESH_MS - LAG_MS;
  if (freezes.some((each) => each.fromMs < oldestMs && untilMs < each.untilMs)) {
    return ["a state of a frozen corosync"];
  }
  const possible = during(declared, { fromMs: oldestMs, untilMs: untilMs + LAG_MS });
  const wrong: string[] = [];
  // Then the callback may never come, and the scrape has the flag of getinfo, which the listener does not see.
  const isStuck = Number(scrape.value("votequorum_sync_blocked_seconds")) > 0;
  if (!isStuck && !possible.some((each) => Number(each.quorate) === quorate)) {
    wrong.push(`quorate ${String(quorate)}`);
  }
  // Otherwise the scrape says itself that members and votes are provisional.
  if (scrape.value("votequorum_sync_in_progress") === 0) {
    const members = shownMembers(scrape).join();
    const votes = scrape.value("votequorum_total_votes");
    const sorted = possible.map((each) => each.members?.toSorted((a, b) => a - b));
    if (!sorted.some((each) => each?.join() === members)) wrong.push(`members ${members}`);
    if (!sorted.some((each) => each?.length === votes)) wrong.push(`${String(votes)} votes`);
  }
  return wrong.map((text) => `${text} at ${fromMs.toFixed()}, but corosync declared ${JSON.stringify(possible)}`);
}

function shownMembers(scrape: Scrape): readonly number[] {
  return scrape
    .all("votequorum_node_state", { state: "member" })
    .filter(({ value }) => value === 1)
    .map(({ labels }) => Number(labels["peer_id"]));
}

interface Counter {
  readonly name: string;
  readonly labels?: Labels;
  /** How much one callback adds. */
  readonly step: (before: Declared, after: Declared) => number;
  /** Whether the exporter may also count what a new corosync reports first, compared with the old one. */
  readonly spansRestarts?: boolean;
  /** totem also logs memberships that end before votequorum calls back. The exporter counts those that a poll shows. */
  readonly logged?: keyof Checkpoint["logged"];
}

export const quorumLosses: Counter = {
  name: "votequorum_quorum_changes_total",
  labels: { to: "inquorate" },
  step: (before, after) => Number(before.quorate === true && after.quorate === false),
};

const counters: readonly Counter[] = [
  quorumLosses,
  {
    name: "votequorum_quorum_changes_total",
    labels: { to: "quorate" },
    step: (before, after) => quorumLosses.step(after, before),
    spansRestarts: true,
  },
  { name: "votequorum_node_leaves_total", step: leaves, logged: "left" },
  { name: "votequorum_node_joins_total", step: (before, after) => leaves(after, before), logged: "joined" },
  { name: "votequorum_expected_votes_changes_total", step: () => 0 },
];

function leaves({ members: before }: Declared, { members: after }: Declared): number {
  if (before === undefined || after === undefined) return 0;
  return before.filter((nodeId) => !after.includes(nodeId)).length;
}

export function shownCount({ name, labels }: Counter, { scrape }: TimedScrape): number {
  return scrape.all(name, labels).reduce((sum, { value }) => sum + value, 0);
}

/** Between two scrapes of a settled cluster, counts are exact. Only what was declared during a restart may be missing. */
export function judgeCounters(first: Checkpoint, last: Checkpoint, { declared, restarts }: Witness): readonly string[] {
  const states = during(declared, { fromMs: first.fromMs, untilMs: last.untilMs });
  const isWatched = (ms: number) =>
    restarts.every(({ fromMs, untilMs }) => ms < fromMs - LAG_MS || ms > untilMs + LAG_MS);
  const hasRestarted = states.some(({ quorate }) => quorate === undefined);
  return counters.flatMap((counter) => {
    let least = 0;
    let most = counter.spansRestarts && hasRestarted ? 1 : 0;
    for (const [index, state] of states.entries()) {
      const step = counter.step(states[index - 1] ?? state, state);
      most += step;
      if (isWatched(state.ms)) least += step;
    }
    if (counter.logged !== undefined) {
      most = Math.max(most, last.logged[counter.logged] - first.logged[counter.logged]);
    }
    const counted = shownCount(counter, last) - shownCount(counter, first);
    if (counted >= least && counted <= most) return [];
    const series = `${counter.name}${JSON.stringify(counter.labels ?? {})}`;
    return [`${series} rose by ${counted}, not by ${least} to ${most}: ${JSON.stringify(states)}`];
  });
}

/** The state at the start of the span, and all that follow within it. */
function during(declared: readonly Declared[], { fromMs, untilMs }: Span): readonly Declared[] {
  const first = declared.findLastIndex(({ ms }) => ms <= fromMs);
  return declared.slice(Math.max(0, first)).filter(({ ms }) => ms <= untilMs);
}
