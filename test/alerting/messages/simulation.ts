// Adds a `--notify.url` to the simulated histories, and lets the exporters ask each other.
import assert from "node:assert/strict";
import * as v from "valibot";
import { type Report, reportsSchema } from "../../../src/api/messages.ts";
import { notifyUrl } from "../../../src/config/receivers/notify-config.ts";
import { createPager } from "../../../src/alerting/delivery/pager.ts";
import type { History } from "../../histories/history.ts";
import { play } from "../../histories/play.ts";
import type { Recording } from "../../histories/recording.ts";
import type { Setup, Surroundings } from "../../histories/world.ts";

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
  readonly recording: Recording;
  readonly messages: readonly Received[];
}

export const PHONE = "phone";
const POLL_INTERVAL_MS = 5_000;
const ONE_WAY_MS = 20;

const config = {
  alertmanagers: [],
  webhooks: [],
  heartbeats: [],
  notifiers: [notifyUrl.parse(`ntfy+http://${PHONE}/topic`) ?? assert.fail()],
  externalLabels: {},
};

export async function playMessages(
  history: History,
  route: Route,
): Promise<Played> {
  const messages: Received[] = [];
  const setup: Setup = (world) => ({
    receivers: [
      {
        name: PHONE,
        answer({ headers, body = "" }, sender) {
          const title = String(headers?.["Title"]);
          const priority = Number(headers?.["Priority"]);
          messages.push({
            ms: world.clock.nowMs(),
            sender,
            title,
            body,
            priority,
          });
          return {};
        },
      },
    ],
    createPager(nodeId, deps) {
      const askPeer = (peerId: number) => ask(world, route, nodeId, peerId);
      const pager = createPager(config, { ...deps, askPeer });
      // The histories poll too rarely for the waits of an incident.
      function poll(): void {
        const exporter = world.exporterOf(nodeId);
        if (exporter?.pager !== pager) return;
        if (pager.reports().some(({ problems }) => problems.length > 0))
          exporter.store.apply(exporter.client("poll", deps.now()));
        setTimeout(poll, POLL_INTERVAL_MS);
      }
      setTimeout(
        poll,
        POLL_INTERVAL_MS - (world.clock.nowMs() % POLL_INTERVAL_MS),
      );
      return pager;
    },
  });
  return { recording: await play(history, setup), messages };
}

async function ask(
  { canReach, exporterOf }: Surroundings,
  route: Route,
  from: number,
  to: number,
): Promise<readonly Report[]> {
  const travel = () =>
    new Promise((resolve) => setTimeout(resolve, ONE_WAY_MS));
  await travel();
  const isReached = route === "ring" ? canReach(from, to) : route !== "nowhere";
  const reports = isReached ? exporterOf(to)?.pager.reports() : undefined;
  if (reports === undefined) return new Promise(() => undefined);
  await travel();
  return v.parse(reportsSchema, reports);
}
