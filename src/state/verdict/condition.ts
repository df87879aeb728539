// Does the cluster work on a node?
import type { PartitionView } from "./view.ts";

export type NodeCondition =
  | "works"
  /** It has quorum, and is in an ordinary change of members, which normally takes milliseconds. */
  | "syncing"
  /** corosync reports quorum, but services have to wait. */
  | "blocked"
  | "no-quorum"
  /** The exporter runs, but gets no answer from corosync. */
  | "no-corosync"
  /** The exporter could not be asked, so the node may be in any of the other conditions. */
  | "unanswered";

/** @param view undefined while corosync does not answer */
export function conditionOf(view: PartitionView | undefined): NodeCondition {
  if (view === undefined) return "no-corosync";
  if (!view.quorate) return "no-quorum";
  if (view.isBlocked) return "blocked";
  return view.isSyncing ? "syncing" : "works";
}

/** Whether the services that need corosync are known to work. An ordinary sync is no outage. */
export function isWorking(condition: NodeCondition): boolean {
  return condition === "works" || condition === "syncing";
}
