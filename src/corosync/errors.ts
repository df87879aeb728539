// Explains connection errors.
import type { Log } from "../runtime/log.ts";
import type { ConnectionFailure } from "../state/quorum/corosync-event.ts";
import { errorText } from "../text.ts";

/** Returns the reason and what to do. `uid` is the user that was refused. */
export function explainConnectionFailure({ call, code }: ConnectionFailure, uid = process.geteuid?.() ?? 0): string {
  switch (code) {
    case "LIBRARY_MISSING":
      return "a corosync library is not installed: install libvotequorum8 and libcmap4 (Debian, Ubuntu, Proxmox) or corosynclib (RHEL, Fedora)";
    case "ADDON_MISSING":
      return "the native addon cannot be loaded: reinstall the package, or run `npm run build:native` in a checkout";
    case "TIMEOUT":
      return "corosync is running but does not answer: it is frozen or gets no CPU time";
    case "CS_ERR_ACCESS":
      return `corosync refuses user ID ${uid}: run "corosync-cmapctl -s uidgid.uid.${uid} u8 1" as root; the packages do it at each start of corosync, otherwise see docs/footprint.md`;
    case "CS_ERR_LIBRARY":
      return call === "votequorum_initialize"
        ? "corosync is not reachable: it is not running, runs in another network namespace, or does not use votequorum"
        : "corosync has exited";
    case "NO_PROVIDER":
      return 'corosync runs without votequorum: corosync.conf needs "provider: corosync_votequorum" in its quorum section; then restart corosync';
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

interface FailureLog {
  /** `error` is the system's own message, if there is one. */
  readonly warn: (failure: ConnectionFailure, error?: string) => void;
  readonly clear: () => void;
}

/** Logs each reason once, until `clear()`. */
export function createFailureLog(log: Log, message: string): FailureLog {
  let logged = "";
  return {
    warn({ call, code }: ConnectionFailure, error?: string): void {
      if (logged === `${call} ${code}`) return;
      logged = `${call} ${code}`;
      log.warn({ call, code, error }, `${message}: ${explainConnectionFailure({ call, code })}`);
    },
    clear(): void {
      logged = "";
    },
  };
}

/** Classifies the error of `loadAddon()`. */
export function addonLoadFailure(error: unknown): ConnectionFailure {
  // glibc: "libvotequorum.so.8: cannot open shared object file: No such file or directory"
  const isLibrary = /^lib\S+: cannot open shared object/.test(errorText(error));
  return { call: "dlopen", code: isLibrary ? "LIBRARY_MISSING" : "ADDON_MISSING" };
}
