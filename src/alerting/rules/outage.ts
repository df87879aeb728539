// Whether the cluster works on this node, and for how long it has not, whatever the cause.
import { outages } from "../../state/health/outages.ts";
import type { Instant } from "../../instant.ts";
import type { Current } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";
import { type Condition, hasLasted } from "./alert.ts";

/** Every node starts without quorum, and after a power failure some boot later than others. */
const LASTING_MS = 120_000;

export interface Outage {
  /** Since when this process has seen it without interruption. undefined if there is none. */
  readonly since: Instant | undefined;
  readonly isLasting: boolean;
  /** What becomes of an alert whose own cause is gone. None resolves unless the cluster works. */
  readonly condition: Exclude<Condition, "present">;
}

export const unknownOutage: Outage = {
  since: undefined,
  isLasting: false,
  condition: "unknown",
};

export function followOutage(
  before: Outage,
  state: State,
  quorum: Current | undefined,
  now: Instant,
): Outage {
  if (quorum ? outages(quorum).length > 0 : hasFailed(state)) {
    const { since = now } = before;
    const isLasting = hasLasted({ since }, LASTING_MS, now);
    return { since, isLasting, condition: "unclear" };
  }
  if (quorum !== undefined) {
    const condition = mayBeFailing(quorum) ? "unclear" : "gone";
    return { since: undefined, isLasting: false, condition };
  }
  // A clean stop is planned work. Reconnecting to a corosync that keeps crashing is not.
  return state.connection.kind === "disconnected"
    ? unknownOutage
    : { ...before, condition: "unknown" };
}

/** Whether corosync has crashed or hangs. */
export function hasFailed({ connection }: State): boolean {
  return (
    connection.kind === "timeout" ||
    (connection.kind === "disconnected" && connection.hasPidFile === true)
  );
}

/** The first signs of a failure, before the token times out. */
function mayBeFailing({ isSyncing, token, unreachable }: Current): boolean {
  return isSyncing || token?.state === "overdue" || unreachable.length > 0;
}
