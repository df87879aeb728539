import assert from "node:assert/strict";
import { test } from "node:test";
import { type Config, readExporterConfig } from "../../../src/config/config.ts";
import { UsageError } from "../../../src/config/usage-error.ts";

function configOf(argv: readonly string[], env = {}): Promise<Config> {
  return readExporterConfig(argv, env);
}

async function refusal(...argv: readonly string[]): Promise<string> {
  try {
    await readExporterConfig(argv, {});
  } catch (error) {
    assert.ok(error instanceof UsageError, String(error));
    return error.message;
  }
  assert.fail(`${argv.join(" ")} was accepted`);
}

test("the defaults are port 10064, a journal in /var/lib and no Alertmanager", async () => {
  assert.deepEqual(await configOf([]), {
    isCheck: false,
    listen: [{ kind: "tcp", host: "", port: 10064 }],
    telemetryPath: "/metrics",
    webConfigFile: undefined,
    pollIntervalMs: 1_000,
    timeoutMs: 2_000,
    collectCmap: true,
    journalPath: "/var/lib/votequorum-exporter/journal.jsonl",
    alertmanagers: [],
    notifiers: [],
    webhooks: [],
    heartbeats: [],
    externalUrl: undefined,
    receiverFiles: [],
    missingFile: undefined,
    warnings: [],
    externalLabels: {},
    logLevel: "info",
    logFormat: "logfmt",
  });
});

test("flags are parsed like those of Prometheus' exporters", async () => {
  const cases: readonly (readonly [string, Partial<Config>])[] = [
    [
      "--web.listen-address=127.0.0.1:1 --web.listen-address [::1]:2 --web.listen-address=unix:/run/x.sock",
      {
        listen: [
          { kind: "tcp", host: "127.0.0.1", port: 1 },
          { kind: "tcp", host: "::1", port: 2 },
          { kind: "unix", path: "/run/x.sock" },
        ],
      },
    ],
    ["--collector.cmap --no-collector.cmap", { collectCmap: false }],
    ["--no-collector.cmap --collector.cmap", { collectCmap: true }],
    ["--log.level=WARN", { logLevel: "warn" }],
    ["--corosync.poll-interval=1m", { pollIntervalMs: 60_000 }],
    ["--corosync.timeout=1s500ms", { timeoutMs: 1_500 }],
    // The last one wins.
    ["--log.level=debug --log.level=warn", { logLevel: "warn" }],
  ];
  for (const [flags, expected] of cases) {
    const config = await configOf(flags.split(" "));
    assert.deepEqual({ ...config, warnings: [] }, { ...(await configOf([])), ...expected }, flags);
  }
});

test("an invalid flag is refused with its name, its value and what is accepted", async () => {
  const cases = {
    "--web.lisen-address=:1": /^Unknown flag --web.lisen-address: did you mean --web.listen-address\?$/,
    "--alertmanger.url=http://a:secret@b": /did you mean --alertmanager.url\?$/,
    "--alertmanager.url=http://a:secret@b": /--alertmanager.url=http:\/\/\*\*\*@b.*without user and password/,
    "--alertmanager.url=http://a:9093,http://b:9093": /: expected one http/,
    "--notify.url= ntfy.sh/secret": /^--notify.url=\*\*\*: expected no space /,
    "--webhook.url=https://a/b secret": /expected no space /,
    "--log.level=info ntfy.sh/secret": /^Unknown argument "ntfy.sh\/\*\*\*"/,
    "--alertmanager.url=me:secret@am": /^--alertmanager.url=\*\*\*@am: /,
    "--webhook.url=http://to/secret@a": /: expected %2F for a \/ in the login/,
    "--webhook.url=http://a:99999/secret": /: expected a valid host .* 65535$/,
    "--webhook.url=http://10.0.0.010/secret": /without leading zeros$/,
    "--quux": /^Unknown flag --quux: see --help$/,
    "--log.level=info x": /^Unknown argument "x": expected flags, see --help$/,
    "--web.listen-address=10064": /=10064: expected :PORT, HOST:PORT/,
    "--web.listen-address=:65536": /=:65536: expected/,
    "--web.listen-address=10.0.0.300:1": /=10.0.0.300:1: expected/,
    "--web.telemetry-path=/api/v1/x": /expected a path such as \/metrics/,
    "--corosync.timeout=5": /=5: expected a duration from 100ms to 1m/,
    "--corosync.timeout=2h": /=2h: expected a duration/,
    "--log.level=loud": /^--log.level=loud: expected debug, info, warn, error$/,
    "--log.level": /^--log.level needs a value/,
    "--collector.cmap=false": /--collector.cmap takes no value/,
    "--web.systemd-socket": /systemd passed no socket/,
    "--alertmanager.config.file=/nowhere.yml": /\/nowhere.yml/,
  };
  for (const [flags, expected] of Object.entries(cases)) {
    const message = await refusal(...flags.split(" "));
    assert.match(message, expected);
    assert.doesNotMatch(message, /\n|secret/);
  }
});

test("systemd's STATE_DIRECTORY sets the journal path, and its LISTEN_FDS the sockets to listen on", async () => {
  const env = { STATE_DIRECTORY: "/var/lib/private/x:/var/lib/y", LISTEN_FDS: "2", LISTEN_PID: String(process.pid) };
  const { journalPath, listen } = await configOf(["--web.systemd-socket"], env);
  assert.equal(journalPath, "/var/lib/private/x/journal.jsonl");
  assert.deepEqual(listen, [
    { kind: "systemd", fd: 3 },
    { kind: "systemd", fd: 4 },
  ]);
});
