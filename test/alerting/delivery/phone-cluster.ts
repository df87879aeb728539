// A simulated cluster whose exporters are polled every 10 s, for what takes many minutes to show.
import assert from "node:assert/strict";
import type { Pager, PagerDeps } from "../../../src/alerting/delivery/pager.ts";
import type { ReceiversConfig } from "../../../src/config/receivers/receivers-file.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { startClock } from "../../helpers/clock.ts";
import type { FaultKind } from "../../robustness/histories/history.ts";
import { createWorld, type Surroundings } from "../../robustness/histories/world.ts";

/** Nodes and receivers count from 1. The receivers are the hosts phone, webhook and heartbeat, in this order. */
export type Faults = Partial<Record<FaultKind, readonly number[]>>;

interface Delivery {
  readonly minute: number;
  readonly host: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface PhoneCluster extends Disposable {
  readonly deliveries: readonly Delivery[];
  /** The titles of the phone's messages. */
  readonly titles: () => readonly string[];
  readonly pager: (nodeId: number) => Pager;
  /** Lets exactly these faults hold for a time. */
  readonly pass: (minutes: number, faults?: Faults) => Promise<void>;
}

export const onlyPhone: ReceiversConfig = {
  alertmanagers: [],
  webhooks: [],
  heartbeats: [],
  notifiers: [notifyUrlFormat.parse("ntfy+http://phone/topic") ?? assert.fail()],
  externalLabels: {},
};

const POLL_MS = 10_000;

export function startPhoneCluster(
  nodes: number,
  config = onlyPhone,
  depsOf: (nodeId: number, deps: PagerDeps) => Partial<PagerDeps> = () => ({}),
): PhoneCluster {
  const clock = startClock();
  const deliveries: Delivery[] = [];
  let exporterOf: Surroundings["exporterOf"];
  const world = createWorld({ nodes, mode: "majority" }, clock, (around) => {
    ({ exporterOf } = around);
    return {
      config,
      receivers: ["phone", "webhook", "heartbeat"].map((host) => ({
        name: host,
        answer({ headers = {}, body = "" }) {
          deliveries.push({ minute: clock.nowMs() / 60_000, host, headers, body });
          return {};
        },
      })),
      depsOf: (nodeId, deps) => ({
        askPeer: (peerId) => Promise.resolve(exporterOf(peerId)?.pager.reports() ?? []),
        ...depsOf(nodeId, deps),
      }),
    };
  });
  return {
    deliveries,
    titles: () => deliveries.flatMap(({ headers }) => headers["Title"] ?? []),
    pager: (nodeId) => exporterOf(nodeId)?.pager ?? assert.fail(),
    async pass(minutes, faults = {}) {
      world.inject(
        Object.entries(faults).map(([kind, numbers]) => ({
          kind: kind as FaultKind,
          targets: numbers.map((each) => each - 1),
        })),
      );
      const untilMs = clock.nowMs() + minutes * 60_000;
      while (clock.nowMs() < untilMs) {
        await clock.runUntil(Math.min(untilMs, clock.nowMs() + POLL_MS));
        world.poll();
      }
    },
    [Symbol.dispose]: () => clock[Symbol.dispose](),
  };
}
