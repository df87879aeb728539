// The switch of 32 nodes with long names dies. A real Alertmanager sends the pages through the example's routes to mocks
// of the receivers that the manual names, with the manual's settings.
// @needs lab prometheus openssl aiosmtpd
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { createServer, type RequestListener } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text as readText } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { parse } from "yaml";
import { createAuthority } from "../../lab/certificates.ts";
import { startAlertmanager, startPrometheus } from "../../lab/monitoring.ts";
import { type Network, startNetwork } from "../../lab/network.ts";
import type { Labels } from "../../lab/samples.ts";
import { startMailServer } from "../../lab/smtp.ts";
import { until } from "../../lab/until.ts";
import { clusterOf, startConfiguredNode } from "../alerting/delivery/configured-node.ts";
import { EXAMPLE, MINIMAL_RULES, RULES } from "../alerts/shipped.ts";

interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
}

/** What a person reads, and the size of each field that the service limits. */
interface Page {
  readonly text: string;
  readonly sizes: Readonly<Record<string, number>>;
}

interface Receiver {
  /** The entry of its `*_configs`, for a mock at this URL. */
  readonly config: (url: string) => object;
  readonly read: (body: string) => Page;
  readonly limits: Readonly<Record<string, number>>;
  /** Whether the manual says that the list of nodes may be cut. */
  readonly cutsNames?: boolean;
}

const CLUSTER = 'R&D <production> of the "northern" data center, hall 2'.padEnd(60, "x");
const NODES = Array.from({ length: 32 }, (_, index) => `node${index + 10}.`.padEnd(48, "x") + ".example.com");
/** Alertmanager's default title lists the values of all labels that the alerts have in common. */
const SITE_LABELS = { datacenter: "north-campus-hall-2", team: "database-operations" };

const manual = /^## Receivers$(.*?)^## /ms.exec(readFileSync("docs/alerting/alertmanager.md", "utf8"))?.[1] ?? "";

/** The settings that follow the name of a receiver in the manual, in the same line or in a block below it. */
function settingsOf(key: string): Readonly<Record<string, unknown>> {
  const pattern = new RegExp(`\`${key}\`, (?:also )?set(?::\\n\\n\`\`\`yaml\\n(.*?)\`\`\`| \`(.*?)\`)`, "s");
  const [, block, inline] = pattern.exec(manual) ?? [];
  return parse(block ?? inline ?? assert.fail(`The manual has no settings for ${key}`)) as Record<string, unknown>;
}

const { message } = settingsOf("discord_configs");

const receivers: Readonly<Record<string, Receiver>> = {
  // https://discord.com/developers/docs/resources/message#embed-object-embed-limits
  discord_configs: {
    config: (url) => ({ webhook_url: url, ...settingsOf("discord_configs") }),
    read(body) {
      const [{ title, description }] = (JSON.parse(body) as { embeds: [{ title: string; description: string }] })
        .embeds;
      return { text: description, sizes: { title: title.length, description: description.length } };
    },
    limits: { title: 256, description: 4_096 },
  },
  // https://core.telegram.org/bots/api#sendmessage
  telegram_configs: {
    config: (url) => ({ api_url: url, bot_token: "1", chat_id: 1, message, ...settingsOf("telegram_configs") }),
    read(body) {
      const { text, parse_mode } = JSON.parse(body) as { text: string; parse_mode?: string };
      // As HTML, the name of the cluster has an unknown tag, for which Telegram refuses the message.
      return { text: parse_mode === undefined ? text : "", sizes: { text: text.length } };
    },
    limits: { text: 4_096 },
  },
  // https://pushover.net/api#limits
  pushover_configs: {
    // The URL of Pushover is fixed, so the mock takes the place of a proxy, and answers the request itself.
    config: (url) => ({
      user_key: "1",
      token: "1",
      http_config: { proxy_url: url, tls_config: { insecure_skip_verify: true } },
      message,
    }),
    read(query) {
      const [text = "", title = ""] = ["message", "title"].map((key) => new URLSearchParams(query).get(key) ?? "");
      return { text, sizes: { title: title.length, message: text.length } };
    },
    limits: { title: 250, message: 1_024 },
    cutsNames: true,
  },
  // https://learn.microsoft.com/en-us/connectors/teams/
  msteamsv2_configs: {
    config: (url) => ({ webhook_url: url, text: String(message).replaceAll("\n", "\n\n") }),
    read(body) {
      const { attachments } = JSON.parse(body) as { attachments: [{ content: { body: { text: string }[] } }] };
      return { text: attachments[0].content.body.at(-1)?.text ?? "", sizes: { bytes: Buffer.byteLength(body) } };
    },
    limits: { bytes: 28_000 },
  },
  // https://docs.slack.dev/reference/methods/chat.postMessage advises this limit, and cuts at ten times as much.
  slack_configs: {
    config: (url) => ({ api_url: url, ...settingsOf("slack_configs") }),
    read(body) {
      const [{ title, text }] = (JSON.parse(body) as { attachments: [{ title: string; text: string }] }).attachments;
      // Slack takes whatever stands between angle brackets for a link.
      const shown = text.replaceAll(/<.*?>/g, "").replaceAll("&lt;", "<").replaceAll("&gt;", ">");
      return { text: `${title}\n${shown.replaceAll("&amp;", "&")}`, sizes: { text: text.length } };
    },
    limits: { text: 4_000 },
  },
};

test("each receiver that the manual names is tried here", () => {
  const named = new Set(manual.match(/\w+_configs/g));
  assert.deepEqual([...named].sort(), [...Object.keys(receivers), "email_configs"].sort());
});

test("the largest page fits each receiver, and names the event, the nodes, a command and the runbook", async (t) => {
  const ofNodes = await alertsOfNodes();
  const [ofFullRules, ofMinimalRules] = await Promise.all([alertsOfRules(t, RULES), alertsOfRules(t, MINIMAL_RULES)]);
  const network = await startNetwork();
  const pages = new Map(knownReceivers().map((key): [string, Page[]] => [key, []]));
  await using mailServer = await startMailServer({}, network.hub);
  const mail = { to: "ops@example.com", from: "am@example.com", smarthost: `127.0.0.1:${mailServer.port}` };
  const pager: Record<string, unknown> = {
    name: "pager",
    email_configs: [{ ...mail, require_tls: false, ...settingsOf("email_configs") }],
  };
  for (const [key, received] of pages) {
    const { config, read } = receivers[key] ?? assert.fail();
    pager[key] = [config(await startMock(t, network, (body) => received.push(read(body))))];
  }
  const example = readFileSync(EXAMPLE, "utf8").replaceAll(/(group_wait|group_interval): \w+/g, "$1: 1s");
  const config = { ...(parse(example) as object), receivers: [pager, { name: "tickets" }] };
  const { url, service } = await startAlertmanager(network, JSON.stringify(config));
  t.after(() => {
    for (const error of new Set(service.stderr.match(/ err=.*/g))) t.diagnostic(error);
  });
  const largest = new Map<string, number>();
  const noteSize = (field: string, size: number) => largest.set(field, Math.max(size, largest.get(field) ?? 0));

  async function send(firing: readonly Alert[], resolved: readonly Alert[]): Promise<void> {
    const endsAt = new Date().toISOString();
    const body = JSON.stringify([...firing, ...resolved.map((alert) => ({ ...alert, endsAt }))]);
    const headers = { "Content-Type": "application/json" };
    assert.ok((await fetch(`${url}/api/v2/alerts`, { method: "POST", headers, body })).ok);
    for (const [key, received] of pages) {
      const { limits, cutsNames = false } = receivers[key] ?? assert.fail();
      const isTooLong = ({ sizes }: Page) => Object.entries(sizes).some(([field, size]) => size > (limits[field] ?? 0));
      // Alertmanager may notify while it is still storing the alerts, so the first page can lack some.
      await until(`${key} has the page`, () => {
        if (!received.some(isTooLong)) assertUseful(received.at(-1)?.text ?? "", firing, resolved, cutsNames);
        return true;
      });
      for (const page of received.splice(0)) {
        assert.ok(!isTooLong(page), `${key} got ${JSON.stringify(page.sizes)}, and takes ${JSON.stringify(limits)}`);
        for (const [field, size] of Object.entries(page.sizes)) noteSize(`${key} ${field}`, size);
      }
    }
    const subject = firing.length > 0 ? `[FIRING:${firing.length}]` : "[RESOLVED]";
    const { text } = await until("the mail arrives", () => {
      const last = mailServer.mails().at(-1);
      return last?.headers["subject"]?.startsWith(subject) === true && last;
    });
    noteSize("email_configs html", text.length);
  }

  const oneNode = ofMinimalRules.quorumLost.slice(0, 1);
  for (const alerts of [ofNodes, ...Object.values(ofFullRules), ...Object.values(ofMinimalRules), oneNode]) {
    await send(alerts, []);
    if (alerts.length > 1) await send(alerts.slice(1), alerts.slice(0, 1));
    await send([], alerts.length > 1 ? alerts.slice(1) : alerts);
  }
  for (const [field, size] of largest) t.diagnostic(`${field}: ${size}`);
});

function assertUseful(text: string, firing: readonly Alert[], resolved: readonly Alert[], cutsNames: boolean): void {
  const isFiring = firing.length > 0;
  const listed = isFiring ? firing : resolved;
  const { labels, annotations } = listed[0] ?? assert.fail();
  const required = [
    isFiring ? "FIRING" : "RESOLVED",
    CLUSTER,
    annotations["runbook_url"] ?? assert.fail(),
    ...(isFiring ? ["votequorum-exporter status --cluster"] : []),
    ...(cutsNames ? [`Affected (${listed.length})`] : listed.flatMap((alert) => alert.labels["node_name"] ?? [])),
  ];
  for (const words of required) assert.ok(text.includes(words), `"${words}" is not in: ${text}`);
  assert.match(text, labels["alertname"] === "CorosyncQuorumLost" ? /no quorum/ : /is down|reports quorum/);
  if (!isFiring) return;
  // A description may name a node as missing. The list, in which no commas separate the names, has none that is back.
  const lists = text.split("\n").filter((line) => !line.includes(","));
  for (const alert of resolved) assert.ok(!lists.join().includes(alert.labels["node_name"] ?? assert.fail()), text);
}

/** Alertmanager 0.25 has no receiver for Microsoft Teams. */
function knownReceivers(): readonly string[] {
  const version = execFileSync("prometheus-alertmanager", ["--version"], { encoding: "utf8" });
  const hasTeams = Number(/version 0\.(\d+)/.exec(version)?.[1] ?? Infinity) >= 28;
  return Object.keys(receivers).filter((key) => key !== "msteamsv2_configs" || hasTeams);
}

/** Each node is alone, so that its description names all others as missing. */
async function alertsOfNodes(): Promise<readonly Alert[]> {
  const names = Object.fromEntries(NODES.map((name, index) => [index + 1, name]));
  const alerts: Alert[] = [];
  for (const [index, name] of NODES.entries()) {
    using node = await startConfiguredNode(clusterOf(CLUSTER, names, name));
    await node.form([index + 1]);
    await node.wait(10);
    const { labels, annotations } = node.alertsInAlertmanager()[0] ?? assert.fail();
    alerts.push({ labels: { ...labels, ...SITE_LABELS }, annotations });
  }
  return alerts;
}

/** The full rules raise no CorosyncQuorumLost while no node has quorum, so the first node keeps it for a while. */
async function alertsOfRules(t: TestContext, file: string): Promise<Record<"quorumLost" | "clusterDown", Alert[]>> {
  const network = await startNetwork();
  let quorateNode = NODES[0];
  const exporters = await listen(t, network, ({ url = "" }, response) => {
    const name = url.slice(1);
    const labels = `{cluster_name=${JSON.stringify(CLUSTER)},node_name="${name}"}`;
    response.setHeader("Content-Type", "text/plain; version=0.0.4");
    response.end(`votequorum_up${labels} 1\nvotequorum_quorate${labels} ${Number(name === quorateNode)}\n`);
  });
  const rules = readFileSync(file, "utf8").replaceAll(/^( +(?:for|interval)): \w+$/gm, "$1: 2s");
  await writeFile(network.hub.path("/run/rules.yml"), rules);
  const targets = NODES.map((name) => ({
    targets: [new URL(exporters.url).host],
    labels: { __metrics_path__: `/${name}`, instance: `${name}:10064`, ...SITE_LABELS },
  }));
  const prometheus = await startPrometheus(network, {
    rule_files: ["rules.yml"],
    scrape_configs: [{ job_name: "votequorum", scrape_interval: "1s", static_configs: targets }],
  });
  const firing = (name: string, count: number) =>
    until(`${file} fires ${count} of ${name}`, async () => {
      const answer = await fetch(`${prometheus.url}/api/v1/alerts`);
      const { data } = (await answer.json()) as { data: { alerts: (Alert & { state: string })[] } };
      const alerts = data.alerts.filter(({ labels, state }) => labels["alertname"] === name && state === "firing");
      return alerts.length >= count && alerts.map(({ labels, annotations }) => ({ labels, annotations }));
    });
  await firing("CorosyncQuorumLost", NODES.length - 1);
  quorateNode = undefined;
  const clusterDown = await firing("CorosyncClusterDown", 1);
  const quorumLost = await firing("CorosyncQuorumLost", NODES.length - 1);
  await prometheus.service.stop();
  return { quorumLost, clusterDown };
}

/** Accepts each request, also as a proxy for HTTPS, and passes on its body, or its query if it has no body. */
async function startMock(t: TestContext, network: Network, onRequest: (body: string) => void): Promise<string> {
  const answer: RequestListener = (request, response) =>
    void readText(request).then((body) => {
      onRequest(body || new URL(request.url ?? "", "http://mock").search);
      // Slack's notifier expects "ok", and Telegram's the message that was sent.
      response.end(request.url?.endsWith("/sendMessage") ? '{"ok":true,"result":{"chat":{}}}' : "ok");
    });
  const { server, url } = await listen(t, network, answer);
  const tlsServer = createTlsServer(await (await createAuthority()).issue("mock", ["DNS:mock"]), answer);
  server.on("connect", (_request, socket) => {
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    tlsServer.emit("connection", socket);
    t.after(() => socket.destroy());
  });
  return url;
}

async function listen(t: TestContext, { hostAddress }: Network, listener: RequestListener) {
  const server = createServer(listener).listen(0, hostAddress);
  await once(server, "listening");
  t.after(() => {
    server.close().closeAllConnections();
  });
  return { server, url: `http://${hostAddress}:${(server.address() as AddressInfo).port}` };
}
