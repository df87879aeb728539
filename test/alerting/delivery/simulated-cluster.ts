// A cluster in simulated time: each node has a real store and pager, and all send to one webhook and heartbeat URL.
import assert from "node:assert/strict";
import { mock } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import type { Notification } from "../../../lab/monitoring.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/alertmanager-config.ts";
import { webhookUrl } from "../../../src/config/receivers/webhook-config.ts";
import { parseSavedState } from "../../../src/journal/saved-state.ts";
import type { HttpRequest, HttpResponse } from "../../../src/net/client.ts";
import {
  createPager,
  type Pager,
} from "../../../src/alerting/delivery/pager.ts";
import {
  type CorosyncEvent,
  DEAD,
  MEMBER,
  type NodeInfo,
} from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { save } from "../../../src/state/quorum/state.ts";
import { createStore, type Store } from "../../../src/state/store.ts";
import {
  at,
  cmap,
  config,
  connected,
  disconnected,
  nodelist,
  quorum,
  started,
  tokenAway,
} from "../../state/quorum/events.ts";
import {
  type WebhookIncident,
  lineOf,
} from "../../incidents/webhook-incidents.ts";
import { realDeps } from "./receivers.ts";
import { type Posted, respond } from "./simulation.ts";

interface Node {
  readonly id: number;
  /** Nodes with the same one reach each other. */
  partition: string;
  isUnplugged: boolean;
  hasCrashed?: boolean;
  bootedMs: number;
  /** undefined while corosync does not run. */
  life: string | undefined;
  /** What its exporter was told last. */
  members: readonly number[];
  exporter?: { readonly store: Store; readonly pager: Pager } | undefined;
  journal: string;
}

const FAILURES = ["cut", "split", "unplug", "off", "kill"];

/** Replaces `setTimeout`, so only one test at a time can use it. */
export class SimulatedCluster implements Disposable {
  nowMs = 1_000;
  /** What the webhook accepted. */
  readonly messages: Notification[] = [];
  /** The times of all requests to the webhook, and to the heartbeat URL. */
  readonly attempts: number[] = [];
  readonly heartbeats: number[] = [];
  readonly alertmanagerPosts: Posted[] = [];
  /** How webhook and heartbeat URL answer. */
  answer: Partial<HttpResponse> | "refuse" | "hang" = {};
  isJournalStale = false;
  readonly #mode: WebhookIncident["mode"];
  #nodes: readonly Node[];
  #isQnetdUp = true;

  static async start(
    options: Pick<WebhookIncident, "nodes" | "mode">,
  ): Promise<SimulatedCluster> {
    const cluster = new SimulatedCluster(options);
    await cluster.play("wait 5");
    return cluster;
  }

  private constructor({
    nodes,
    mode,
  }: Pick<WebhookIncident, "nodes" | "mode">) {
    mock.timers.enable({ apis: ["setTimeout"] });
    this.#mode = mode;
    this.#nodes = Array.from({ length: nodes }, (_, index) => ({
      id: index + 1,
      partition: "main",
      isUnplugged: false,
      bootedMs: 0,
      life: "first",
      members: [],
      journal: "{}",
    }));
    for (const node of this.#nodes) this.#startExporter(node);
  }

  get lines(): readonly string[] {
    return this.messages.map(lineOf);
  }

  pager(id: number): Pager {
    return this.#nodes[id - 1]?.exporter?.pager ?? assert.fail();
  }

  /** The steps of an `WebhookIncident`, and `remove NODE` from the configuration. */
  async play(...steps: readonly string[]): Promise<void> {
    for (const step of steps) {
      const [command = "", ...args] = step.split(" ");
      if (command === "wait") await this.#wait(Number(args[0]));
      else if (command === "receiver")
        this.answer = args[0] === "up" ? {} : "refuse";
      else if (args[0] === "qnetd") this.#isQnetdUp = command === "start";
      else {
        const targets = this.#nodes.filter(
          ({ id }) => args.length === 0 || args.includes(String(id)),
        );
        for (const node of targets) this.#act(command, node);
        for (const node of this.#nodes)
          this.#changeMembers(node, FAILURES.includes(command));
      }
      await settled();
    }
  }

  [Symbol.dispose](): void {
    for (const node of this.#nodes) this.#endExporter(node);
    mock.timers.reset();
  }

  #act(command: string, node: Node): void {
    switch (command) {
      case "cut":
      case "unplug":
      case "split":
        node.partition = command === "split" ? "other" : `only ${node.id}`;
        node.isUnplugged = command === "unplug";
        return;
      case "heal":
        node.partition = "main";
        node.isUnplugged = false;
        return;
      case "off":
      case "shutdown":
        this.#write(node, command === "shutdown");
        this.#endExporter(node);
        node.life = undefined;
        return;
      case "boot":
        node.bootedMs = this.nowMs;
        for (const each of ["heal", "restart", "start"]) this.#act(each, node);
        return;
      case "kill":
      case "stop":
      case "start":
        node.hasCrashed = command === "kill";
        node.life = command === "start" ? `since ${this.nowMs}` : undefined;
        this.#connect(node);
        return;
      case "crash":
      case "restart":
        this.#endExporter(node);
        if (command === "restart") this.#startExporter(node);
        return;
      case "block":
        node.exporter?.store.apply([nodelist(this.nowMs, node.members)]);
        return;
      case "unblock":
        node.exporter?.store.apply(this.#sync(node));
        return;
      case "remove":
        this.#nodes = this.#nodes.filter((each) => each !== node);
        for (const each of this.#nodes)
          each.exporter?.store.apply([this.#cmap(each)]);
        return;
      default:
        assert.fail(`Unknown command ${command}`);
    }
  }

  async #wait(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      this.nowMs += 1_000;
      mock.timers.tick(1_000);
      await settled();
      for (const node of this.#nodes) {
        node.exporter?.store.apply([
          node.life
            ? this.#poll(node)
            : {
                ...disconnected(this.nowMs),
                ...(node.hasCrashed && { hasPidFile: true }),
              },
        ]);
      }
    }
  }

  #startExporter(node: Node): void {
    const receiver =
      webhookUrl.parse("http://receiver/secret") ?? assert.fail();
    const alertmanager = alertmanagerFromUrl("http://am") ?? assert.fail();
    const store = createStore(started(this.nowMs, `boot at ${node.bootedMs}`));
    const isConnected = () =>
      node.exporter?.store === store && !node.isUnplugged;
    const pager = createPager(
      {
        alertmanagers: [alertmanager],
        webhooks: [receiver],
        heartbeats: [receiver],
        notifiers: [],
        externalLabels: {},
      },
      {
        ...realDeps,
        now: () => at(this.nowMs),
        onChange: () => this.#write(node),
        createClient: () => (request) =>
          isConnected()
            ? this.#receive(request)
            : Promise.reject(new Error("no route to host")),
      },
    );
    const saved = JSON.parse(node.journal) as {
      state?: unknown;
      alert?: unknown;
    };
    node.exporter = { store, pager };
    store.subscribe((changes, state) => {
      pager.update(changes, state);
      if (changes.length > 0) this.#write(node);
    });
    const options = { isStale: this.isJournalStale };
    pager.restore(saved.alert, options);
    store.restore(parseSavedState(saved.state, options));
    this.#connect(node);
  }

  #endExporter(node: Node): void {
    const { exporter } = node;
    node.exporter = undefined;
    void exporter?.pager.close();
  }

  #write(node: Node, isStopping = false): void {
    if (node.exporter === undefined) return;
    const { store, pager } = node.exporter;
    node.journal = JSON.stringify({
      state: save(store.state(), at(this.nowMs), isStopping),
      alert: pager.saved(),
    });
  }

  #receive({ method, url, body = "[]" }: HttpRequest): Promise<HttpResponse> {
    if (url.startsWith("http://am/")) {
      this.alertmanagerPosts.push(...(JSON.parse(body) as Posted[]));
      const isKnown = this.alertmanagerPosts.some(({ labels }) =>
        Object.values(labels).every((value) => url.includes(value)),
      );
      return respond({ text: isKnown ? "[{}]" : "[]" });
    }
    (method === "GET" ? this.heartbeats : this.attempts).push(this.nowMs);
    if (this.answer === "refuse")
      return Promise.reject(new Error("connection refused"));
    if (this.answer === "hang") return new Promise(() => undefined);
    if (method === "POST" && this.answer.status === undefined) {
      this.messages.push({
        ...(JSON.parse(body) as Notification),
        receivedMs: this.nowMs,
      });
    }
    return respond(this.answer);
  }

  #connect(node: Node): void {
    node.members = this.#membersOf(node);
    node.exporter?.store.apply(
      node.life === undefined
        ? [disconnected(this.nowMs)]
        : [
            connected(this.nowMs, node.life),
            ...this.#sync(node),
            this.#cmap(node),
          ],
    );
  }

  #membersOf({ partition }: Node): readonly number[] {
    return this.#nodes
      .filter((each) => each.life !== undefined && each.partition === partition)
      .map(({ id }) => id);
  }

  #changeMembers(node: Node, isFailure: boolean): void {
    const members = this.#membersOf(node);
    if (
      !node.exporter ||
      !node.life ||
      String(members) === String(node.members)
    )
      return;
    node.members = members;
    const { store } = node.exporter;
    if (isFailure) {
      const memberships = this.nowMs;
      store.apply([tokenAway(this.nowMs, this.nowMs - 8_000, { memberships })]);
    }
    store.apply([nodelist(this.nowMs, members)]);
    store.apply([quorum(this.nowMs, this.#isQuorate(node))]);
    store.apply([this.#poll(node)]);
  }

  #sync(node: Node): readonly CorosyncEvent[] {
    return [
      nodelist(this.nowMs, node.members),
      quorum(this.nowMs, this.#isQuorate(node)),
      this.#poll(node),
    ];
  }

  get #quorumVotes(): number {
    return this.#mode === "two_node"
      ? 1
      : Math.floor(this.#nodes.length / 2) + 1;
  }

  #isQuorate({ members }: Node): boolean {
    return members.length >= this.#quorumVotes;
  }

  #poll(node: Node): CorosyncEvent {
    let flags = this.#isQuorate(node) ? flagBits.quorate : 0;
    if (this.#mode === "two_node") flags |= flagBits.two_node;
    if (this.#mode === "qdevice") flags |= flagBits.qdevice_registered;
    if (this.#mode === "qdevice" && this.#isQnetdUp)
      flags |= flagBits.qdevice_cast_vote;
    const info = ({ id }: Node): NodeInfo => ({
      nodeId: id,
      state: node.members.includes(id) ? MEMBER : DEAD,
      votes: 1,
      expectedVotes: this.#nodes.length,
      flags,
      qdeviceVotes: 0,
      highestExpected: this.#nodes.length,
      totalVotes: node.members.length,
      quorum: this.#quorumVotes,
    });
    const others = this.#nodes.filter((each) => each !== node);
    return {
      kind: "poll",
      at: at(this.nowMs),
      nodes: [info(node), ...others.map(info)],
    };
  }

  #cmap(node: Node): CorosyncEvent {
    const listed = config(this.#nodes.map(({ id }) => id));
    return {
      ...cmap(this.nowMs),
      config: {
        ...listed,
        ownNodeId: node.id,
        hasQdevice: this.#mode === "qdevice",
      },
    };
  }
}
