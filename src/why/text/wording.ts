// The message and the next steps for each cause. A message must claim no more than the journals show.
import type { Cause } from "../../api/incidents.ts";
import type { Uncertainty } from "../causes/fault.ts";

interface CauseWording {
  /** What is certain, without a full stop. */
  readonly summary: string;
  /** What else can be said, such as the possible reasons. It is appended to `summary`, and must start with punctuation. */
  readonly detail?: string;
  readonly nextSteps: readonly string[];
}

export interface FaultTextParams {
  /** For example "node1 and node2". */
  readonly nodes: string;
  readonly was: "was" | "were";
  /** For example "link 0 and link 1". */
  readonly links: string;
  /** For example "link 1 was added". Empty if no edit of corosync.conf is recorded. */
  readonly edits: string;
  /** For example "from 3 to 5". Empty unless the fault is a change of expected votes. */
  readonly votes: string;
  readonly hasRestoredQuorum: boolean;
  readonly commands: DiagnosticCommands;
  /** Whether the system log points to a watchdog as what reset one of the nodes. */
  readonly hasWatchdogEvidence: boolean;
}

export type ClusterManager = "pacemaker" | "proxmox" | "unknown";

interface DiagnosticCommands {
  /** The command or log that shows whether a node was fenced. */
  readonly fencingHistory: string;
  /**
   * Whether `fencingHistory` has to be read on the fenced node. That is the case if nodes fence themselves, as they do
   * with the watchdog of Proxmox VE.
   */
  readonly isFencingHistoryLocal?: boolean;
  /** The command or log that shows why corosync was stopped. */
  readonly stopLog: string;
}

const diagnosticCommandsByManager: Readonly<Record<ClusterManager, DiagnosticCommands>> = {
  pacemaker: { fencingHistory: `"stonith_admin --history '*'"`, stopLog: '"journalctl -u corosync -u pacemaker"' },
  proxmox: {
    fencingHistory: '"journalctl -u watchdog-mux -u pve-ha-lrm"',
    isFencingHistoryLocal: true,
    stopLog: '"journalctl -u corosync -u pve-cluster"',
  },
  unknown: { fencingHistory: "the cluster manager's log", stopLog: '"journalctl -u corosync"' },
};

export function diagnosticCommands(manager: ClusterManager, wereAllDown: boolean): DiagnosticCommands {
  const commands = diagnosticCommandsByManager[manager];
  // Pacemaker keeps its history of fencing in memory, so only its log is left after all nodes were down.
  const isHistoryLost = manager === "pacemaker" && wereAllDown;
  return isHistoryLost ? { ...commands, fencingHistory: '"journalctl -t pacemaker-fenced" on each node' } : commands;
}

export const wordingsByCause: Readonly<Record<Cause, (subject: FaultTextParams) => CauseWording>> = {
  "shut-down": ({ nodes, was }) => ({
    summary: `${nodes} ${was} shut down or rebooted cleanly`,
    nextSteps: [`"last -x" on ${nodes}`],
  }),
  stopped: ({ nodes, commands }) => ({
    summary: `corosync on ${nodes} was stopped cleanly`,
    nextSteps: [`${commands.stopLog} on ${nodes}`],
  }),
  crashed: ({ nodes }) => ({
    summary: `corosync on ${nodes} crashed or was killed`,
    detail: " while the host kept running",
    nextSteps: [`"journalctl -u corosync" and "coredumpctl list corosync" on ${nodes}`],
  }),
  ended: ({ nodes }) => ({
    summary: `corosync on ${nodes} exited`,
    detail: ": either it was stopped, or it crashed",
    nextSteps: [`"journalctl -u corosync" on ${nodes}`],
  }),
  hung: ({ nodes }) => ({
    summary: `corosync on ${nodes} hung`,
    detail: " while the host kept running: a stuck disk or network card, overload, or a debugger",
    nextSteps: [`"journalctl -k" on ${nodes} for disk errors and hung tasks`],
  }),
  paused: ({ nodes }) => ({
    summary: `corosync on ${nodes} got no CPU time`,
    detail: ": a paused virtual machine, an overloaded host, or a stuck disk",
    nextSteps: [
      `the hypervisor's log for a backup, snapshot or migration of ${nodes}`,
      `"journalctl -k" on ${nodes} for disk errors and hung tasks`,
    ],
  }),
  reset: ({ nodes, commands }) => ({
    summary: `${nodes} went down without a clean shutdown`,
    detail: ": power failure, kernel crash or freeze, or a reset by fencing or a watchdog",
    nextSteps: [`${commands.fencingHistory}, "ipmitool sel list" and "ls /var/lib/systemd/pstore" on ${nodes}`],
  }),
  "power-failure": ({ nodes, commands, hasWatchdogEvidence }) => ({
    summary: `${nodes} went down at the same time without a clean shutdown`,
    ...(hasWatchdogEvidence
      ? { nextSteps: [`${commands.fencingHistory} and ${commands.stopLog} on ${nodes}`] }
      : { detail: ": probably a power failure", nextSteps: ["what they share: power, rack, hypervisor"] }),
  }),
  "seems-stopped": ({ nodes }) => ({
    summary: `${nodes} left as if corosync had been stopped cleanly`,
    nextSteps: [`"systemctl status corosync" on ${nodes}, or the console`],
  }),
  "seems-hung": ({ nodes }) => ({
    summary: `${nodes} left although the links were up`,
    detail: ": corosync was stopped there or hangs, or its packets did not reach all nodes",
    nextSteps: [`"systemctl status corosync" on ${nodes}`],
  }),
  vanished: ({ nodes }) => ({
    summary: `Contact with ${nodes} was lost`,
    detail: ": network failure, power failure, crash, pause, or corosync exited there",
    nextSteps: [`the console of ${nodes} and, if the host is running, its network`],
  }),
  removed: ({ nodes, was, edits }) =>
    edits === ""
      ? {
          summary: `${nodes} left, and expected votes fell`,
          detail: ': removed from corosync.conf, or stopped with "allow_downscale"',
          nextSteps: [`corosync.conf on all nodes, and "systemctl status corosync" on ${nodes}`],
        }
      : { summary: `${nodes} left, and ${was} removed from corosync.conf`, nextSteps: [] },
  alone: ({ nodes }) => ({
    summary: `${nodes} lost contact with all other nodes`,
    detail:
      ". Either its network failed, all other nodes went down, or their corosync.conf no longer lists its node ID",
    nextSteps: [`the consoles of the other nodes, then the network card and cable of ${nodes}`],
  }),
  isolated: ({ nodes }) => ({
    summary: `${nodes} was cut off from the ring network`,
    nextSteps: [`network card, cable, switch port, VLAN and firewall of ${nodes}`],
  }),
  split: ({ nodes }) => ({
    summary: `The ring network split: ${nodes} could only reach each other`,
    nextSteps: ["the connection between the switches"],
  }),
  apart: ({ nodes }) => ({
    summary: `${nodes} could not reach each other over the ring network`,
    detail: ". It is unknown on which side it failed",
    nextSteps: ["the switch, then the network cards and cables"],
  }),
  path: ({ nodes }) => ({
    summary: `The network path between ${nodes} was broken`,
    detail: "; another node could still reach them",
    nextSteps: [`firewall rules, ARP and switch tables between ${nodes}`],
  }),
  "packet-loss": ({ nodes }) => ({
    summary: `${nodes} lost contact although the links stayed up`,
    detail: ": packet loss, a wrong MTU, or overload",
    nextSteps: [`"corosync-cfgtool -s", MTU and load on ${nodes}`],
  }),
  interrupted: ({ nodes }) => ({
    summary: `The ring connection of ${nodes} was interrupted without any node leaving`,
    detail: ": the network dropped out, or a host froze or failed",
    nextSteps: [`cable, switch port and load of ${nodes}`],
  }),
  stalled: () => ({
    summary: "The token stopped circulating without any node leaving",
    detail: ": the ring network dropped out or was congested, or a host froze or failed",
    nextSteps: ["the switches' logs, and backups or migrations at that time"],
  }),
  link: ({ nodes, links }) => ({
    summary: `${nodes} lost ${links}`,
    detail: "; no node left because of that",
    nextSteps: [`"corosync-cfgtool -s" on ${nodes}`],
  }),
  qdevice: ({ nodes }) => ({
    summary: `The quorum device stopped voting for ${nodes}`,
    nextSteps: [`corosync-qnetd, and "systemctl status corosync-qdevice" on ${nodes}`],
  }),
  // corosync passes expected votes on to all members, so no journal shows on which node they were set.
  expected: ({ nodes, votes, hasRestoredQuorum }) =>
    hasRestoredQuorum
      ? // This avoids the word "forced", because administrators also lower expected votes that were too high.
        { summary: `Quorum was restored on ${nodes} by lowering expected votes ${votes}`, nextSteps: [] }
      : {
          summary: `Expected votes were changed ${votes}, as seen by ${nodes}`,
          nextSteps: ['corosync.conf, and who ran "corosync-quorumtool -e"'],
        },
  quorum: ({ nodes }) => ({
    summary: `${nodes} lost quorum for an unknown reason`,
    nextSteps: [`"journalctl -u corosync" on ${nodes}`],
  }),
  reconfigured: ({ nodes, edits }) => ({
    summary: `The configuration changed on ${nodes}: ${edits}`,
    nextSteps: [],
  }),
};

/** If a fault has an `uncertainty`, its wording comes from this table instead of `wordingsByCause`. */
export const uncertaintyWordings: Readonly<
  Record<Uncertainty, (subject: FaultTextParams, cause: Cause) => CauseWording>
> = {
  "not-noticed": ({ nodes, was }) => ({
    summary: `${nodes} ${was} dropped, but recorded nothing`,
    detail:
      ". The journals contradict each other: a virtual machine was paused with its clock, a clock was wrong, or the network failed in part",
    nextSteps: [`the hypervisor's log, and "journalctl -u corosync" on ${nodes}`],
  }),
  "not-missed": ({ nodes, was }) => ({
    summary: `${nodes} recorded an outage, but ${was} not dropped`,
    detail: ". The journals contradict each other: a clock was wrong, or a journal was restored or copied",
    nextSteps: [`"journalctl --list-boots" and "journalctl -u corosync" on ${nodes}`],
  }),
  "stood-still": (subject) => ({
    summary: wordingsByCause.vanished(subject).summary,
    detail:
      ". The clock there seems to have stood still for a part of that time, as in a paused virtual machine; the network may have failed too",
    nextSteps: [`the hypervisor's log, then the network of ${subject.nodes}`],
  }),
  "may-have-left": (subject, cause) => ({
    ...wordingsByCause[cause](subject),
    summary:
      cause === "interrupted"
        ? `The ring connection of ${subject.nodes} was interrupted`
        : "The token stopped circulating",
  }),
  "may-be-joining": () => ({
    summary: "The membership was formed again and again while a node was missing",
    detail: ": that node reached only some members, as when the node lists differ, or the ring network was unreliable",
    nextSteps: ["whether corosync.conf listed the same nodes everywhere at that time"],
  }),
  undated: (subject, cause) => {
    const wording = wordingsByCause[cause](subject);
    return { ...wording, detail: `${wording.detail ?? ""}. The time is a guess, because the clock there was wrong` };
  },
  "links-evicted": (subject) => ({
    summary: wordingsByCause.vanished(subject).summary,
    detail:
      ", probably because of the ring network. The journals no longer have the link events that would show where it failed",
    nextSteps: [`"journalctl -u corosync" on ${subject.nodes}`],
  }),
  "found-late": unobservedStartWording,
};

function unobservedStartWording(subject: FaultTextParams, cause: Cause): CauseWording {
  const { nodes, was } = subject;
  const doctor = `"votequorum-exporter doctor" on ${nodes}`;
  if (cause === "vanished") {
    return {
      ...wordingsByCause.vanished(subject),
      summary: `${nodes} ${was} found missing`,
      detail: ": corosync has not been started there, or has exited, or the host or its network has failed",
    };
  }
  if (cause === "quorum")
    return { ...wordingsByCause.quorum(subject), summary: `${nodes} ${was} found without quorum` };
  if (cause === "alone") {
    return {
      summary: `${nodes} has not reached any other node`,
      detail: ". Either its ring network is down, corosync.conf or the authkey differ, or corosync runs nowhere else",
      nextSteps: [`the ring interface, cable and firewall of ${nodes}`, doctor],
    };
  }
  return {
    summary: `corosync ran on ${nodes}, but ${cause === "apart" ? "they did not reach each other" : "did not reach the other nodes"}`,
    detail: ": the ring network had failed by then, or corosync.conf or the authkey differ",
    nextSteps: [...wordingsByCause[cause](subject).nextSteps, doctor],
  };
}
