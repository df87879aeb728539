// Adds a `--notify.url` to the simulated histories, and lets the exporters ask each other.
import assert from "node:assert/strict";
import * as v from "valibot";
import { type ReceiverReport, receiverReportsSchema } from "../../../src/api/messages.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import type { HttpRequest } from "../../../src/net/client.ts";
import type { History } from "../../robustness/histories/history.ts";
import { play } from "../../robustness/histories/play.ts";
import type { SimulatedReceiver } from "../../robustness/histories/receivers.ts";
import type { Recording } from "../../robustness/histories/recording.ts";
import type { Setup, Surroundings } from "../../robustness/histories/world.ts";

/** Where exporters reach each other. */
export const routes = ["management network", "ring", "nowhere"] as const;
export type Route = (typeof routes)[number];

export interface Received {
  readonly ms: number;
  readonly sender: number;
  readonly title: string;
  readonly body: string;
  /** As in ntfy: 5 is urgent, 3 the default, 2 quiet. */
  readonly priority: number;
}

export interface Played {
  readonly route: Route;
  readonly recording: Recording;
  readonly messages: readonly Received[];
  /** Neither stored nor answered. */
  readonly lost: readonly Received[];
}

export const PHONE = "phone";
/** Messages wait for 2 and for 10 minutes, from a change that corosync notices up to 7 s after the fault. */
const POLLS_AFTER_SECONDS = [
  20,
  39,
  70,
  100,
  122,
  130,
  145,
  170,
  260,
  380,
  500,
  610,
  // A poll also makes an exporter ask one peer every 2 minutes, which finds a dead one within half an hour.
  ...Array.from({ length: 9 }, (_, index) => 740 + 120 * index),
];
const ONE_WAY_MS = 20;

const config = {
  alertmanagers: [],
  webhooks: [],
  heartbeats: [],
  notifiers: [notifyUrlFormat.parse(`ntfy+http://${PHONE}/topic`) ?? assert.fail()],
  externalLabels: {},
};

export async function playMessages(
  history: History,
  route: Route,
  pollsAfterSeconds: readonly number[] = POLLS_AFTER_SECONDS,
): Promise<Played> {
  const messages: Received[] = [];
  const lost: Received[] = [];
  const setup: Setup = (world) => {
    const read = ({ headers, body = "" }: HttpRequest, sender: number) => ({
      ms: world.clock.nowMs(),
      sender,
      title: String(headers?.["Title"]),
      body,
      priority: Number(headers?.["Priority"]),
    });
    const phone: SimulatedReceiver = {
      name: PHONE,
      answer(request, sender) {
        messages.push(read(request, sender));
        return {};
      },
      lose: (request, sender) => void lost.push(read(request, sender)),
    };
    return {
      receivers: [phone],
      config,
      depsOf: (nodeId, { askStatus = assert.fail() }) => ({
        askPeer: (peerId) => ask(world, route, nodeId, peerId),
        askStatus: (peerId) =>
          hasRoute(world, route, nodeId, peerId) ? askStatus(peerId) : Promise.reject(new Error("no answer")),
      }),
    };
  };
  const recording = await play(history, setup, pollsAfterSeconds);
  return { route, recording, messages, lost };
}

function hasRoute({ canReach, isUnplugged }: Surroundings, route: Route, from: number, to: number): boolean {
  return route === "ring" ? canReach(from, to) : route !== "nowhere" && !isUnplugged(from) && !isUnplugged(to);
}

async function ask(world: Surroundings, route: Route, from: number, to: number): Promise<readonly ReceiverReport[]> {
  const travel = () => new Promise((resolve) => setTimeout(resolve, ONE_WAY_MS));
  await travel();
  const reports = hasRoute(world, route, from, to) ? world.exporterOf(to)?.pager.reports() : undefined;
  if (reports === undefined) return new Promise(() => undefined);
  await travel();
  return v.parse(receiverReportsSchema, reports);
}
