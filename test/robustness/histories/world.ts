// Connects the simulated ring, hosts and receivers, and records what holds at each moment.
import assert from "node:assert/strict";
import type { HttpRequest, HttpResponse } from "../../../src/net/client.ts";
import { createPager, type PagerDeps } from "../../../src/alerting/delivery/pager.ts";
import type { PeerStatus } from "../../../src/alerting/delivery/can-page.ts";
import type { ReceiversConfig } from "../../../src/config/receivers/receivers-file.ts";
import { hasFlag } from "../../../src/state/quorum/flags.ts";
import { simulateClient } from "./client.ts";
import type { Clock } from "../../helpers/clock.ts";
import { type FaultKind, isFailure, type Outage, outages } from "./history.ts";
import { type Exporter, simulateHost, statusOf } from "./host.ts";
import { exchange, type SimulatedReceiver } from "./receivers.ts";
import type { Holdup, ModelFacts, Moment, NodeFacts, Recording } from "./recording.ts";
import { conditionOf, type Corosync, isRunning, simulateRing } from "./ring.ts";
import { type ActiveFault, kindsOf, onCorosync, onHost } from "./schedule.ts";
import type { Layout } from "./votes.ts";

export interface Surroundings {
  readonly clock: Clock;
  /** undefined while it does not run. */
  readonly exporterOf: (nodeId: number) => Exporter | undefined;
  readonly isUnplugged: (nodeId: number) => boolean;
  /** Whether two nodes reach each other on corosync's network. */
  readonly canReach: (from: number, to: number) => boolean;
}

/** The receivers, and what the pagers need to send to them. */
export type Setup = (surroundings: Surroundings) => {
  readonly receivers: readonly SimulatedReceiver[];
  readonly config: ReceiversConfig;
  /** Replaces dependencies of one pager. */
  readonly depsOf?: (nodeId: number, deps: PagerDeps) => Partial<PagerDeps>;
};

export interface World {
  /** From now on exactly these faults hold. */
  readonly inject: (faults: readonly ActiveFault[]) => void;
  readonly poll: () => void;
  readonly recording: () => Recording;
}

const holdupKinds: Readonly<Partial<Record<Outage, Holdup["kind"]>>> = {
  hangs: "no answer",
  swallows: "no answer",
  "answers 429": "Retry-After",
};

export function createWorld(layout: Layout, clock: Clock, setup: Setup): World {
  const moments: Moment[] = [];
  const holdups: Holdup[] = [];
  let active: readonly ActiveFault[] = [];
  const ring = simulateRing(layout, clock, ({ nodeId }, news) => {
    hosts[nodeId - 1]?.tell(news);
    record();
  });
  const { receivers, config, depsOf } = setup({
    clock,
    exporterOf,
    isUnplugged,
    canReach: (from, to) => ring.nodes[from - 1]?.circumstances.segment === ring.nodes[to - 1]?.circumstances.segment,
  });
  const hosts = ring.nodes.map((node) =>
    simulateHost({
      clock,
      connect: () => simulateClient(layout, node),
      send: (request) => send(request, node.nodeId),
      config,
      createPager(inForce, ofHost) {
        const deps: PagerDeps = { ...ofHost, askStatus: (peerId) => askStatus(node.nodeId, peerId) };
        return createPager(inForce, { ...deps, ...depsOf?.(node.nodeId, deps) });
      },
    }),
  );
  let isRecordDue = false;

  function exporterOf(nodeId: number): Exporter | undefined {
    return hosts[nodeId - 1]?.exporter();
  }

  function faultsOf(nodeId: number): readonly FaultKind[] {
    return kindsOf(active, nodeId - 1, layout.nodes);
  }

  function isUnplugged(nodeId: number): boolean {
    return faultsOf(nodeId).includes("unplug");
  }

  function askStatus(from: number, to: number): Promise<PeerStatus> {
    const exporter = exporterOf(to);
    if (exporter === undefined || isUnplugged(from) || isUnplugged(to))
      return Promise.reject(new Error("connection refused"));
    const { pager } = exporter;
    const { quorum, findings, downReason } = statusOf(exporter);
    return Promise.resolve({
      quorum,
      up: isRunning(ring.nodes[to - 1] ?? assert.fail()) && !faultsOf(to).includes("blind exporter"),
      ...(downReason && { downReason }),
      findings,
      receivers: pager.receivers(),
      watchesPeers: pager.watchesPeers(),
    });
  }

  function outageOf(receiver: SimulatedReceiver): Outage | undefined {
    const kinds = kindsOf(active, receivers.indexOf(receiver), receivers.length);
    return outages.find((outage) => kinds.includes(outage));
  }

  function send(request: HttpRequest, nodeId: number): Promise<HttpResponse> {
    const receiver = receivers.find(({ name }) => request.url.includes(`//${name}`)) ?? assert.fail(request.url);
    const unlessUnplugged = faultsOf(nodeId).includes("requests hang") ? "hangs" : outageOf(receiver);
    const outage = isUnplugged(nodeId) ? "refuses" : unlessUnplugged;
    const kind = outage && holdupKinds[outage];
    if (kind !== undefined) holdups.push({ ms: clock.nowMs(), sender: nodeId, receiver: receiver.name, kind });
    return exchange(request, nodeId, receiver, outage);
  }

  function factsOf(node: Corosync): NodeFacts {
    const kinds = faultsOf(node.nodeId);
    const { isRefusedByCorosync, isDiskFull, clockOffsetMs } = onHost(kinds);
    const pid = exporterOf(node.nodeId)?.pid;
    return {
      corosync: conditionOf(node),
      members: isRunning(node) ? node.members : [node.nodeId],
      exporter: isRefusedByCorosync ? undefined : pid,
      isExporterBlind: isRefusedByCorosync && pid !== undefined,
      isExporterKilled: kinds.includes("kill exporter"),
      isUnplugged: kinds.includes("unplug"),
      hasHangingRequests: kinds.includes("requests hang"),
      hasReceivers: !kinds.includes("broken file"),
      isDiskFull,
      isClockWrong: clockOffsetMs !== 0,
      isRemoved: kinds.includes("remove"),
      isReplaced: kinds.includes("replace"),
      model: modelFacts(node, kinds),
    };
  }

  function harmsCluster({ kind, targets }: ActiveFault): boolean {
    const isListed = (target: number) => !faultsOf((target % layout.nodes) + 1).includes("remove");
    return isFailure(kind) && (kind === "stop qnetd" || targets.some(isListed));
  }

  /** Once all nodes have changed. */
  function record(): void {
    if (isRecordDue) return;
    isRecordDue = true;
    queueMicrotask(() => {
      isRecordDue = false;
      moments.push({
        ms: clock.nowMs(),
        nodes: ring.nodes.map(factsOf),
        failing: receivers.filter(outageOf).map(({ name }) => name),
        isQnetdDown: active.some(({ kind }) => kind === "stop qnetd"),
        hasFailure: active.some(harmsCluster),
      });
    });
  }

  return {
    inject(faults) {
      const blind = ring.nodes.filter(({ nodeId }) => faultsOf(nodeId).includes("blind exporter"));
      const exportersBefore = hosts.map((host) => host.exporter());
      active = faults;
      for (const receiver of receivers) if (outageOf(receiver) === "restarts") receiver.restart?.();
      for (const [index, host] of hosts.entries()) host.set(onHost(faultsOf(index + 1)));
      ring.set(
        (nodeId) => onCorosync(faultsOf(nodeId), nodeId),
        active.every(({ kind }) => kind !== "stop qnetd"),
      );
      // A new exporter connects at once, and one that was refused keeps trying.
      for (const host of hosts) if (!exportersBefore.includes(host.exporter())) host.tell("poll");
      for (const { nodeId } of blind) hosts[nodeId - 1]?.tell("poll");
      record();
    },
    poll() {
      for (const host of hosts) host.tell("poll");
    },
    recording: () => ({
      moments,
      receivers: receivers.flatMap(({ told }) => told ?? []),
      holdups,
      endMs: clock.nowMs(),
    }),
  };
}

function modelFacts(node: Corosync, kinds: readonly FaultKind[]): ModelFacts {
  const { totalVotes, expectedVotes, quorum, flags } = node.votes.infos[node.nodeId - 1] ?? assert.fail();
  const unlessReset = kinds.includes("shut down") ? "shut down" : "on";
  return {
    host: kinds.includes("power off") ? "reset" : unlessReset,
    isQuorate: isRunning(node) && node.isQuorate,
    hasEnoughVotes: isRunning(node) && node.votes.isQuorate,
    isTokenLost: isRunning(node) && node.tokenAwaySinceMs !== undefined,
    hasQdeviceVote: isRunning(node) && hasFlag(flags, "qdevice_cast_vote"),
    isForced: kinds.includes("force quorum"),
    votes: { total: totalVotes, expected: expectedVotes, needed: quorum },
  };
}
