// Decides from the status of another node whether that node can page. A node relies on a peer to send a page only if
// the peer's status proves that it can, because a duplicate does less harm than a lost page.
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
 * Returns the peer's status of the same receiver, provided that the peer can read corosync and has no internal error in
 * alerting. `status` is undefined if the peer's exporter has not answered.
 *
 * Receivers are matched by ID, because their names leave out the path of the URL. Older versions report no IDs, and so
 * never match.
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
