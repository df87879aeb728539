// Whether another node can page. A node leaves work to a peer only on this evidence: a duplicate is better than silence.
import type { ReceiverStatus, StatusDocument } from "../../api/status.ts";
import { hasCode } from "../../state/health/table.ts";

export type PeerStatus = Pick<StatusDocument, "up" | "quorum" | "findings" | "receivers" | "watchesPeers">;
export type NamedReceiver = Pick<ReceiverStatus, "kind" | "name">;

/** Rejects with the reason if the exporter of that node cannot be queried. */
export type PeerStatusFetcher = (nodeId: number) => Promise<PeerStatus>;

/**
 * Whether the peer's exporter sees corosync, has no internal error in alerting, and has this receiver without an error.
 * @param status undefined if the exporter has not answered
 */
export function canPage(status: PeerStatus | undefined, { kind, name }: NamedReceiver): boolean {
  if (status?.up !== true || status.findings.some((each) => hasCode(each, "alerting-failed"))) return false;
  return status.receivers.some((each) => each.kind === kind && each.name === name && each.error === null);
}
