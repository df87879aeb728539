// The values that flags accept, at the edges of each format.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultConfigFile } from "../../../src/config/config.ts";
import { controlSocketPath } from "../../../src/config/control-socket.ts";
import { parseDuration } from "../../../src/config/duration.ts";
import { closestName, parseOrThrow, readCommandLine, withoutSecrets } from "../../../src/config/flags/command-line.ts";
import { commandNames, flagTable } from "../../../src/config/flags/flag-table.ts";
import { exporterUrlFormat, intervalFormat, telemetryPathFormat } from "../../../src/config/flags/formats.ts";
import { formatListenAddress, listenAddressFormat, systemdSockets } from "../../../src/config/flags/listen-address.ts";
import { readServerFlags } from "../../../src/config/flags/server-flags.ts";
import { UsageError } from "../../../src/config/usage-error.ts";
import { assertRefusals, assertResults, each } from "../in-memory.ts";

const exporter = (line: string) => readCommandLine(line.split(" "), flagTable.exporter);

test("each command has its released flags and defaults", () => {
  const client = { url: undefined, "http.config.file": undefined };
  assert.deepEqual(Object.fromEntries(commandNames.map((name) => [name, readCommandLine([], flagTable[name]).flags])), {
    status: { ...client, cluster: false, json: false },
    why: { ...client, since: 24 * 3_600_000, json: false, debug: false },
    "ok-to-stop": { ...client, json: false },
    doctor: client,
    "test-alert": { severity: "info" },
    reload: {},
    runbook: {},
    qnetd: {
      "web.listen-address": [{ kind: "tcp", host: "", port: 10065 }],
      "web.telemetry-path": "/metrics",
      "web.config.file": undefined,
      "web.systemd-socket": false,
      "qnetd.socket": "/run/corosync-qnetd/corosync-qnetd.sock",
      "journal.path": undefined,
      "log.level": "info",
      "log.format": "logfmt",
      "config.check": false,
    },
  });
});

test("names of nodes may stand before, between and after the flags of a command", () => {
  const { words, flags } = readCommandLine(["a", "--json", "b", "--url=http://c", "d"], flagTable["ok-to-stop"]);
  assert.deepEqual([words, flags.json], [["a", "b", "d"], true]);
});

test("only a flag that overrides another value causes a warning", async () => {
  await assertResults((line) => exporter(line).warnings, {
    "--log.level=warn --log.level=warn": [],
    "--webhook.url=http://a --webhook.url=http://b": [],
    "--log.level=warn --log.level=info": ["--log.level is given more than once: only the last one counts"],
    "--no-collector.cmap --collector.cmap": ["--no-collector.cmap is overridden by --collector.cmap"],
  });
});

test("a word that only resembles a flag is refused, and a secret value is never shown", async () => {
  await assertRefusals(exporter, {
    "x--config.check": /^Unknown argument/,
    "--no-config.check": /^Unknown flag --no-config.check/,
    "-log.level=info": /did you mean --log.level\?/,
    "--heartbeat.url=s3cret": /^--heartbeat.url=\*\*\*: expected one URL/,
    "--notify.url=s3cret": /^--notify.url=\*\*\*: /,
    "--webhook.url=ftp://s3cret": /expected one URL/,
  });
  await assertRefusals((flag) => readCommandLine([flag], flagTable.status), { "--url=s3cret": /^--url=\*\*\*: / });
});

test("a bug in a parser is not presented as the user's mistake", () => {
  const format = { accepted: "text", parse: () => assert.fail(new TypeError("bug")) };
  assert.throws(() => parseOrThrow(format, "", (expected) => new UsageError(expected)), TypeError);
});

test("a name is suggested if at most a third of the typed letters have to change", async () => {
  await assertResults((typed) => closestName(typed, ["webhooks", "notify", "url"]), {
    ...each(["NOTIFY", "notfy", "otify", "notif", "xxxnotify", "notifyxxx", "nxtifx", "xxtify"], "notify"),
    ...each(["nxxifx", "xxxify", "tify", "noti", "xxxxnotify", "notifyxxxx", "y", ""], undefined),
    uri: "url",
  });
});

test("errors show only the scheme and the host of a URL", async () => {
  await assertResults(withoutSecrets, {
    "https://me:p@ss@host:1/topic?token": "https://***@host:1/***",
    "https://host?token": "https://host?***",
    "http://[::1]/topic": "http://[::1]/***",
    "host#token": "host#***",
    "/etc/file": "/etc/file",
  });
});

test("durations are read as in Go and Prometheus", async () => {
  await assertResults(parseDuration, {
    "250ms": 250,
    "1.25s": 1_250,
    "1h30m": 5_400_000,
    "1w2d": 9 * 86_400_000,
    ...each(["", "5", "-1s", "1s ", "1sec", "1.s", "1,5s"], undefined),
  });
  await assertResults(intervalFormat.parse, { "99ms": undefined, "100ms": 100, "1m": 60_000, "1m1ms": undefined });
});

test("the path of the metrics can be any plain path that hides neither the API nor the health checks", () => {
  for (const path of ["/", "/apis", "/-x", "/x/api/", "/a.b/c_d~"]) assert.equal(telemetryPathFormat.parse(path), path);
  for (const path of ["/api", "/api/x", "/-", "/-/ready", "metrics", "a/b", "/a b", "/a?b"])
    assert.equal(telemetryPathFormat.parse(path), undefined, path);
});

test("a listen address is printed as it was typed, and one that cannot be bound is refused", async () => {
  const longest = `unix:/${"a".repeat(106)}`;
  for (const text of [":65535", "node1:1", "1st.example:80", "10.0.0.1:1", "[fd00::1]:1", "unix:/a", longest])
    assert.equal(formatListenAddress(listenAddressFormat.parse(text) ?? assert.fail(text)), text);
  assert.equal(formatListenAddress({ kind: "systemd", fd: 3 }), "fd 3 of systemd");
  const invalid = [`${longest}a`, "unix:run/a", "unix:/run/", "[node1]:1", "::1:80", ":80x", "http://a:1", "10.1:1"];
  await assertResults(listenAddressFormat.parse, each(invalid, undefined));
});

test("sockets that systemd passed to another process are not taken, and --config.check needs none", () => {
  assert.throws(() => systemdSockets({ LISTEN_FDS: "1", LISTEN_PID: String(process.pid + 1) }), /passed no socket/);
  assert.equal(readServerFlags(exporter("--web.systemd-socket --config.check"), {}).isCheck, true);
});

test("--url gives the scheme, host, port, path and login of an exporter", async () => {
  const address = { scheme: "http", host: "a", port: 80, prefix: "" };
  await assertResults(exporterUrlFormat.parse, {
    "http://a": { address, login: undefined },
    "http://me@a/b/c//": { address: { ...address, prefix: "/b/c" }, login: `Basic ${btoa("me:")}` },
    "http://:p%40ss@a": { address, login: `Basic ${btoa(":p@ss")}` },
    "HTTPS://[::1]:1": { address: { scheme: "https", host: "::1", port: 1, prefix: "" }, login: undefined },
    ...each(["a:10064", "xhttp://a", "http:///a", "http://a:99999"], undefined),
  });
});

test("the configuration file and the control socket are in the folders that systemd names, or else in the usual ones", () => {
  assert.equal(defaultConfigFile({}), "/etc/votequorum-exporter/config.yml");
  assert.equal(defaultConfigFile({ CONFIGURATION_DIRECTORY: "/a:/b" }), "/a/config.yml");
  assert.equal(controlSocketPath({}), "/run/votequorum-exporter/control.sock");
  assert.equal(controlSocketPath({ RUNTIME_DIRECTORY: "/a" }), "/a/control.sock");
});
