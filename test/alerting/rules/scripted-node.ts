// A node of a cluster of three whose corosync does what a test says, with the real state and rules.
import assert from "node:assert/strict";
import { type Alert, isOpen, alertKey } from "../../../src/alerting/rules/alert.ts";
import { evaluateAlerts, markAlertAccepted, emptyEvaluation } from "../../../src/alerting/rules/evaluation.ts";
import { routeOfAlert } from "../../../src/alerting/rules/routes.ts";
import { restoreEvaluation, saveEvaluation } from "../../../src/alerting/rules/saved.ts";
import type { ClusterConfig } from "../../../src/state/cmap/cluster-config.ts";
import { applyCorosyncEvent } from "../../../src/state/quorum/apply.ts";
import type { Change } from "../../../src/state/quorum/change.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { resumeFromSavedState } from "../../../src/state/quorum/state.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import {
  at,
  cmap,
  config,
  connected,
  disconnected,
  nodelist,
  poll,
  quorum,
  saved,
  started,
} from "../../helpers/events.ts";
import { knowsNoCause } from "./explainers.ts";

export const ALL = [1, 2, 3];
export const LOSS = "CorosyncQuorumLost";
export const STUCK = "CorosyncMembershipStuck";
export const RESET = "CorosyncNodeReset";
export const VANISHED = "CorosyncPeerVanished/3";
export const ABSENT = "CorosyncNodeLost/3";
export const DEVICE = "CorosyncQdeviceNotVoting";

interface Setup {
  readonly ownId?: number;
  /** Flags of votequorum that all nodes have. */
  readonly flags?: number;
  readonly settings?: Partial<ClusterConfig>;
  readonly facts?: Partial<Parameters<typeof evaluateAlerts>[1]>;
}

/** The node has been healthy for a minute, and the time is 08:00:00 UTC. */
export function scriptedNode(initial: Setup = {}) {
  let setup = initial;
  let ms = 0;
  let starts = 0;
  let members: readonly number[] = ALL;
  let corosync: "running" | "stopped" | "crashed" | "frozen" = "running";
  let state = started(0);
  let evaluation = emptyEvaluation;
  const resolvedKeys: string[] = [];

  function update(changes: readonly Change[]): void {
    const result = evaluateAlerts(evaluation, {
      externalLabels: {},
      hasAlertmanagers: true,
      explainer: knowsNoCause,
      ...setup.facts,
      changes,
      state,
      quorum: currentQuorumState(state, at(ms)),
      now: at(ms),
    });
    ({ evaluation } = result);
    resolvedKeys.push(...result.resolved.map(alertKey));
  }

  /** Moves the clock to each event. @param isTokenLost for the nodes that leave in these events */
  function play(events: readonly CorosyncEvent[], isTokenLost = false): void {
    for (const event of events) {
      ms = Math.max(ms, event.at.monotonicMs);
      const applied = applyCorosyncEvent(state, event);
      ({ state } = applied);
      update(applied.changes.map((change) => (change.kind === "node-left" ? { ...change, isTokenLost } : change)));
    }
  }

  /** What a poll brings now. */
  function answer(): CorosyncEvent {
    if (corosync === "frozen") return { kind: "timeout", at: at(ms) };
    if (corosync !== "running") return { ...disconnected(ms), hasPidFile: corosync === "crashed" };
    const { ownId = 1, flags = 0 } = setup;
    const event = poll(ms, members);
    const infos = event.nodes.map((info) => ({ ...info, flags: info.flags | flags }));
    const own = infos[ownId - 1] ?? assert.fail();
    return { ...event, nodes: [own, ...infos.filter((info) => info !== own)] };
  }

  function form(nodeIds: readonly number[], isTokenLost = false): void {
    members = nodeIds;
    play([nodelist(ms, members), quorum(ms, members.length > 1), answer()], isTokenLost);
  }

  function configure(changed: Setup): void {
    setup = { ...setup, ...changed };
    const settings = { ...config(ALL), ownNodeId: setup.ownId ?? 1, ...setup.settings };
    play([{ ...cmap(ms), config: settings }, answer()]);
  }

  function connect(nodeIds: readonly number[], sinceMs = ms): void {
    corosync = "running";
    play([connected(sinceMs, `corosync/${starts}`)]);
    form(nodeIds);
    configure({});
  }

  function saveAndRestoreAlerts(): void {
    const json = JSON.stringify(saveEvaluation(evaluation));
    evaluation = restoreEvaluation(JSON.parse(json), at(ms));
  }

  function startExporter(bootId: string, wasStopped: boolean): void {
    const resumed = resumeFromSavedState(started(ms, bootId), saved(state, ms, wasStopped));
    ({ state } = resumed);
    saveAndRestoreAlerts();
    update(resumed.changes);
  }

  function alert(key: string): Alert {
    return evaluation.alerts.find((each) => alertKey(each) === key) ?? assert.fail(`no ${key}`);
  }

  connect(ALL, -60_000);
  return {
    /** These are the members from now on. The others have stopped cleanly. */
    form: (nodeIds: readonly number[]) => form(nodeIds),
    /** The same, but the others have vanished with the token. */
    cutTo: (nodeIds: readonly number[]) => form(nodeIds, true),
    /** A sync begins, and lasts until the next `form`. */
    hangInSync: () => play([nodelist(ms, members)]),
    configure,
    play,
    saveAndRestoreAlerts,
    setCorosync(condition: typeof corosync): void {
      corosync = condition;
      play([answer()]);
    },
    startCorosync(nodeIds: readonly number[]): void {
      starts += 1;
      connect(nodeIds);
    },
    restartExporter(): void {
      startExporter(state.bootId, true);
      connect(members);
    },
    /** The host boots, and corosync does not run yet. */
    bootAfter(end: "reset" | "shutdown"): void {
      corosync = "stopped";
      startExporter(`${state.bootId}+`, end === "shutdown");
    },
    /** Polls every 2 seconds, or ten times in a wait of minutes. */
    wait(seconds: number): void {
      const endMs = ms + seconds * 1_000;
      const stepMs = seconds > 60 ? seconds * 100 : 2_000;
      while (ms < endMs) {
        ms = Math.min(endMs, ms + stepMs);
        play([answer()]);
      }
    },
    /** As if an Alertmanager had accepted the alert. */
    accept(key: string): void {
      evaluation = markAlertAccepted(evaluation, key, alert(key).text?.labels ?? assert.fail());
    },
    alert,
    resolvedKeys,
    now: () => at(ms),
    state: () => state,
    evaluation: () => evaluation,
    open: () => evaluation.alerts.filter(isOpen).map(alertKey),
    phase: (key: string) => alert(key).phase.kind,
    description: (key: string) => alert(key).text?.annotations.description ?? "",
    route: (key: string) => routeOfAlert(alert(key), evaluation.routes),
  };
}
