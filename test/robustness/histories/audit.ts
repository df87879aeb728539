// Applies the judge to the soak: real corosync and exporters, a real webhook and a real Alertmanager.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { Cluster } from "../../../lab/cluster.ts";
import { type Fault, inflict } from "../soak/faults.ts";
import type { Witness } from "../soak/witness.ts";
import { ENDS_WITHIN_MS, judge, PAGES_WITHIN_MS, TOLD_WITHIN_MS, type Violation } from "./judge.ts";
import { startReceivers } from "./real-receivers.ts";
import { type Condition, describeRecording, type Moment, type NodeFacts } from "./recording.ts";

interface Audit extends Disposable {
  /** For each exporter. */
  readonly flags: readonly string[];
  /** Call when the cluster has settled for the first time. */
  readonly watch: (witnesses: readonly Witness[]) => void;
  /** Adds what the soak's short faults lack: outages of receivers, faults that last, and time for alerts to end. */
  readonly afterRound: () => Promise<void>;
  /** Takes minutes, because every alert has to end. */
  readonly finish: () => Promise<Verdict>;
}

interface Verdict {
  readonly wrong: readonly string[];
  readonly summary: string;
}

/** To find out how a violation came about. */
const HISTORY_FILE = "build/soak-history.txt";
const SAMPLE_MS = 100;
/** For corosync to notice that a fault has begun or ended. */
const MARGIN_MS = 15_000;
/** The soak freezes exporters, which the recording does not show, so these rules cannot be judged. */
const TO_THE_SECOND: readonly Violation["rule"][] = ["urgent means now", "nothing urgent about a node that works"];
const ROUNDS_PER_CYCLE = 60;

export async function startAudit(cluster: Cluster): Promise<Audit> {
  const startMs = performance.now();
  const nowMs = () => performance.now() - startMs;
  const receivers = await startReceivers(cluster, nowMs);
  const moments: Moment[] = [];
  let witnesses: readonly Witness[] = [];
  let timer: NodeJS.Timeout | undefined;
  let hasFailure = true;
  let crashed: Witness | undefined;
  let rounds = 0;

  function sample(): void {
    const nodes = witnesses.map((each, index) => factsOf(each, index + 1, each === crashed));
    const facts = { nodes, failing: receivers.failing(), isQnetdDown: false, hasFailure };
    if (!isDeepStrictEqual({ ...moments.at(-1), ms: 0 }, { ...facts, ms: 0 })) moments.push({ ...facts, ms: nowMs() });
  }

  function hit(kind: Fault["kind"], nodeId: number, durationMs: number, delayMs = 0): Promise<void> {
    const witness = witnesses[nodeId - 1] ?? assert.fail();
    return inflict({ kind, nodeId, delayMs, durationMs }, witness);
  }

  /** One node starts without quorum and corosync crashes on another, while the receivers fail at first. */
  async function lastingFaults(): Promise<void> {
    const durationMs = TOLD_WITHIN_MS + 2 * MARGIN_MS;
    await receivers.fail("rejects");
    crashed = witnesses[2];
    await Promise.all([
      hit("kill corosync", 3, durationMs),
      hit("restart corosync", 4, MARGIN_MS / 2),
      hit("cut", 4, durationMs, MARGIN_MS / 5),
      sleep(MARGIN_MS).then(receivers.repair),
    ]);
    crashed = undefined;
  }

  return {
    flags: receivers.flags,
    watch(all) {
      witnesses = all;
      sample();
      timer = setInterval(sample, SAMPLE_MS);
    },
    async afterRound() {
      rounds += 1;
      await receivers.repair();
      if (rounds % ROUNDS_PER_CYCLE === 9) await lastingFaults();
      // The next faults come about when alerts are due to resolve.
      else if (rounds % 8 === 0) await sleep(22_000 + (rounds % 13) * 1_000);
      else if (rounds % 8 === 2) await receivers.fail("hangs");
      else if (rounds % 8 === 5) await receivers.fail("rejects");
    },
    async finish() {
      await receivers.repair();
      hasFailure = false;
      await sleep(ENDS_WITHIN_MS + MARGIN_MS);
      hasFailure = true;
      await hit("cut", witnesses.length, PAGES_WITHIN_MS + MARGIN_MS);
      const { told } = receivers;
      const recording = { moments, receivers: told, holdups: [], endMs: nowMs() };
      await writeFile(HISTORY_FILE, describeRecording(recording));
      const violations = judge(recording).filter(({ rule }) => !TO_THE_SECOND.includes(rule));
      return {
        wrong: violations.map(({ rule, text }) => `${rule}: ${text}`),
        summary: told.map(({ name, words }) => `${words.length} notifications by ${name}`).join(", "),
      };
    },
    [Symbol.dispose]() {
      clearInterval(timer);
      receivers[Symbol.dispose]();
    },
  };
}

function factsOf({ declared, exporter }: Witness, nodeId: number, hasCrashed: boolean): NodeFacts {
  const { quorate, members = [nodeId] } = declared.at(-1) ?? {};
  const absent: Condition = hasCrashed ? "crashed" : "stopped";
  const running: Condition = quorate ? "works" : "no quorum";
  return {
    corosync: quorate === undefined ? absent : running,
    members: [...members].sort((a, b) => a - b),
    exporter: exporter.service.pid,
    isExporterBlind: false,
    isExporterKilled: false,
    isUnplugged: false,
    hasHangingRequests: false,
    hasReceivers: true,
    isDiskFull: false,
    isClockWrong: false,
    isRemoved: false,
    isReplaced: false,
  };
}
