// Whether another node can page. A node leaves work to a peer only on this evidence: a duplicate is better than silence.
import type { ReceiverStatus, StatusDocument } from "../../api/status.ts";
import { hasCode } from "../../state/health/table.ts";

export type PeerStatus = Pick<
  StatusDocument,
  "up" | "downReason" | "quorum" | "findings" | "receivers" | "watchesPeers"
>;
export type NamedReceiver = Pick<ReceiverStatus, "kind" | "id">;

/** Rejects with the reason if the exporter of that node cannot be queried. */
export type PeerStatusFetcher = (nodeId: number) => Promise<PeerStatus>;

/**
 * The peer's status of this very receiver, if its exporter sees corosync and has no internal error in alerting. Names
 * do not tell, because they leave out the path of the URL. So an older version, which reports no IDs, proves nothing.
 * @param status undefined if the exporter has not answered
 */
export function sameReceiverOfPeer(
  status: PeerStatus | undefined,
  { kind, id }: NamedReceiver,
): ReceiverStatus | undefined {
  if (status?.up !== true || status.findings.some((each) => hasCode(each, "alerting-failed"))) return undefined;
  return status.receivers.find((each) => each.kind === kind && each.id === id);
}

export function canPage(status: PeerStatus | undefined, receiver: NamedReceiver): boolean {
  return sameReceiverOfPeer(status, receiver)?.error === null;
}
