// One node whose corosync runs with the configurations that a test gives it. It has the real store, pager and saved
// state, and one receiver of each kind.
import assert from "node:assert/strict";
import type { Notification } from "../../../lab/monitoring.ts";
import { createPager, type Pager } from "../../../src/alerting/delivery/pager.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { parseSavedState, type SavedParts } from "../../../src/journal/saved-state.ts";
import type { HttpRequest } from "../../../src/net/client.ts";
import type { ClusterConfig } from "../../../src/state/cmap/cluster-config.ts";
import { type CorosyncEvent, DEAD, MEMBER, type NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { toSavedState } from "../../../src/state/quorum/state.ts";
import { createStore, type Store } from "../../../src/state/store.ts";
import { EPOCH_MS, startClock } from "../../helpers/clock.ts";
import { config, started } from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { type Posted, respond } from "../../robustness/histories/receivers.ts";

export interface ConfiguredNode extends Disposable {
  /** What the webhook has got, as "STATUS ALERT CLUSTER/NODE". */
  readonly webhook: readonly string[];
  /** The descriptions of all alerts that the webhook or Alertmanager has got. */
  readonly descriptions: readonly string[];
  /** What the phone has got, as "TITLE | BODY". */
  readonly phone: readonly string[];
  readonly heartbeats: () => number;
  /** The alerts that fire in Alertmanager now, as "ALERT CLUSTER/NODE". */
  readonly openInAlertmanager: () => readonly string[];
  /** The same alerts, as the node has sent them. */
  readonly alertsInAlertmanager: () => readonly Posted[];
  readonly pager: () => Pager;
  /** A new corosync process starts. By default, all its nodes are members. */
  readonly start: (next: ClusterConfig, members?: readonly number[]) => Promise<void>;
  /** From now on, only votequorum answers. */
  readonly silenceCmap: () => void;
  readonly reload: (next: ClusterConfig) => Promise<void>;
  /** These are the members from now on. The others have vanished, or were stopped cleanly. */
  readonly form: (members: readonly number[], others?: "vanished" | "stopped") => Promise<void>;
  readonly end: (how: "stop" | "crash") => Promise<void>;
  readonly deleteConf: () => Promise<void>;
  readonly restartExporter: () => Promise<void>;
  /** The host is reset, and boots without corosync. */
  readonly reset: () => Promise<void>;
  readonly setAlertmanagerDown: (isDown: boolean) => void;
  readonly wait: (seconds: number) => Promise<void>;
}

/** `names` has the name of each node by its ID. Two nodes have two_node, as pcs sets it. */
export function clusterOf(clusterName: string, names: Readonly<Record<number, string>>, own: string): ClusterConfig {
  const nodes = Object.entries(names).map(([id, name]) => ({ nodeId: Number(id), name, votes: 1, addresses: [name] }));
  return { ...config([], clusterName), nodes, ownNodeId: nodes.find(({ name }) => name === own)?.nodeId };
}

/** As in the corosync.conf of Debian 12 and 13. */
export const stockCluster: ClusterConfig = {
  ...config([], "debian"),
  nodes: [{ nodeId: 1, name: "node1", votes: 1, addresses: ["127.0.0.1"] }],
};

const receivers = {
  alertmanagers: [alertmanagerFromUrl("http://alertmanager") ?? assert.fail()],
  webhooks: [webhookUrlFormat.parse("http://webhook/") ?? assert.fail()],
  heartbeats: [webhookUrlFormat.parse("http://heartbeat/") ?? assert.fail()],
  notifiers: [notifyUrlFormat.parse("ntfy+http://phone/topic") ?? assert.fail()],
  externalLabels: {},
};

const POLL_MS = 2_000;

/** The node has been healthy for some minutes. It replaces `setTimeout`, so only one test at a time can use it. */
export async function startConfiguredNode(first: ClusterConfig): Promise<ConfiguredNode> {
  const clock = startClock();
  const now = () => ({ realtimeMs: EPOCH_MS + clock.nowMs(), monotonicMs: clock.nowMs() });
  const [webhook, descriptions, phone]: [string[], string[], string[]] = [[], [], []];
  const posted = new Map<string, Posted>();
  let heartbeats = 0;
  let isAlertmanagerDown = false;
  let running = first;
  let members: readonly number[] = [];
  let corosync: "running" | "stop" | "crash" = "stop";
  let hasConf = true;
  let isTokenLost = false;
  let isCmapSilent = false;
  let [boots, lives, processes] = [0, 0, 0];
  let exporter = startExporter({});

  function firing(): readonly Posted[] {
    return [...posted.values()].filter(({ endsAt }) => Date.parse(endsAt) > now().realtimeMs);
  }

  function receive({ url, headers = {}, body = "[]" }: HttpRequest): string {
    const { hostname, searchParams } = new URL(url);
    if (hostname === "heartbeat") heartbeats += 1;
    if (hostname === "phone") phone.push(`${headers["Title"] ?? ""} | ${body}`);
    if (hostname === "webhook") {
      for (const { status, labels, annotations } of (JSON.parse(body) as Notification).alerts) {
        webhook.push(`${status} ${nameOf(labels)}`);
        descriptions.push(annotations["description"] ?? "");
      }
    }
    if (hostname !== "alertmanager") return '{"id":"1","event":"message"}';
    if (isAlertmanagerDown) throw new Error("connection refused");
    for (const alert of JSON.parse(body) as Posted[]) {
      posted.set(nameOf(alert.labels), alert);
      descriptions.push(alert.annotations["description"] ?? "");
    }
    const matches = ({ labels }: Posted) =>
      searchParams.getAll("filter").every((each) => Object.entries(labels).some(([k, v]) => each === `${k}="${v}"`));
    return JSON.stringify(firing().filter(matches));
  }

  function startExporter(journal: SavedParts): { readonly store: Store; readonly pager: Pager } {
    const process = ++processes;
    const store = createStore({ ...started(0, `boot${boots}`), countedUntil: now() });
    const send = async (request: HttpRequest) => respond({ text: process === processes ? receive(request) : "" });
    const pager = createPager(receivers, { ...realDeps, now, createClient: () => send });
    store.subscribe((changes, state) => {
      pager.update(
        changes.map((change) => (change.kind === "node-left" ? { ...change, isTokenLost } : change)),
        state,
      );
    });
    pager.restore(journal.alert, { isStale: false });
    store.restore(parseSavedState(journal.state, { isStale: false }));
    return { store, pager };
  }

  function replaceExporter(isStopping: boolean): void {
    const { store, pager } = exporter;
    const journal = JSON.stringify({ state: toSavedState(store.state(), now(), isStopping), alert: pager.saved() });
    exporter = startExporter(JSON.parse(journal) as SavedParts);
    void pager.close();
  }

  const neededVotes = () => (running.nodes.length === 2 ? 1 : Math.floor(running.nodes.length / 2) + 1);

  function infoOf(nodeId: number): NodeInfo {
    const { length } = running.nodes;
    return {
      nodeId,
      state: members.includes(nodeId) ? MEMBER : DEAD,
      votes: 1,
      expectedVotes: length,
      highestExpected: length,
      totalVotes: members.length,
      quorum: neededVotes(),
      qdeviceVotes: 0,
      flags: (members.length >= neededVotes() ? flagBits.quorate : 0) | (length === 2 ? flagBits.two_node : 0),
    };
  }

  function answer(): CorosyncEvent {
    const at = now();
    if (corosync === "running") {
      const { ownNodeId = 1, nodes } = running;
      const others = nodes.filter(({ nodeId }) => nodeId !== ownNodeId).map(({ nodeId }) => infoOf(nodeId));
      return { kind: "poll", at, askedAt: at, nodes: [infoOf(ownNodeId), ...others] };
    }
    const installation = { isContainer: false, hasProgram: true, conf: hasConf ? "present" : "missing" } as const;
    const failure = { call: "votequorum_initialize", code: "CS_ERR_LIBRARY" };
    return { kind: "disconnected", at, ...failure, hasPidFile: corosync === "crash", installation };
  }

  function sync(): readonly CorosyncEvent[] {
    return [
      { kind: "nodelist", at: now(), ringNodeId: members[0] ?? 1, members },
      { kind: "quorum", at: now(), quorate: members.length >= neededVotes() },
      answer(),
    ];
  }

  const read = (): CorosyncEvent =>
    isCmapSilent ? { kind: "cmap-timeout", at: now() } : { kind: "cmap", at: now(), config: running, stats: undefined };

  /** Each event is a batch of its own, so that the pager also sees the states between them. */
  async function play(...events: readonly CorosyncEvent[]): Promise<void> {
    for (const event of events) exporter.store.apply([event]);
    await clock.runUntil(clock.nowMs());
  }

  function connect(): Promise<void> {
    if (corosync !== "running") return play(answer());
    const at = now();
    const connected = { kind: "connected", at, life: `life${lives}`, hasPidFile: true } as const;
    return play(connected, { kind: "conf-checked", at, isPresent: true }, ...sync(), read());
  }

  const node: ConfiguredNode = {
    webhook,
    descriptions,
    phone,
    heartbeats: () => heartbeats,
    openInAlertmanager: () => firing().map(({ labels }) => nameOf(labels)),
    alertsInAlertmanager: firing,
    pager: () => exporter.pager,
    start(next, nodeIds = next.nodes.map(({ nodeId }) => nodeId)) {
      [running, members, corosync, hasConf] = [next, nodeIds, "running", true];
      lives += 1;
      return connect();
    },
    silenceCmap() {
      isCmapSilent = true;
    },
    reload(next) {
      running = next;
      return play(answer(), read());
    },
    form(nodeIds, others = "vanished") {
      members = nodeIds;
      isTokenLost = others === "vanished";
      return play(...sync());
    },
    end(how) {
      corosync = how;
      return play(answer());
    },
    deleteConf() {
      hasConf = false;
      return play(answer());
    },
    restartExporter() {
      replaceExporter(true);
      return connect();
    },
    reset() {
      corosync = "stop";
      boots += 1;
      replaceExporter(false);
      return connect();
    },
    setAlertmanagerDown(isDown) {
      isAlertmanagerDown = isDown;
    },
    async wait(seconds) {
      for (let ms = 0; ms < seconds * 1_000; ms += POLL_MS) {
        await clock.runUntil(clock.nowMs() + POLL_MS);
        await play(answer());
      }
    },
    [Symbol.dispose]: () => clock[Symbol.dispose](),
  };
  await node.start(first);
  await node.wait(150);
  return node;
}

function nameOf({ alertname = "", cluster_name = "", node_name = "" }: Posted["labels"]): string {
  return `${alertname} ${cluster_name}/${node_name}`;
}
