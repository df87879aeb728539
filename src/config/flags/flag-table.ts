// Declares every flag of the program. The parser, the TypeScript types of the values, --help, the command reference and
// the man page are all derived from this table.
import { severities } from "../../state/health/finding.ts";
import { alertmanagerUrlFormat } from "../receivers/receivers-file.ts";
import { notifyUrlFormat } from "../receivers/notify-config.ts";
import { endpointUrlFormat, webhookUrlFormat } from "../receivers/webhook-config.ts";
import type { Flag, FlagValues, CommandSyntax } from "./command-line.ts";
import {
  textFormat,
  durationFormat,
  exporterUrlFormat,
  externalUrlFormat,
  intervalFormat,
  oneOf,
  telemetryPathFormat,
} from "./formats.ts";
import { listenAddressFormat } from "./listen-address.ts";

export const commandNames = [
  "status",
  "why",
  "ok-to-stop",
  "doctor",
  "runbook",
  "test-alert",
  "reload",
  "qnetd",
] as const;

export type CommandName = (typeof commandNames)[number];

/** The exporter runs when no command is given. */
export type ProgramMode = CommandName | "exporter";

/** The parsed flags of a command, or of the exporter. */
export type FlagsOf<Mode extends ProgramMode> = FlagValues<(typeof flagTable)[Mode]["flags"]>;

/** The flags of every command that queries exporters. */
export type ClientFlags = FlagValues<typeof clientFlags>;

function webFlags(defaultAddress: string) {
  return [
    {
      name: "web.listen-address",
      value: "ADDRESS",
      format: listenAddressFormat,
      default: defaultAddress,
      summary: "Address to listen on; repeatable",
      isRepeatable: true,
      details:
        "Accepts `:PORT`, `HOST:PORT`, `[IPv6]:PORT` and `unix:/PATH`. A host name stands for all its addresses.",
    },
    {
      name: "web.telemetry-path",
      value: "PATH",
      format: telemetryPathFormat,
      default: "/metrics",
      summary: "Path under which metrics are served",
    },
    {
      name: "web.config.file",
      value: "FILE",
      format: textFormat,
      summary: "TLS, logins and headers of the web server",
      details: "The format is that of Prometheus' exporter-toolkit.",
    },
    { name: "web.systemd-socket", summary: "Use systemd socket activation" },
  ] as const satisfies readonly Flag[];
}

function journalPathFlag(summary: string, service: string) {
  return {
    name: "journal.path",
    value: "FILE",
    format: textFormat,
    summary,
    details: `The default is \`journal.jsonl\` in the state directory of the service, \`/var/lib/${service}\`.`,
  } as const satisfies Flag;
}

const logFlags = [
  {
    name: "log.level",
    value: "LEVEL",
    format: oneOf(["debug", "info", "warn", "error"]),
    default: "info",
    summary: "One of debug, info, warn, error",
  },
  {
    name: "log.format",
    value: "FORMAT",
    format: oneOf(["logfmt", "json"]),
    default: "logfmt",
    summary: "One of logfmt, json",
    details: "Logs go to standard error.",
  },
] as const satisfies readonly Flag[];

const configCheckFlag = { name: "config.check", summary: "Check flags and files, then exit" } as const satisfies Flag;

const clientFlags = [
  {
    name: "url",
    value: "URL",
    format: exporterUrlFormat,
    summary: "Query this exporter instead of the local one",
    details: "For example `http://node2:10064`.",
  },
  {
    name: "http.config.file",
    value: "FILE",
    format: textFormat,
    summary: "CA, client certificate and login for the exporters",
    details:
      "The format is Prometheus' HTTP client configuration. The default is `/etc/votequorum-exporter/client.yml`, if it exists.",
  },
] as const satisfies readonly Flag[];

export const flagTable = {
  exporter: {
    flags: [
      {
        name: "config.file",
        value: "FILE",
        format: textFormat,
        summary: "File with receivers of any kind",
        details:
          "It keeps URLs private, and also sets logins, TLS, a proxy and external labels. The default is `/etc/votequorum-exporter/config.yml`.",
      },
      ...webFlags(":10064"),
      {
        name: "web.external-url",
        value: "URL",
        format: externalUrlFormat,
        summary: "URL of this exporter, for links in alerts",
        details:
          "The default is made of the host name and the port. If it has a path, the reverse proxy must remove that path from requests.",
      },
      {
        name: "corosync.poll-interval",
        value: "DURATION",
        format: intervalFormat,
        default: "1s",
        summary: "How often to read the votes",
        details: "Changes of quorum and membership are reported immediately.",
      },
      {
        name: "corosync.timeout",
        value: "DURATION",
        format: intervalFormat,
        default: "2s",
        summary: "How long corosync may take to answer",
        details: "After that, its state is unknown.",
      },
      {
        name: "no-collector.cmap",
        summary: "Do not read link and token statistics",
        details:
          "This turns off their metrics, the early warnings, and the detection of a lost token. `--collector.cmap` undoes it.",
      },
      journalPathFlag("Where to store events and counters", "votequorum-exporter"),
      {
        name: "notify.url",
        value: "URL",
        format: notifyUrlFormat,
        summary: "Phone, chat or mailbox to notify; repeatable",
        isRepeatable: true,
        details:
          "Takes a URL of ntfy.sh, Slack, Discord or Telegram; a URL with the prefix `ntfy+`, `gotify+`, `slack+`, `discord+` or `telegram+`; or `smtp://HOST?to=ADDRESS`. Local users can read flags, so put a secret URL into the configuration file.",
      },
      {
        name: "alertmanager.url",
        value: "URL",
        format: alertmanagerUrlFormat,
        summary: "Alertmanager to send alerts to; repeatable",
        isRepeatable: true,
      },
      {
        name: "webhook.url",
        value: "URL",
        format: webhookUrlFormat,
        summary: "Webhook to send alerts to; repeatable",
        isRepeatable: true,
        details: "The body is in Alertmanager's webhook format.",
      },
      {
        name: "heartbeat.url",
        value: "URL",
        format: endpointUrlFormat,
        summary: "Dead man's switch to ping; repeatable",
        isRepeatable: true,
        details: "It is requested once a minute while this node has quorum and is not blocked.",
      },
      {
        name: "alertmanager.config.file",
        value: "FILE",
        format: textFormat,
        summary: "Further file with receivers; repeatable",
        isRepeatable: true,
        details: "It has the format of `--config.file`.",
      },
      ...logFlags,
      {
        ...configCheckFlag,
        details:
          "If you give no other flag, it checks what the service would load: the flags in `ARGS`, and all configuration files. If you give other flags, it checks only those, and the files that they name.",
      },
    ],
  },
  status: {
    flags: [
      { name: "cluster", summary: "Query all nodes and compare their views" },
      { name: "json", summary: "Print the status as JSON", details: "The exit code is the same." },
      ...clientFlags,
    ],
  },
  why: {
    words: "[NODE]",
    flags: [
      {
        name: "since",
        value: "DURATION",
        format: durationFormat,
        default: "24h",
        summary: "How far to look back, such as 90m or 7d",
      },
      { name: "json", summary: "Print all incidents as JSON" },
      {
        name: "debug",
        summary: "Also print which rule decided each fault, and its evidence",
        details: "For bug reports. The format can change. No effect with `--json`.",
      },
      ...clientFlags,
    ],
  },
  "ok-to-stop": {
    words: "[NODE...]",
    flags: [
      { name: "json", summary: "Print the answer as JSON", details: "The exit code is the same." },
      ...clientFlags,
    ],
  },
  doctor: { flags: clientFlags },
  runbook: { words: "[NAME]", flags: [] },
  "test-alert": {
    flags: [
      {
        name: "severity",
        value: "SEVERITY",
        format: oneOf(severities),
        default: "info",
        summary: "One of info, warning, critical",
        details: "With `critical`, the alert takes the route of a real page, and is then resolved.",
      },
    ],
  },
  reload: { flags: [] },
  qnetd: {
    words: "[forget CLUSTER]",
    flags: [
      ...webFlags(":10065"),
      {
        name: "qnetd.socket",
        value: "FILE",
        format: textFormat,
        default: "/run/corosync-qnetd/corosync-qnetd.sock",
        summary: "Control socket of corosync-qnetd",
      },
      journalPathFlag("Where to store the known clusters", "votequorum-exporter-qnetd"),
      ...logFlags,
      configCheckFlag,
    ],
  },
} as const satisfies Record<ProgramMode, CommandSyntax>;
