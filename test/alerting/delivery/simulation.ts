// Simulates one node with its exporter and Alertmanagers, in simulated time.
import assert from "node:assert/strict";
import { mock } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import type { HttpResponse, HttpSender } from "../../../src/net/client.ts";
import type { SavedPager } from "../../../src/alerting/delivery/saved.ts";
import { createPager, type Pager } from "../../../src/alerting/delivery/pager.ts";
import { toJournalEvent, type KnownEvent } from "../../../src/state/quorum/recorded-event.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { SAVE_INTERVAL_MS, toSavedState, type SavedState } from "../../../src/state/quorum/state.ts";
import { createNetwork } from "../../../src/net/network.ts";
import { createStore, type Store } from "../../../src/state/store.ts";
import { explainMissingNodes, explainReset } from "../../../src/why/own-journal.ts";
import { type Posted, respond } from "../../robustness/histories/receivers.ts";
import { at, cmap, config, connected, disconnected, started, membership, poll } from "../../helpers/events.ts";

/** Knows the alerts of the node, and whom it notified. */
export class Alertmanager {
  isUp = true;
  /** Whether it answers questions. */
  isAnswering = true;
  /** While set, POST requests are delayed until their function in here is called. */
  delayed: (() => void)[] | undefined;
  /** Drops alerts that it does not know, like with --alerts.per-alertname-limit. */
  isFull = false;
  /** Whether other nodes have the same alerts. */
  areOthersFiring = false;
  /** The accepted alerts. */
  posts: Posted[] = [];
  /** Alerts that started to fire, which page somebody. */
  readonly pages: Posted[] = [];
  /** Pages that were sent when there was quorum again. */
  pagesTooLate = 0;
  /** Its name in the cluster. */
  #process = 1;
  /** Names of alerts whose notification was not followed by "resolved". */
  readonly #notified = new Set<string>();
  readonly #node: Simulation;

  constructor(node: Simulation) {
    this.#node = node;
  }

  /** Number of pages, and whether "resolved" is still to come. */
  outcome(alertname = "CorosyncQuorumLost"): string {
    const { length } = this.pages.filter((page) => isCalled(page, alertname));
    const isOpen = this.isFiring(alertname) || this.#notified.has(alertname);
    return `${length} page${length === 1 ? "" : "s"}, ${isOpen ? "open" : "ended"}`;
  }

  isFiring(alertname = "CorosyncQuorumLost"): boolean {
    const last = this.posts.findLast((post) => isCalled(post, alertname));
    const endsAt = new Date(last?.endsAt ?? 0).getTime();
    const isFiring = endsAt > at(this.#node.nowMs).realtimeMs;
    // It resolves an alert that nobody repeats.
    if (last !== undefined && !isFiring) this.#notified.delete(alertname);
    return isFiring;
  }

  /** It forgets its alerts, but not whom it notified. @param isEndDue whether it was about to report the end */
  restart({ isEndDue = false } = {}): void {
    if (isEndDue) this.#notified.add("CorosyncQuorumLost");
    this.posts = [];
    this.#process += 1;
  }

  readonly answer: HttpSender = ({ method, url, body = "" }) => {
    const { pathname, searchParams } = new URL(url);
    if (!this.isUp) return Promise.reject(new Error("connection refused"));
    if (method === "GET") {
      if (!this.isAnswering) return new Promise(() => undefined);
      if (pathname === "/api/v2/status") {
        const name = String(this.#process).padStart(26, "0");
        const text = `{"cluster":{"name":"${name}","peers":[]}}`;
        return respond({ text });
      }
      const filter = searchParams.getAll("filter");
      const isOfNode = filter.some((each) => each.startsWith("node_name="));
      const found = alertNames.some(
        (name) =>
          filter.includes(`alertname="${name}"`) && (this.isFiring(name) || (!isOfNode && this.areOthersFiring)),
      );
      return respond({ text: found ? "[{}]" : "[]" });
    }
    const { delayed } = this;
    if (delayed === undefined) return this.#accept(body);
    return new Promise((resolve) => delayed.push(() => resolve(this.#accept(body))));
  };

  #accept(body: string): Promise<HttpResponse> {
    const [posted] = JSON.parse(body) as [Posted];
    const { alertname = "" } = posted.labels;
    const wasFiring = this.isFiring(alertname);
    if (wasFiring || !this.isFull) this.posts.push(posted);
    if (this.isFiring(alertname) && !this.#notified.has(alertname)) {
      this.#notified.add(alertname);
      this.pages.push(posted);
      if (this.#node.isQuorate && isCalled(posted, "CorosyncQuorumLost")) {
        this.pagesTooLate += 1;
      }
    }
    return respond();
  }
}

const alertNames = ["CorosyncQuorumLost", "CorosyncMembershipStuck", "CorosyncNodeReset"];

function isCalled({ labels }: Posted, alertname: string): boolean {
  return labels["alertname"] === alertname;
}

interface Saved {
  readonly state: SavedState;
  readonly alert: SavedPager;
}

interface Exporter {
  readonly store: Store;
  readonly pager: Pager;
}

interface SimulationOptions {
  readonly alertmanagers?: number;
  /** `totem.cluster_name` */
  readonly clusterName?: string;
  readonly externalLabels?: Readonly<Record<string, string>>;
}

/** Replaces `setTimeout`, so only one test at a time can use it. */
export class Simulation implements Disposable {
  nowMs = 1_000;
  readonly alertmanagers: readonly Alertmanager[];
  readonly log: string[] = [];
  readonly #externalLabels: Readonly<Record<string, string>>;
  readonly #clusterName: string;
  #members: readonly number[] = [1, 2, 3];
  /** undefined if corosync does not run. */
  #life: number | undefined = 1;
  #lives = 1;
  #exporter: Exporter | undefined;
  #boots = 1;
  #journal: readonly { readonly ms: number; readonly text: string }[] = [];

  /** A node that has had quorum for a while. */
  static async start(options: SimulationOptions = {}): Promise<Simulation> {
    const node = new Simulation(options);
    await node.startExporter();
    await node.pass(60_000);
    return node;
  }

  private constructor({ alertmanagers = 1, clusterName = "prod", externalLabels = {} }: SimulationOptions) {
    mock.timers.enable({ apis: ["setTimeout"] });
    this.alertmanagers = Array.from({ length: alertmanagers }, () => new Alertmanager(this));
    this.#externalLabels = externalLabels;
    this.#clusterName = clusterName;
  }

  get alertmanager(): Alertmanager {
    return this.alertmanagers[0] ?? assert.fail();
  }

  get pager(): Pager {
    if (this.#exporter === undefined) throw new Error("The exporter is off");
    return this.#exporter.pager;
  }

  get isQuorate(): boolean {
    return this.#life !== undefined && this.#members.length >= 2;
  }

  /** Whether corosync and the exporter run. */
  get isWatched(): boolean {
    return this.#life !== undefined && this.#exporter !== undefined;
  }

  /** Whether the exporter or its journal knows that Alertmanager accepted an alert that is still open. */
  get isAlertKnown(): boolean {
    const journal = JSON.parse(this.#journal.at(-1)?.text ?? "{}") as Saved;
    const { alerts } = this.#exporter?.pager.saved() ?? journal.alert;
    const { acceptedLabels, endsAtMs } = alerts["CorosyncQuorumLost"] ?? {};
    return acceptedLabels !== undefined && endsAtMs === undefined;
  }

  async startExporter(): Promise<void> {
    const answers = new Map(this.alertmanagers.map(({ answer }, index) => [`http://am${index}`, answer]));
    const log = (...line: readonly unknown[]) => void this.log.push(JSON.stringify(line));
    let history: readonly KnownEvent[] = [];
    const pager = createPager(
      {
        externalLabels: this.#externalLabels,
        webhooks: [],
        heartbeats: [],
        notifiers: [],
        alertmanagers: [...answers.keys()].flatMap((url) => alertmanagerFromUrl(url) ?? []),
      },
      {
        log: { debug: log, info: log, warn: log, error: log },
        now: () => at(this.nowMs),
        onChange: () => this.#write(),
        onError: assert.ifError,
        explainer: {
          whyMissing: (nodeIds, state) => explainMissingNodes(nodeIds, state, history),
          whyReset: (state) => explainReset(state, history),
        },
        generatorUrl: () => "http://node1:10064/",
        network: createNetwork(),
        createClient: () => (request) => (answers.get(new URL(request.url).origin) ?? assert.fail())(request),
      },
    );
    const store = createStore(started(this.nowMs, `boot${this.#boots}`));
    this.#exporter = { store, pager };
    store.subscribe((changes, state) => {
      history = changes.map(toJournalEvent);
      pager.update(changes, state);
      if (changes.length > 0) this.#write();
    });
    const saved = JSON.parse(this.#journal.at(-1)?.text ?? "{}") as Partial<Saved>;
    pager.restore(saved.alert, { isStale: false });
    store.restore(saved.state);
    await this.apply(this.#connect());
  }

  /** @param isBehind whether the last write to the journal is lost */
  killExporter({ isBehind = false } = {}): void {
    void this.#exporter?.pager.close();
    this.#exporter = undefined;
    if (!isBehind) return;
    this.#journal = this.#journal.filter(({ ms }) => ms < this.nowMs);
  }

  /** Replaces the last entry. */
  rewriteJournal(change: (saved: Saved) => object): void {
    const last = JSON.parse(this.#journal.at(-1)?.text ?? "") as Saved;
    const text = JSON.stringify(change(last));
    this.#journal = [{ ms: this.nowMs, text }];
  }

  async shutDown(): Promise<void> {
    this.#write(true);
    await this.powerOff();
  }

  async powerOff(): Promise<void> {
    this.#boots += 1;
    this.killExporter();
    await this.stopCorosync();
  }

  async setMembers(members: readonly number[]): Promise<void> {
    this.#members = members;
    if (this.#life === undefined) return;
    await this.apply(membership(this.nowMs, members));
  }

  async stopCorosync(): Promise<void> {
    this.#life = undefined;
    await this.apply([disconnected(this.nowMs)]);
  }

  /** For the first second, only this node is a member. */
  async startCorosync(): Promise<void> {
    const members = this.#members;
    this.#lives += 1;
    this.#life = this.#lives;
    this.#members = [1];
    await this.apply(this.#connect());
    await this.pass(1_000);
    await this.setMembers(members);
  }

  async pass(ms: number): Promise<void> {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      this.nowMs += 1_000;
      mock.timers.tick(1_000);
      await settled();
      const isUp = this.#life !== undefined;
      await this.apply([isUp ? poll(this.nowMs, this.#members) : disconnected(this.nowMs)]);
      if (this.nowMs % SAVE_INTERVAL_MS === 0) this.#write();
    }
  }

  /** Additional events. */
  async apply(events: readonly CorosyncEvent[]): Promise<void> {
    this.#exporter?.store.apply(events);
    await settled();
  }

  [Symbol.dispose](): void {
    this.killExporter();
    mock.timers.reset();
  }

  #connect(): readonly CorosyncEvent[] {
    if (this.#life === undefined) return [disconnected(this.nowMs)];
    return [
      connected(this.nowMs, `boot/${this.#life}`),
      ...membership(this.nowMs, this.#members),
      { ...cmap(this.nowMs), config: config([1, 2, 3], this.#clusterName) },
    ];
  }

  #write(isStopping = false): void {
    if (this.#exporter === undefined) return;
    const { store, pager } = this.#exporter;
    const saved = { state: toSavedState(store.state(), at(this.nowMs), isStopping), alert: pager.saved() };
    const text = JSON.stringify(saved);
    this.#journal = [...this.#journal.slice(-10), { ms: this.nowMs, text }];
  }
}
