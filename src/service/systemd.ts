// Tells systemd that the service runs (sd_notify(3)).
import type { Environment } from "../config/flags/command-line.ts";
import type { ProcessAddon } from "../corosync/addon.ts";
import type { Instant } from "../instant.ts";
import { repeatInStep } from "../runtime/background.ts";
import type { Log } from "../runtime/log.ts";

/** Both intervals are in step with the reads of cmap. The status is sent less often, because it costs more. */
const MAX_WATCHDOG_INTERVAL_MS = 2_500;
const STATUS_INTERVAL_MS = 5_000;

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
  now: () => Instant,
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
  const sayAlive = () => send("READY=1\nWATCHDOG=1");
  const sayStatus = () => send(`STATUS=${summary().replace(/\s+/g, " ")}`);
  sayStatus();
  sayAlive();
  const stopStatus = repeatInStep(STATUS_INTERVAL_MS, now, sayStatus);
  const stopWatchdog = repeatInStep(watchdogIntervalMs(env), now, sayAlive);
  return () => {
    stopStatus();
    stopWatchdog();
    send("STOPPING=1");
  };
}

/** systemd is notified at least three times per WatchdogSec=, so that one may be late. */
function watchdogIntervalMs({ WATCHDOG_USEC }: Environment): number {
  const watchdogMs = Number(WATCHDOG_USEC ?? 0) / 1_000;
  return watchdogMs > 0 ? Math.min(MAX_WATCHDOG_INTERVAL_MS, watchdogMs / 3) : MAX_WATCHDOG_INTERVAL_MS;
}
