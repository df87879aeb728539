// What the options of a quorum device mean. Each function takes votequorum's keys in cmap.

/** Values by cmap key, without keys that do not exist. */
type QuorumOptions = Readonly<Record<string, string | number>>;

/** The value of `VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT`. */
const DEFAULT_SYNC_TIMEOUT_MS = 30_000;

export function isQdeviceConfigured(quorum: QuorumOptions): boolean {
  return (quorum["quorum.device.model"] ?? "") !== "";
}

/** How long corosync waits for the quorum device in a membership change. */
export function qdeviceSyncTimeoutMs(quorum: QuorumOptions = {}): number {
  const timeoutMs = Number(quorum["quorum.device.sync_timeout"]);
  return timeoutMs > 0 ? timeoutMs : DEFAULT_SYNC_TIMEOUT_MS;
}

/** ffsplit, lms (last man standing) or 2nodelms. */
export function qdeviceAlgorithm(quorum: QuorumOptions = {}): string {
  return String(quorum["quorum.device.net.algorithm"] ?? "ffsplit");
}

/** lowest, highest or a node ID. The partition that has this node wins a tie. */
export function qdeviceTieBreaker(quorum: QuorumOptions): string {
  return String(quorum["quorum.device.net.tie_breaker"] ?? "lowest");
}

/** With lms and wait_for_all, corosync-qdevice keeps voting without qnetd, but only until the membership changes. */
export function mayVoteWithoutQnetd(quorum: QuorumOptions | undefined, hasWaitForAllFlag: boolean): boolean {
  return qdeviceAlgorithm(quorum) === "lms" && (hasWaitForAllFlag || Number(quorum?.["quorum.wait_for_all"]) > 0);
}
