// Connects the simulated ring, hosts and receivers, and records what holds at each moment.
import assert from "node:assert/strict";
import type { HttpRequest, HttpResponse } from "../../src/net/client.ts";
import type { Pager, PagerDeps } from "../../src/alerting/delivery/pager.ts";
import { simulateClient } from "./client.ts";
import type { Clock } from "./clock.ts";
import { type FaultKind, isFailure, type Outage, outages } from "./history.ts";
import { type Exporter, simulateHost } from "./host.ts";
import { exchange, type SimulatedReceiver } from "./receivers.ts";
import type { Moment, NodeFacts, Recording } from "./recording.ts";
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

/** The receivers, and a pager that sends to them. */
export type Setup = (surroundings: Surroundings) => {
  readonly receivers: readonly SimulatedReceiver[];
  readonly createPager: (nodeId: number, deps: PagerDeps) => Pager;
};

export interface World {
  /** From now on exactly these faults hold. */
  readonly inject: (faults: readonly ActiveFault[]) => void;
  readonly poll: () => void;
  readonly recording: () => Recording;
}

export function createWorld(layout: Layout, clock: Clock, setup: Setup): World {
  const moments: Moment[] = [];
  let active: readonly ActiveFault[] = [];
  const ring = simulateRing(layout, clock, ({ nodeId }, news) => {
    hosts[nodeId - 1]?.tell(news);
    record();
  });
  const { receivers, createPager } = setup({
    clock,
    exporterOf,
    isUnplugged,
    canReach: (from, to) =>
      ring.nodes[from - 1]?.circumstances.segment ===
      ring.nodes[to - 1]?.circumstances.segment,
  });
  const hosts = ring.nodes.map((node) =>
    simulateHost({
      clock,
      connect: () => simulateClient(layout, node),
      send: (request) => send(request, node.nodeId),
      createPager: (deps) => createPager(node.nodeId, deps),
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

  function outageOf(receiver: SimulatedReceiver): Outage | undefined {
    const kinds = kindsOf(
      active,
      receivers.indexOf(receiver),
      receivers.length,
    );
    return outages.find((outage) => kinds.includes(outage));
  }

  function send(request: HttpRequest, nodeId: number): Promise<HttpResponse> {
    const receiver =
      receivers.find(({ name }) => request.url.includes(`//${name}`)) ??
      assert.fail(request.url);
    const outage = isUnplugged(nodeId) ? "refuses" : outageOf(receiver);
    return exchange(request, nodeId, receiver, outage);
  }

  function factsOf(node: Corosync): NodeFacts {
    const kinds = faultsOf(node.nodeId);
    const { isDiskFull, clockOffsetMs } = onHost(kinds);
    return {
      corosync: conditionOf(node),
      members: isRunning(node) ? node.members : [node.nodeId],
      exporter: exporterOf(node.nodeId)?.pid,
      isExporterKilled: kinds.includes("kill exporter"),
      isUnplugged: kinds.includes("unplug"),
      isDiskFull,
      isClockWrong: clockOffsetMs !== 0,
    };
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
        throttling: receivers
          .filter((each) => outageOf(each) === "answers 429")
          .map(({ name }) => name),
        isQnetdDown: active.some(({ kind }) => kind === "stop qnetd"),
        hasFailure: active.some(({ kind }) => isFailure(kind)),
      });
    });
  }

  return {
    inject(faults) {
      active = faults;
      for (const receiver of receivers)
        if (outageOf(receiver) === "restarts") receiver.restart?.();
      for (const [index, host] of hosts.entries())
        host.set(onHost(faultsOf(index + 1)));
      ring.set(
        (nodeId) => onCorosync(faultsOf(nodeId), nodeId),
        active.every(({ kind }) => kind !== "stop qnetd"),
      );
      record();
    },
    poll() {
      for (const host of hosts) host.tell("poll");
    },
    recording: () => ({
      moments,
      receivers: receivers.flatMap(({ told }) => told ?? []),
      endMs: clock.nowMs(),
    }),
  };
}
