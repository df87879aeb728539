// Tracks when each subject (a node or the quorum device) failed. An alert can begin minutes later, and stays open through
// several failures, so its start does not say how long one of them lasted.
import { isAbsent, type ClusterView } from "./view.ts";

/**
 * The start of each subject's failure, on the monotonic clock. A subject is a node or the quorum device.
 * The value is "none" while it is healthy, and missing if this node did not see the failure begin.
 */
export type FailureStartTimes = ReadonlyMap<string, number | "none">;

export const noFailureStartTimes: FailureStartTimes = new Map();

export function updateFailureStartTimes(
  before: FailureStartTimes,
  view: ClusterView,
  nowMs: number,
): FailureStartTimes {
  const onsets = new Map<string, number | "none">();
  const nodes = view.nodes.map(({ subject }) => subject);
  const isCurrent = view.isWorking && view.hasJustResumed !== true;
  // Stuck membership gets no duration, because it counts as over only when the members have settled, which can be much later.
  for (const subject of [...nodes, "qdevice"]) {
    const onset = before.get(subject);
    const sight = observedHealthOf(subject, view);
    // Start tracking only once the member list is current. After a hang, corosync shows its old members at first.
    if (onset === undefined && !isCurrent) continue;
    if (sight === "in order") onsets.set(subject, "none");
    else if (sight === "out of order" && onset !== undefined) onsets.set(subject, onset === "none" ? nowMs : onset);
  }
  return onsets;
}

export function observedHealthOf(subject: string, view: ClusterView): "in order" | "out of order" | "unknown" {
  const { quorum, self } = view;
  if (quorum === undefined) return subject === self.subject ? "out of order" : "unknown";
  if (subject === "membership") {
    const isChanging = quorum.isSyncing || quorum.blockedSince !== undefined;
    return isChanging ? "out of order" : "in order";
  }
  // A node without quorum cannot tell whether the nodes that it misses are working on the other side of the partition.
  if (isAbsent(subject, view)) return quorum.quorate ? "out of order" : "unknown";
  return quorum.quorate || subject === "qdevice" ? "in order" : "out of order";
}
