// Tracks whether the cluster works on this node and, during an outage of any cause, how long the outage has lasted.
// The rules resolve alerts, and this node sends all-clears, only while the cluster works here.
import { totemTimeoutsOrDefaults } from "../../state/cmap/cluster-config.ts";
import { isDownSinceReset } from "../../state/health/down-reason.ts";
import { hasEarlyFailureSigns } from "../../state/health/outages.ts";
import type { Instant } from "../../instant.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";
import { type AlertCondition, hasLasted } from "./alert.ts";
import {
  type CorosyncFailures,
  updateCorosyncFailures,
  hasCorosyncFailed,
  isCorosyncFlapping,
  noCorosyncFailures,
} from "./corosync-failures.ts";
import { conditionOf, isWorking } from "../../state/verdict/condition.ts";

/**
 * An outage that has not caused a page yet causes one after this time, whatever its reason. The delay is needed because
 * every node starts without quorum, and after a power failure it has to wait for nodes that boot more slowly.
 */
const LASTING_OUTAGE_MS = 120_000;

export interface ClusterAvailability {
  readonly isWorking: boolean;
  /**
   * Since when this process has seen an outage without interruption. A clean stop of corosync does not count as an
   * outage.
   */
  readonly downSince: Instant | undefined;
  /**
   * True if the outage has lasted for `LASTING_OUTAGE_MS`. It is true earlier if corosync keeps crashing or hanging.
   */
  readonly isLasting: boolean;
  /**
   * Whether corosync has declared during this outage that the node has no quorum. Each change of this flag causes an
   * immediate retry of an undelivered page, such as one that failed during a stuck sync. The flag therefore stays true
   * until the outage ends. Otherwise every further sync would cause a retry, and many retries with a wrong login could
   * get the node banned by the receiver.
   */
  readonly isLossDeclared: boolean;
  /**
   * When a rule reports the condition of its alert as `gone`, the alert gets this value instead. This value is `gone`
   * only while the cluster works and shows no sign of another failure, so no alert resolves before then.
   */
  readonly condition: Exclude<AlertCondition, "present">;
  readonly failures: CorosyncFailures;
}

/**
 * The latest answers of the other exporters. This node asks them only if its host was reset and corosync has not been
 * started since.
 */
export interface PeersAfterReset {
  readonly hasWorkingPeer: boolean;
  /** The nodes on which corosync has not been started since their boot. */
  readonly notStartedIds: readonly number[];
  /** The nodes that could not be asked, which is no evidence that they are down. */
  readonly unansweredIds: readonly number[];
}

export const noPeersAfterReset: PeersAfterReset = { hasWorkingPeer: false, notStartedIds: [], unansweredIds: [] };

export const unknownAvailability: ClusterAvailability = {
  isWorking: false,
  downSince: undefined,
  isLasting: false,
  isLossDeclared: false,
  condition: "unknown",
  failures: noCorosyncFailures,
};

export function updateAvailability(
  before: ClusterAvailability,
  state: State,
  quorum: CurrentQuorum | undefined,
  now: Instant,
  hasWorkingPeer = false,
): ClusterAvailability {
  const failures = updateCorosyncFailures(before.failures, state, now);
  const isStillDown = isDownSinceReset(state);
  // This host was reset, and corosync has not been started since. If the cluster works on other nodes, they report this
  // node as missing, so it need not page.
  if (isStillDown && hasWorkingPeer) return { ...unknownAvailability, condition: "unclear", failures };
  if (quorum ? !isWorking(conditionOf(quorum)) : hasCorosyncFailed(state) || isStillDown) {
    const { downSince = now } = before;
    const isLasting = hasLasted({ since: downSince }, LASTING_OUTAGE_MS, now) || isCorosyncFlapping(failures);
    const isLossDeclared = before.isLossDeclared || (quorum?.quorate === false && state.sync !== "running");
    return { isWorking: false, downSince, isLasting, isLossDeclared, condition: "unclear", failures };
  }
  if (quorum !== undefined) {
    const condition = hasEarlyFailureSigns(quorum) || hasJustConnected(quorum, state) ? "unclear" : "gone";
    return { ...unknownAvailability, isWorking: true, condition, failures };
  }
  // corosync does not answer, but is not known to have failed. If the exporter is disconnected, corosync was stopped
  // cleanly, which is planned work and ends the outage. Otherwise the exporter is still connecting, perhaps to a
  // corosync that keeps crashing, so an outage that had begun continues.
  return state.connection.kind === "disconnected"
    ? { ...unknownAvailability, failures }
    : { ...before, isWorking: false, condition: "unknown", failures };
}

/**
 * Whether the exporter has been connected to corosync for less than a token timeout. A lost token is noticed only after
 * that timeout, so the cluster can still look healthy although it failed just before the exporter connected.
 */
function hasJustConnected({ observedSeconds }: CurrentQuorum, { config }: State): boolean {
  return observedSeconds < totemTimeoutsOrDefaults(config).tokenMs / 1e3;
}
