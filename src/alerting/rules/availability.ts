// Tracks whether the cluster works on this node, and for how long it has not, whatever the cause. Alerts resolve and
// all-clears are sent only while it works.
import { mayBeFailing, outages } from "../../state/health/outages.ts";
import type { Instant } from "../../instant.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";
import { type Condition, hasLasted } from "./alert.ts";
import {
  type CorosyncFailures,
  followFailures,
  hasFailed,
  keepsFailing,
  noFailures,
} from "./corosync-failures.ts";

/**
 * An outage counts as lasting after this time. Every node starts without quorum, and after a power failure some boot
 * later than others.
 */
const LASTING_OUTAGE_MS = 120_000;

export interface Availability {
  readonly isWorking: boolean;
  /**
   * Since when this process has seen an outage without interruption. A clean stop of corosync does not count as an
   * outage.
   */
  readonly downSince: Instant | undefined;
  /** Whether that outage has lasted for longer than a start explains, or corosync has failed once more in a row. */
  readonly isLasting: boolean;
  /**
   * The condition for an alert whose own cause is gone. The alert resolves only while there is no sign of the next
   * failure.
   */
  readonly condition: Exclude<Condition, "present">;
  readonly failures: CorosyncFailures;
}

export const unknownAvailability: Availability = {
  isWorking: false,
  downSince: undefined,
  isLasting: false,
  condition: "unknown",
  failures: noFailures,
};

export function followAvailability(
  before: Availability,
  state: State,
  quorum: CurrentQuorum | undefined,
  now: Instant,
): Availability {
  const failures = followFailures(before.failures, state, now);
  if (quorum ? outages(quorum).length > 0 : hasFailed(state)) {
    const { downSince = now } = before;
    const isLasting =
      hasLasted({ since: downSince }, LASTING_OUTAGE_MS, now) ||
      keepsFailing(failures);
    return {
      isWorking: false,
      downSince,
      isLasting,
      condition: "unclear",
      failures,
    };
  }
  if (quorum !== undefined) {
    const condition = mayBeFailing(quorum) ? "unclear" : "gone";
    return { ...unknownAvailability, isWorking: true, condition, failures };
  }
  // A clean stop is planned work and ends the outage. Reconnecting to a corosync that keeps crashing does not.
  return state.connection.kind === "disconnected"
    ? { ...unknownAvailability, failures }
    : { ...before, isWorking: false, condition: "unknown", failures };
}
