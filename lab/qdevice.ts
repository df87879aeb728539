// corosync-qdevice on one node.
import type { Machine } from "./machine.ts";

export interface Qdevice {
  /** Call it at each boot. From then on it runs whenever corosync does, as under systemd. */
  readonly enable: () => void;
  /** It unregisters, and stays off until `start()` or the next start of corosync. */
  readonly stop: () => Promise<void>;
  /** The same, but it stays registered, and corosync misses it only after a timeout. */
  readonly kill: () => Promise<void>;
  /** Does not wait for its vote. */
  readonly start: () => Promise<void>;
}

const PID_FILE = "/run/corosync-qdevice/corosync-qdevice.pid";
/** Has the process ID of the corosync for which corosync-qdevice must not be started. */
const OFF_FILE = "/run/corosync-qdevice.off";

export function createQdevice(machine: Machine, nodes: number): Qdevice {
  // Like systemd, it resumes a frozen process, and kills one that does not exit.
  async function end(signal: "TERM" | "KILL"): Promise<void> {
    await machine.run(`
      cp /run/corosync.pid ${OFF_FILE} && pid=$(cat ${PID_FILE}) || exit 0
      kill -${signal} $pid && kill -CONT $pid || exit 0
      timeout 10 tail --pid=$pid --sleep-interval=0.01 -f /dev/null || kill -KILL $pid`);
  }
  return {
    enable: () => void machine.spawn(["sh", "-c", supervisorScript(nodes)], { stdio: "ignore" }),
    stop: () => end("TERM"),
    kill: () => end("KILL"),
    async start() {
      await machine.run(`rm -f ${OFF_FILE}`);
    },
  };
}

/**
 * Keeps corosync-qdevice running, as systemd does: it ends with corosync. If it registers just as its node first joins,
 * the peers abort with "Assertion `sender_node != NULL'". So it waits for all nodes, or until they are evidently away.
 */
function supervisorScript(nodes: number): string {
  return `
    waited=0
    while sleep 0.5; do
      members=$(corosync-quorumtool -si | sed -n 's/^Nodes: *//p')
      [ -n "$members" ] && waited=$((waited + 1)) || waited=0
      [ "$members" = ${nodes} ] || [ $waited -gt 20 ] || continue
      cmp -s /run/corosync.pid ${OFF_FILE} && continue
      setpriv --pdeathsig KILL corosync-qdevice -f
      rm -f ${PID_FILE}
      waited=0
    done`;
}
