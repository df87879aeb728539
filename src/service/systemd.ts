// Tells systemd that the service runs (sd_notify(3)).
import type { Environment } from "../config/flags/command-line.ts";
import type { ProcessAddon } from "../corosync/addon.ts";
import type { Log } from "../runtime/log.ts";

const MAX_NOTIFY_INTERVAL_MS = 3_000;

/**
 * Sends READY, WATCHDOG and STATUS to systemd, now and periodically. A stuck event loop stops the timer, so
 * `WatchdogSec=` restarts the service. Returns a function that sends STOPPING.
 * @param summary the text that `systemctl status` shows
 */
export function notifySystemd(
  env: Environment,
  notify: ProcessAddon["notify"],
  summary: () => string,
  log: Log,
): () => void {
  const address = env["NOTIFY_SOCKET"];
  if (!address) return () => undefined;

  let lastError: string | undefined;
  function send(text: string): void {
    const error = notify(address ?? "", text);
    if (error !== undefined && error !== lastError) {
      log.warn({ address, error }, "Cannot notify systemd, trying again");
    }
    lastError = error;
  }
  // Send READY=1 every time, because a busy systemd may drop a datagram.
  const sayAlive = () => {
    const status = summary().replace(/\s+/g, " ");
    send(`READY=1\nWATCHDOG=1\nSTATUS=${status}`);
  };
  sayAlive();
  const timer = setInterval(sayAlive, notifyIntervalMs(env));
  return () => {
    clearInterval(timer);
    send("STOPPING=1");
  };
}

/** systemd is notified at least three times per WatchdogSec=, so that one may be late. */
function notifyIntervalMs({ WATCHDOG_USEC }: Environment): number {
  const watchdogMs = Number(WATCHDOG_USEC ?? 0) / 1_000;
  return watchdogMs > 0 ? Math.min(MAX_NOTIFY_INTERVAL_MS, watchdogMs / 3) : MAX_NOTIFY_INTERVAL_MS;
}
