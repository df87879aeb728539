// Plays a history in simulated time. Then all is well for long enough to end every alert, and one more node is cut off.
import assert from "node:assert/strict";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { startClock } from "../../helpers/clock.ts";
import type { History } from "./history.ts";
import { ENDS_WITHIN_MS, PAGES_WITHIN_MS, RESET_ENDS_WITHIN_MS, TOLD_WITHIN_MS } from "./judge.ts";
import { simulateAlertmanager, simulateWebhook } from "./receivers.ts";
import type { Recording } from "./recording.ts";
import { changesMs, type Injection, kindsOf, schedule } from "./schedule.ts";
import { createWorld, type Setup } from "./world.ts";

/**
 * Polls cost most of the time, so there are only a few: this long after a fault begins or ends, and before the next. The
 * first has to show that membership has settled, which takes 6.6 s for the new ring and 12.6 s without another change.
 */
const POLLS_AFTER_SECONDS = [20, 39, 70, 100, 130, 170, 610, 3_660, 3_700];
/** A removed node waits 3 minutes until it counts as having left, and up to 2 more until its alerts resolve. */
const POLLS_WITH_REMOVAL_SECONDS = [210, 250, 340];
const POLLS_BEFORE_MS = [60_000, 20_000];
/** For the ring to form after the last fault. */
const REFORM_MS = 10_000;

const config = {
  alertmanagers: [alertmanagerFromUrl("http://alertmanager") ?? assert.fail()],
  webhooks: [webhookUrlFormat.parse("http://webhook/") ?? assert.fail()],
  heartbeats: [],
  notifiers: [],
  externalLabels: {},
};

const webhookAndAlertmanager: Setup = ({ clock }) => ({
  receivers: [simulateWebhook(clock), simulateAlertmanager(clock)],
  config,
});

/** Replaces `setTimeout`, so only one history at a time can be played. */
export async function play(
  history: History,
  setup = webhookAndAlertmanager,
  pollsAfterSeconds: readonly number[] = POLLS_AFTER_SECONDS,
): Promise<Recording> {
  using clock = startClock();
  const world = createWorld(history, clock, setup);
  const faults = schedule(history.faults);
  const all = [...faults, lastCut(history, faults)];
  const times = new Set(changesMs(all));
  const hasRemoval = faults.some(({ kind }) => kind === "remove");
  const afterSeconds = [...pollsAfterSeconds, ...(hasRemoval ? POLLS_WITH_REMOVAL_SECONDS : [])];
  // Schedule a poll shortly after every start and end of a fault, even if the next fault comes first. Only a poll shows
  // the exporter that membership has settled, so without these a quick series of faults would look like stuck membership.
  const firstPolls = [...times].map((ms) => ms + Math.min(...pollsAfterSeconds) * 1_000);
  for (const nextMs of [...times].sort((a, b) => a - b)) {
    const ms = clock.nowMs();
    world.inject(all.filter((each) => each.fromMs <= ms && ms < each.untilMs));
    for (const pollMs of pollsBetween(ms, nextMs, afterSeconds, firstPolls)) {
      await clock.runUntil(pollMs);
      world.poll();
    }
    await clock.runUntil(nextMs);
    world.poll();
  }
  // What the last poll has started must end in simulated time. Otherwise it sets a real timer that keeps the process alive.
  await clock.runUntil(clock.nowMs());
  return world.recording();
}

function pollsBetween(
  fromMs: number,
  untilMs: number,
  afterSeconds: readonly number[],
  firstPolls: readonly number[],
): readonly number[] {
  const isLong = untilMs - fromMs > TOLD_WITHIN_MS;
  const polls = new Set([
    ...firstPolls,
    ...afterSeconds.map((seconds) => fromMs + seconds * 1_000),
    ...(isLong ? POLLS_BEFORE_MS.map((ms) => untilMs - ms) : []),
  ]);
  return [...polls].filter((ms) => ms > fromMs && ms < untilMs).sort((a, b) => a - b);
}

function lastCut({ nodes }: History, faults: readonly Injection[]): Injection {
  const hasReset = faults.some(({ kind }) => kind === "power off");
  const fromMs = Math.max(...changesMs(faults)) + REFORM_MS + (hasReset ? RESET_ENDS_WITHIN_MS : ENDS_WITHIN_MS);
  const untilMs = fromMs + PAGES_WITHIN_MS;
  const lasting = faults.filter((each) => each.untilMs === Infinity);
  const isLastRemoved = kindsOf(lasting, nodes - 1, nodes).includes("remove");
  return { kind: "cut", targets: [nodes - (isLastRemoved ? 2 : 1)], fromMs, untilMs };
}
