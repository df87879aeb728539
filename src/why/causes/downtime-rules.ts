// Decides the cause of an exit, hang, pause or reboot in a node's own journal, whether or not others dropped the node.
import type { Group } from "../../groups.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import { pauseOverestimateMs, maxRejoinDelayMs, tokenHoldMs } from "../clocks/timers.ts";
import { periodLengthMs } from "../periods.ts";
import { shutdownAfter, wasRunningAndRecording, wereInDifferentPartitions } from "../timeline/lookups.ts";
import {
  type Downtime,
  type DowntimeKind,
  hasKnownTime,
  type TokenStall,
  type Timeline,
} from "../timeline/timeline.ts";
import { RESET_TIME_TOLERANCE_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import {
  type LeaveMessageStatus,
  leaveMessageIfDropped,
  leaveMessageIfNotDropped,
  partitionPeersOf,
} from "./announcement.ts";
import { createFaultByRules, type RuleTable } from "./decide.ts";
import { type NodeDeparture, departureExtent } from "./departure.ts";
import { estimateDowntimeStartMs, type FaultExtent, faultExtentOf } from "./extent.ts";
import type { Fault } from "./fault.ts";

interface DowntimeEvidence {
  readonly record: DowntimeKind;
  readonly isDropped: boolean;
  /**
   * Whether another node's journal contradicts the downtime. It does if that node kept the supposedly down node as a
   * member, without a stall, for much longer than corosync needs to drop a node.
   */
  readonly isContradicted: boolean;
  /**
   * For an exit, whether corosync left its PID file behind, as in a crash. Undefined if the exporter could not tell.
   */
  readonly hasCrashed?: boolean | undefined;
  /** For an exit, whether corosync announced it to the other nodes. */
  readonly announcement?: LeaveMessageStatus;
  /** For an exit, whether a clean shutdown of the host followed at once. */
  readonly isBeforeShutdown?: boolean;
  /**
   * For a reboot whose shutdown the exporter did not see, whether other nodes stalled or were reset during the
   * downtime.
   */
  readonly hadOthersTrouble?: boolean;
  /** The downtimes that were ruled out, which are kept only for `--debug`. */
  readonly ruledOut?: readonly string[];
}

const downtimeRules: RuleTable<DowntimeEvidence> = {
  rules: [
    {
      name: "contradicted-by-others",
      when: ({ isContradicted }) => isContradicted,
      cause: "vanished",
      uncertainty: "not-missed",
    },
    { name: "host-reset", when: ({ record }) => record === "reset", cause: "reset" },
    { name: "host-shut-down", when: ({ record }) => record === "shut-down", cause: "shut-down" },
    {
      // The exporter was stopped before the reboot, as in a clean shutdown. But other nodes stalled or were reset,
      // which a clean shutdown does not cause. The host may have failed after its exporter was stopped, so the cause is
      // unknown.
      name: "unseen-reboot-with-trouble",
      when: ({ hadOthersTrouble }) => hadOthersTrouble === true,
      cause: "vanished",
    },
    { name: "unseen-reboot", when: ({ record }) => record === "rebooted", cause: "shut-down" },
    { name: "corosync-hung", when: ({ record }) => record === "hung", cause: "hung" },
    { name: "corosync-paused", when: ({ record }) => record === "paused", cause: "paused" },
    // The remaining rules are about exits of corosync. They go by the node's PID file if its state is known, and
    // otherwise by whether the other nodes received a leave message.
    { name: "crash", when: isCrash, cause: "crashed" },
    { name: "stop-before-shutdown", when: isStartOfShutdown, cause: "shut-down" },
    { name: "clean-stop", when: isCleanStop, cause: "stopped" },
  ],
  otherwise: { name: "unclear-exit", cause: "ended" },
};

function isCrash({ hasCrashed, announcement }: DowntimeEvidence): boolean {
  return hasCrashed ?? announcement === "missing";
}

function isCleanStop({ hasCrashed, announcement }: DowntimeEvidence): boolean {
  return hasCrashed === undefined ? announcement === "received" : !hasCrashed;
}

function isStartOfShutdown(evidence: DowntimeEvidence): boolean {
  return evidence.isBeforeShutdown === true && !evidence.isContradicted && !isCrash(evidence);
}

/** A downtime with its evidence, ready for the rules to decide its cause. */
export interface DowntimeWithEvidence extends FaultExtent {
  readonly downtimes: Group<Downtime>;
  readonly evidence: DowntimeEvidence;
}

export function downtimeFault({ evidence, ...extent }: DowntimeWithEvidence): Fault {
  return createFaultByRules(downtimeRules, evidence, extent);
}

/** Collects the evidence of a downtime for which the others dropped the node. */
export function evidenceForDroppedNode(
  downtime: Downtime,
  departure: NodeDeparture,
  timeline: Timeline,
): DowntimeWithEvidence {
  const { kind } = downtime;
  const evidence: DowntimeEvidence = {
    record: kind,
    isDropped: true,
    isContradicted: false,
    ...(kind === "ended" && exitEvidence(downtime, leaveMessageIfDropped(downtime, departure), timeline)),
    ruledOut: departure.ruledOut,
  };
  const isClean = kind === "shut-down" || kind === "rebooted" || isCleanStop(evidence);
  return {
    ...departureExtent(departure, !isClean, timeline),
    downtimes: withFollowingShutdown(downtime, evidence, timeline),
    evidence,
  };
}

/**
 * Collects the evidence for a downtime that led to no drop. That happens if the node had already left the membership,
 * or if it was back before the other nodes' timeouts ran out.
 */
export function evidenceForUndroppedNode(downtime: Downtime, timeline: Timeline): DowntimeWithEvidence {
  const { kind, startMs } = downtime;
  const stall = firstStallOnOtherNode(downtime, timeline);
  const evidence: DowntimeEvidence = {
    record: kind,
    isDropped: false,
    isContradicted: isContradictedByPeers(downtime, timeline),
    ...(kind === "ended" && exitEvidence(downtime, leaveMessageIfNotDropped(downtime, timeline), timeline)),
    ...(kind === "rebooted" && { hadOthersTrouble: stall !== undefined || wereOthersReset(downtime, timeline) }),
  };
  return {
    ...faultExtentOf([downtime]),
    startMs: estimateDowntimeStartMs(downtime, stall?.startMs, timeline.timersAt(startMs)),
    blockedMs: kind === "paused" && !evidence.isContradicted ? timeBlockedByPauseMs(downtime, timeline) : 0,
    downtimes: withFollowingShutdown(downtime, evidence, timeline),
    evidence,
  };
}

/** Adds the host shutdown that directly followed a stop of corosync, so that both are reported as one fault. */
function withFollowingShutdown(downtime: Downtime, evidence: DowntimeEvidence, timeline: Timeline): Group<Downtime> {
  const shutdown = isStartOfShutdown(evidence) ? shutdownAfter(timeline, downtime) : undefined;
  return shutdown ? [downtime, shutdown] : [downtime];
}

function exitEvidence(exit: Downtime, announcement: LeaveMessageStatus, timeline: Timeline): Partial<DowntimeEvidence> {
  return {
    hasCrashed: exit.hasCrashed,
    announcement,
    isBeforeShutdown: hasKnownTime(exit) && shutdownAfter(timeline, exit) !== undefined,
  };
}

/**
 * Returns the first stall that another node recorded during the downtime. Stalls that began well before the downtime
 * are ignored, because the downtime cannot have caused them.
 */
function firstStallOnOtherNode(
  { node, startMs, endMs }: Downtime,
  { stalls, timersAt }: Timeline,
): TokenStall | undefined {
  const fromMs = startMs - tokenHoldMs(timersAt(startMs)) - RECORDING_LAG_MS;
  return stalls.during(startMs, endMs).find((stall) => stall.startMs > fromMs && !stall.nodes.includes(node));
}

function wereOthersReset({ startMs, endMs }: Downtime, { downtimes }: Timeline): boolean {
  return downtimes
    .during(startMs, endMs)
    .some((each) => each.kind === "reset" && each.startMs > startMs - SAVE_INTERVAL_MS);
}

function isContradictedByPeers({ node, startMs, endMs }: Downtime, timeline: Timeline): boolean {
  const timers = timeline.timersAt(startMs);
  const untilMs = Math.min(endMs, timeline.nowMs);
  if (!timers.areKnown || untilMs - startMs < maxRejoinDelayMs(timers) + RESET_TIME_TOLERANCE_MS) return false;
  return timeline.answering.some(
    (other) =>
      wasRunningAndRecording(timeline, other, startMs, untilMs) &&
      !wereInDifferentPartitions(timeline, [node, other], startMs, untilMs - RECORDING_LAG_MS) &&
      timeline.stalls.of(other, startMs, untilMs).length === 0,
  );
}

/**
 * Estimates how long a pause blocked the cluster. The token cannot circulate until the paused member resumes or is
 * dropped. So the estimate is based on the length of the pause, and does not require that another node recorded a
 * stall.
 */
function timeBlockedByPauseMs(pause: Downtime, timeline: Timeline): number {
  const timers = timeline.timersAt(pause.startMs);
  if (!timers.areKnown || partitionPeersOf(pause, timeline).length === 0) return 0;
  const certainMs = Math.max(0, periodLengthMs(pause) - pauseOverestimateMs(timers));
  return Math.min(certainMs, timers.detectionMs);
}
