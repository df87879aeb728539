// Plays the steps of `npm run incidents` in the simulated world, with a webhook, a heartbeat and an Alertmanager.
import assert from "node:assert/strict";
import type { Notification } from "../../../lab/monitoring.ts";
import type { Pager } from "../../../src/alerting/delivery/pager.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import type { HttpRequest, HttpResponse } from "../../../src/net/client.ts";
import { lineOf, type WebhookIncident } from "../incidents/webhook-incidents.ts";
import { startClock } from "../../helpers/clock.ts";
import type { FaultKind, Mode } from "./history.ts";
import { type Posted, simulateAlertmanager } from "./receivers.ts";
import { parseStep, type Step } from "./steps.ts";
import { createWorld, type Surroundings } from "./world.ts";

export interface ScriptedCluster extends Disposable {
  /** What the webhook has accepted. */
  readonly messages: readonly Notification[];
  /** The same, as `lineOf` writes them. */
  readonly lines: readonly string[];
  /** The times of all requests to the webhook, and to the heartbeat URL. */
  readonly attempts: readonly number[];
  readonly heartbeats: readonly number[];
  readonly alertmanagerPosts: readonly Posted[];
  /** How the webhook answers until the step "receiver up". */
  readonly answerWith: (response: Partial<HttpResponse>) => void;
  readonly pager: (nodeId: number) => Pager;
  /**
   * Also knows `receiver hangs`, `fill NODE` for its disk, `break NODE` and `mend NODE` for its file, `delete-conf NODE`
   * and `restore-conf NODE` for its corosync.conf, and `remove NODE`, `add NODE` and `replace NODE` for the node list.
   */
  readonly play: (...steps: readonly string[]) => Promise<void>;
}

const modes: Readonly<Record<NonNullable<WebhookIncident["mode"]>, Mode>> = {
  two_node: "two_node",
  qdevice: "qdevice ffsplit",
  udpu: "majority",
};

const POLL_INTERVAL_MS = 2_000;
/** For each wait, because polls cost most of the time. */
const MAX_POLLS = 1_000;

const config = {
  alertmanagers: [alertmanagerFromUrl("http://alertmanager") ?? assert.fail()],
  webhooks: [webhookUrlFormat.parse("http://webhook/secret") ?? assert.fail()],
  heartbeats: [webhookUrlFormat.parse("http://heartbeat/secret") ?? assert.fail()],
  notifiers: [],
  externalLabels: {},
};

/** Replaces `setTimeout`, so only one test at a time can use it. It has run for 5 s, and forgets those heartbeats. */
export async function startScriptedCluster({
  nodes,
  mode = "udpu",
}: Pick<WebhookIncident, "nodes" | "mode">): Promise<ScriptedCluster> {
  const clock = startClock();
  const messages: Notification[] = [];
  const lines: string[] = [];
  const attempts: number[] = [];
  const heartbeats: number[] = [];
  const alertmanagerPosts: Posted[] = [];
  /** By node ID. The requests of an exporter that has ended go nowhere. */
  const latestProcesses = new Map<number, symbol>();
  let faults: readonly { kind: FaultKind; targets: readonly [number] }[] = [];
  let response: Partial<HttpResponse> = {};
  let exporterOf: Surroundings["exporterOf"];

  const world = createWorld({ nodes, mode: modes[mode] }, clock, (around) => {
    ({ exporterOf } = around);
    return {
      receivers: [{ name: "webhook", answer }, { name: "heartbeat", answer: () => ({}) }, simulateAlertmanager(clock)],
      config,
      depsOf: (nodeId, deps) => {
        const process = Symbol();
        latestProcesses.set(nodeId, process);
        return {
          createClient: (source) => (request) => {
            if (exporterOf(nodeId) && latestProcesses.get(nodeId) === process) note(request);
            return deps.createClient(source, deps.network)(request);
          },
        };
      },
    };
  });

  function answer({ body = "" }: HttpRequest): Partial<HttpResponse> {
    if (response.status === undefined) {
      const message = JSON.parse(body) as Notification;
      messages.push({ ...message, receivedMs: clock.nowMs() });
      lines.push(lineOf(message));
    }
    return response;
  }

  function note({ url, body = "[]" }: HttpRequest): void {
    if (url.includes("//webhook")) attempts.push(clock.nowMs());
    else if (url.includes("//heartbeat")) heartbeats.push(clock.nowMs());
    else alertmanagerPosts.push(...(JSON.parse(body) as Posted[]));
  }

  function apply({ begins, ends }: Step, indexes: readonly number[]): void {
    if (begins !== undefined) {
      const begun = indexes.map((each) => ({ kind: begins, targets: [each] as const }));
      faults = [...faults, ...begun];
      world.inject(faults);
    }
    if (ends !== undefined) {
      faults = faults.filter(({ kind, targets: [index] }) => !ends.includes(kind) || !indexes.includes(index));
      world.inject(faults);
    }
  }

  async function wait(seconds: number): Promise<void> {
    const untilMs = clock.nowMs() + seconds * 1_000;
    const intervalMs = Math.max(POLL_INTERVAL_MS, (seconds * 1_000) / MAX_POLLS);
    while (clock.nowMs() < untilMs) {
      await clock.runUntil(Math.min(untilMs, clock.nowMs() + intervalMs));
      world.poll();
    }
  }

  async function play(...steps: readonly string[]): Promise<void> {
    for (const step of steps) {
      const [command = "", ...args] = step.split(" ");
      if (step === "receiver up") response = {};
      if (command === "wait") await wait(Number(args[0]));
      else {
        const parsed = parseStep(step, nodes);
        apply(
          parsed,
          parsed.targets.map((each) => each - 1),
        );
      }
      await clock.runUntil(clock.nowMs());
    }
  }

  world.inject([]);
  await wait(5);
  heartbeats.length = 0;
  return {
    messages,
    lines,
    attempts,
    heartbeats,
    alertmanagerPosts,
    answerWith(next) {
      response = next;
    },
    pager: (nodeId) => exporterOf(nodeId)?.pager ?? assert.fail(),
    play,
    [Symbol.dispose]: () => clock[Symbol.dispose](),
  };
}
