// Words the reason why corosync does not answer: what was found, and after a colon how to look or what to do about the
// exporter.
import { dateText } from "../../text.ts";
import type { ConnectionFailure } from "../quorum/corosync-event.ts";
import type { DownCode, DownReason } from "./down-reason.ts";

/** For a headline or the cell of a table. */
export const downHeadlines: Readonly<Record<DownCode, string>> = {
  stopped: "corosync was stopped",
  crashed: "corosync has crashed",
  exited: "corosync has exited",
  "not-started": "corosync is not running",
  "not-running": "corosync is not running",
  refused: "corosync refuses the exporter",
  "not-visible": "corosync is not visible",
  "no-cluster": "not part of a cluster",
  unreachable: "no answer from corosync",
  frozen: "no answer from corosync",
  connecting: "no answer from corosync",
  error: "no answer from corosync",
};

const LOG_STEP = 'see "journalctl -u corosync"';

/** @param uid the user as whom the exporter connects */
export function downReasonText(reason: DownReason, uid: number): string {
  switch (reason.code) {
    case "stopped":
      return `corosync was stopped cleanly at ${dateText(reason.atMs)} UTC`;
    case "crashed":
      return `corosync crashed or was killed at ${dateText(reason.atMs)} UTC: ${LOG_STEP}`;
    case "exited":
      return `corosync exited at ${dateText(reason.atMs)} UTC: ${LOG_STEP}`;
    case "not-started":
      return "corosync has not been seen running since this host booted";
    case "not-running":
      return "corosync is not running";
    case "refused":
      return `corosync refuses user ID ${uid}: run "corosync-cmapctl -s uidgid.uid.${uid} u8 1" as root; the packages do it at each start of corosync, otherwise see docs/footprint.md`;
    case "not-visible":
      return reason.hidden === "socket"
        ? 'corosync is not visible from this container: check that the container has "--network host --ipc host" or is in the pod of corosync, and that corosync runs'
        : 'the shared memory of corosync is not visible from this container: run the container with "--ipc host", or share /dev/shm with the container of corosync';
    case "no-cluster":
      // Administrators of Proxmox VE remove the file to separate a node from its cluster.
      return `this host is not part of a cluster, because /etc/corosync/corosync.conf ${reason.conf === "missing" ? "does not exist" : "is empty"}: if it has left one, follow "votequorum-exporter runbook cluster-setup#retire-a-node-or-a-cluster"; otherwise join one, or run "systemctl disable --now votequorum-exporter"`;
    case "unreachable":
      return 'corosync is not reachable: see "systemctl status corosync"';
    case "frozen":
      return "corosync is running but does not answer: it is frozen or gets no CPU time";
    case "connecting":
      return reason.isSyncing ? "corosync is forming a new membership" : "corosync has not answered yet";
    case "error":
      return failureText(reason.failure);
  }
}

function failureText({ call, code }: ConnectionFailure): string {
  switch (code) {
    case "LIBRARY_MISSING":
      return "a corosync library is not installed: install libvotequorum8 and libcmap4 (Debian, Ubuntu, Proxmox) or corosynclib (RHEL, Fedora)";
    case "ADDON_MISSING":
      return "the native addon cannot be loaded: reinstall the package, or run `npm run build:native` in a checkout";
    case "NO_PROVIDER":
      return 'corosync runs without votequorum: corosync.conf needs "provider: corosync_votequorum" in its quorum section';
    case "CS_ERR_NOT_EXIST":
      return "votequorum is not the quorum provider in corosync.conf, or /dev/shm is not the host's (in a container)";
    case "CS_ERR_NO_SPACE":
      return '/dev/shm is full, so corosync cannot accept clients: check "df /dev/shm" and free some space';
    case "CS_ERR_TRY_AGAIN":
      return "corosync is not ready yet";
    case "CS_ERR_NOT_SUPPORTED":
      return `this version of corosync does not support ${call} as the exporter uses it: look for a newer exporter`;
    default:
      return `${call} failed with ${code}`;
  }
}
