// Tracks when each subject (a node or the quorum device) failed, so that messages can say how long a failure lasted.
// The start of the alert is of no use for that: an alert can begin minutes after the failure, and can stay open through
// several failures.
import { isAbsent, isJustAdded, type ClusterView } from "./view.ts";

/**
 * Maps each subject (a node or the quorum device) to the start of its present failure, on the monotonic clock. A
 * healthy subject has the value "none". A subject has no entry if its health is unknown, or if this node did not see
 * its failure begin.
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
  // The subject "membership" is not tracked, so messages do not say how long a membership was stuck. The duration would
  // be too long: the problem counts as over only when the members have settled, which can be much later than the end of
  // the blockage.
  for (const subject of [...nodes, "qdevice"]) {
    const onset = isJustAdded(subject, view) ? undefined : before.get(subject);
    const sight = observedHealthOf(subject, view);
    // Add a subject to the map only while corosync's member list can be trusted. Just after a hang, corosync still
    // shows the members from before the hang.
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
