// The help text of each command, except for its flags. Backticks mark literal text, as in Markdown.
import type { Flag, CommandSyntax } from "../../config/flags/command-line.ts";
import { flagTable, type ProgramMode } from "../../config/flags/flag-table.ts";

export const PROGRAM = "votequorum-exporter";
export const DOCS_FOLDER = `/usr/share/doc/${PROGRAM}/docs`;

interface HelpTopic {
  /** A description in one line, without a full stop. */
  readonly summary: string;
  readonly description: string;
  /** The meaning of each exit code. */
  readonly exitCodes: Readonly<Record<number, string>>;
  readonly example: { readonly purpose: string; readonly arguments: string };
  /** The page in docs/ that describes the command in detail. */
  readonly page: string;
}

const serviceExitCodes = {
  0: "Stopped by SIGTERM or SIGINT, or `--config.check` found no error",
  1: "Cannot listen on an address",
  2: "Invalid flag or file",
};

export const topics: Readonly<Record<ProgramMode, HelpTopic>> = {
  exporter: {
    summary: "Prometheus exporter and alerting sidecar for corosync's votequorum",
    description:
      "Without a command, the program runs as a service on a cluster node. It watches corosync, serves metrics and a status page, and sends alerts. SIGHUP reloads its configuration file. The packages read its flags from `ARGS` in `/etc/default/votequorum-exporter` (`/etc/sysconfig/votequorum-exporter` on RHEL and SLES).",
    exitCodes: serviceExitCodes,
    example: { purpose: "Check what the service would load", arguments: "--config.check" },
    page: "configure.md",
  },
  status: {
    summary: "Show quorum, votes, nodes and links",
    description:
      "Shows the cluster as this node sees it now. With `--cluster`, it shows which nodes see each other, and where their configurations differ. It is a check for Nagios and Icinga, with performance data of this node.",
    exitCodes: {
      0: "OK: quorate with all nodes, and a node can fail",
      1: "WARNING: the next failure costs quorum, a node is missing, a link is down, the quorum device is not voting, the configuration is unsafe or was refused, the ring shows early signs of failure, or a node may be unable to page. With `--cluster` also: a node cannot be queried, or the nodes disagree",
      2: "CRITICAL: no quorum, a split brain, or services are blocked because the token is lost or membership is stuck. With `--cluster` also: the cluster is partitioned",
      3: "UNKNOWN: the exporter or corosync does not answer, or a flag or file is invalid",
    },
    example: { purpose: "See which nodes see each other", arguments: "status --cluster" },
    page: "operate/troubleshooting.md",
  },
  why: {
    summary: "Explain why quorum or a node was lost",
    description:
      "Explains the latest incident, of the cluster or of the given node, from the journals of all nodes. It names a cause only if the evidence is conclusive. As root, it also looks in the system log for who fenced a node.",
    exitCodes: {
      0: "The events were read, whether or not there was an incident",
      3: "No events could be read, the node is unknown, or a flag or file is invalid",
    },
    example: { purpose: "Find out what happened to node3 in the last week", arguments: "why node3 --since=7d" },
    page: "operate/why.md",
  },
  "ok-to-stop": {
    summary: "Check whether nodes can stop without losing quorum",
    description:
      "Works out whether the others keep quorum if the given nodes stop now. Nodes are given by name or ID; the default is this node. The answer covers only quorum, not guests, Pacemaker's resources or Ceph: move services away first.",
    exitCodes: {
      0: "YES: the other nodes keep quorum",
      1: "NO: they would lose quorum, have none now, or are in a split brain",
      3: "UNKNOWN: the answer depends on something that no exporter reports, the node has refused its `corosync.conf` and may not rejoin, or a node name, flag or file is invalid",
    },
    example: {
      purpose: "Reboot this node only if the cluster keeps quorum",
      arguments: "ok-to-stop && systemctl reboot",
    },
    page: "operate/maintenance.md",
  },
  doctor: {
    summary: "Check the setup, and say what is wrong",
    description:
      "Checks the exporter, corosync, this host, the receivers and the other exporters. `FAIL` marks a problem, and `WARN` what can cause trouble later. Run it as root. With `--url`, the checks of this host are skipped.",
    exitCodes: {
      0: "No check failed; there may be warnings",
      1: "At least one check failed",
      2: "Invalid flag",
      3: "The file of `--http.config.file` is invalid or unreadable",
    },
    example: { purpose: "Check this node after installing the package", arguments: "doctor" },
    page: "operate/troubleshooting.md",
  },
  runbook: {
    summary: "Print a runbook, or one of its sections",
    description:
      "Prints a page of the installed manual as Markdown, without a running exporter or a network. NAME has the form of the links in the runbooks. Without it, the names are listed. In a terminal, each link becomes the command that opens it, and a long text is shown by `$PAGER`, `less` or `more`. If `status`, `why`, `doctor` or `ok-to-stop` find something wrong, their last line is this command for the worst of it.",
    exitCodes: { 0: "The text or the list was printed", 2: "Unknown name or section" },
    example: { purpose: "Read how to start a node safely", arguments: "runbook CorosyncNodeLost.md#start-a-node" },
    page: "runbooks/README.md",
  },
  "test-alert": {
    summary: "Send a test alert to every receiver",
    description:
      "Makes the running exporter send a test alert, so that its own configuration, user and network are tested. It warns of each silence in Alertmanager that covers the test alert or a page of this node, or that names the cluster. Run it as root.",
    exitCodes: {
      0: "Every receiver accepted the alert",
      1: "A receiver did not accept it or answered with a web page, none is configured, the service cannot load its files, or the exporter does not answer",
      2: "Invalid flag",
    },
    example: {
      purpose: "Prove that an urgent message reaches the person on call",
      arguments: "test-alert --severity=critical",
    },
    page: "alerting/notifications.md",
  },
  reload: {
    summary: "Apply changes of the configuration file",
    description:
      "Makes the running exporter read its receivers again. If it refuses them, it says why and keeps the old ones. `systemctl reload votequorum-exporter` runs this command. Run it as root.",
    exitCodes: {
      0: "The new configuration is in use",
      1: "A file is invalid, the web config is refused, or the exporter does not answer",
      2: "Invalid flag",
    },
    example: { purpose: "Apply a new receiver, and test it", arguments: "reload && votequorum-exporter test-alert" },
    page: "configure.md",
  },
  qnetd: {
    summary: "Run the exporter for a corosync-qnetd server",
    description:
      "Runs as a service beside corosync-qnetd, and serves metrics about the clusters that use it as their quorum device. It remembers a cluster that has disconnected, until `qnetd forget CLUSTER` is run.",
    exitCodes: {
      ...serviceExitCodes,
      0: "Stopped by SIGTERM or SIGINT, or `--config.check` or `forget` succeeded",
      1: "Cannot listen on an address, or `forget` failed",
    },
    example: { purpose: "Stop the alerts about a decommissioned cluster", arguments: "qnetd forget shop" },
    page: "qnetd.md",
  },
};

/** These flags are accepted with every command, and handled before its flags are parsed. */
export const generalFlags: readonly Flag[] = [
  { name: "help", summary: "Show help, then exit; also -h" },
  { name: "help-man", summary: "Print the man page, then exit" },
  { name: "version", summary: "Show the version, then exit" },
];

/** For example "votequorum-exporter why [FLAGS] [NODE]". */
export function synopsis(mode: ProgramMode): string {
  const command = mode === "exporter" ? PROGRAM : `${PROGRAM} ${mode}`;
  const { flags, words = "" }: CommandSyntax = flagTable[mode];
  return `${command} ${flags.length > 0 ? "[FLAGS]" : ""} ${words}`.trimEnd();
}

/** For example "--since=DURATION". */
export function flagSyntax({ name, value }: Flag): string {
  return value === undefined ? `--${name}` : `--${name}=${value}`;
}

/** Joins a flag's summary, details and default value into one paragraph. */
export function flagDescription(flag: Flag): string {
  const sentences = [`${flag.summary}.`];
  if (flag.details !== undefined) sentences.push(flag.details);
  if (flag.default !== undefined) sentences.push(`The default is \`${flag.default}\`.`);
  return sentences.join(" ");
}
