// A link that keeps its statistics as knet does.
import assert from "node:assert/strict";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { cmap, membership, poll } from "../../helpers/events.ts";

/** The link to node 2 for a while, with one ping a second. */
export interface Phase {
  readonly seconds: number;
  readonly roundTripMs?: number;
  /** Every this many pings, one is lost. With 1, the link is down. */
  readonly losesEvery?: number;
  /** How often the link goes down and comes back at the start. */
  readonly flaps?: number;
  readonly mtuBytes?: number;
  readonly retransmitsPerSecond?: number;
  /** Default: 20 */
  readonly messagesPerSecond?: number;
  readonly members?: readonly number[];
  /** The statistics are cleared at its start. */
  readonly isCleared?: boolean;
}

const cleared = {
  sent: 0,
  answered: 0,
  latencySamples: 0,
  microseconds: 0,
  retransmits: 0,
  messagesReceived: 0,
  upCount: 0,
  downCount: 0,
};

export function traceOf(phases: readonly Phase[]): readonly CorosyncEvent[] {
  const events: CorosyncEvent[] = [];
  let knet = { ...cleared, upCount: 1 };
  let ms = 5000;
  for (const phase of phases) {
    const { roundTripMs = 0.2, losesEvery = Infinity, flaps = 0, members = [1, 2, 3] } = phase;
    if (phase.isCleared === true) knet = { ...cleared };
    knet.downCount += flaps;
    knet.upCount += flaps;
    events.push(...membership(ms, members));
    for (let second = 0; second < phase.seconds; second += 1) {
      ms += 1000;
      knet.sent += 1;
      knet.messagesReceived += phase.messagesPerSecond ?? 20;
      knet.retransmits += phase.retransmitsPerSecond ?? 0;
      if (knet.sent % losesEvery !== 0) {
        knet.answered += 1;
        knet.latencySamples = Math.min(knet.latencySamples + 1, 2048);
        knet.microseconds += Math.floor((roundTripMs * 1e3 - knet.microseconds) / knet.latencySamples);
      }
      if (ms % 5000 === 0) events.push(poll(ms, members), read(ms, knet, phase));
    }
  }
  return events;
}

function read(ms: number, knet: typeof cleared, { losesEvery, mtuBytes = 1446 }: Phase): CorosyncEvent {
  const { sent, answered, latencySamples, upCount, downCount, retransmits } = knet;
  const connected = losesEvery !== 1;
  const { stats, ...event } = cmap(ms, {
    connected,
    upCount,
    downCount,
    latencySamples,
    latencySeconds: connected ? knet.microseconds / 1e6 : undefined,
    mtuBytes: connected ? mtuBytes : undefined,
    pings: { sent, answered },
  });
  assert.ok(stats !== undefined);
  const totem = { ...stats.totem, retransmits: Math.floor(retransmits), messagesReceived: knet.messagesReceived };
  return { ...event, stats: { ...stats, totem } };
}
