// What each key and URL of a receiver becomes, and which ones are refused. Nothing is sent.
import assert from "node:assert/strict";
import { test } from "node:test";
import { DEFAULT_CIPHERS } from "node:tls";
import type { HttpClient } from "../../../src/config/client/http-client.ts";
import { type Config, loggableSettings, readExporterConfig, receiverLines } from "../../../src/config/config.ts";
import { normalizeUrl, readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { detectServiceFromUrl, webhookFormatWarning } from "../../../src/config/receivers/services.ts";
import { assertRefusals, assertResults, each, inMemory } from "../in-memory.ts";

const FILE_FLAG = "--alertmanager.config.file=file";
const secrets = { padded: " \t a b \r\n\n", empty: "", word: "s3cret" };

function read(file: string, ...flags: readonly string[]): Promise<Config> {
  return readExporterConfig([FILE_FLAG, ...flags], { SITE: "north" }, undefined, inMemory({ file, ...secrets }));
}

async function clientOf(keys: string): Promise<HttpClient> {
  return (await read(`webhooks: [{ url: "http://a", ${keys} }]`)).webhooks[0]?.client ?? assert.fail();
}

async function notifierOf(url: string): Promise<Config["notifiers"][number]> {
  return (await read("", `--notify.url=${url}`)).notifiers[0] ?? assert.fail();
}

test("a receiver follows redirects and waits 9 s, unless its keys say otherwise, and never waits over 10 minutes", async () => {
  const usual = { headers: {}, tls: {}, proxy: undefined, followRedirects: true, timeoutMs: 9_000 };
  await assertResults(clientOf, {
    ...each(["", "timeout: 0", "proxy_url: ''", "enable_http2: false"], usual),
    "timeout: 1h": { ...usual, timeoutMs: 600_000 },
    "http_config: { follow_redirects: false }": { ...usual, followRedirects: false },
    "proxy_url: 'http://p:3128/'": { ...usual, proxy: { origin: "http://p:3128", headers: {} } },
    "proxy_url: 'http://a:b@p'": {
      ...usual,
      proxy: { origin: "http://p", headers: { "Proxy-Authorization": `Basic ${btoa("a:b")}` } },
    },
  });
});

test("each form of a login becomes its header, without the white space around a secret in a file", async () => {
  await assertResults(async (keys) => (await clientOf(keys)).headers, {
    "basic_auth: { username: me }": { Authorization: [`Basic ${btoa("me:")}`] },
    "basic_auth: { password_file: padded, password: '' }": { Authorization: [`Basic ${btoa(":a b")}`] },
    "basic_auth: { password_file: '', password: a }": { Authorization: [`Basic ${btoa(":a")}`] },
    "authorization: { type: ' Token ', credentials: a }": { Authorization: ["Token a"] },
    'bearer_token: "a\\n\\n"': { Authorization: ["Bearer a"] },
    "bearer_token_file: padded": { Authorization: ["Bearer a b"] },
    "http_headers: { Hostname: { values: [a], secrets: [b], files: [padded] } }": { Hostname: ["a", "b", "a b"] },
  });
});

test("client settings that contradict each other, or that no request could carry, are refused", async () => {
  const reserved = ["Host", "authorization", "Content-Type", "Proxy-Connection", "'a b'"];
  await assertRefusals(clientOf, {
    "basic_auth: {}": /expected username and password, each as text or as file/,
    "authorization: { type: Token }": /expected credentials, each/,
    "bearer_token: a, bearer_token_file: word": /either basic_auth, authorization or bearer_token/,
    "basic_auth: { password: a, password_file: word }": /password_file: expected either the text or its file/,
    "bearer_token_file: empty": /a file that is not empty/,
    "bearer_token_file: s3cret": /a file that can be read/,
    'bearer_token: "a\\nb"': /credentials in one line/,
    "enable_http2: maybe": /true or false/,
    ...each(
      reserved.map((name) => `http_headers: { ${name}: { values: [a] } }`),
      /a header that can be set/,
    ),
    ...each(
      ["https://p", "p:3128", "xhttp://p", "http://p:99999"].map((url) => `proxy_url: '${url}'`),
      /http:\/\/HOST:PORT/,
    ),
    ...each(
      ["/", "?", "#"].map((sign) => `proxy_url: 'http://me:123${sign}s3cret@p'`),
      /%2F, %3F and %23/,
    ),
  });
});

test("a server's certificate is verified unless tls_config turns that off", async () => {
  const usual = {
    ca: undefined,
    servername: undefined,
    rejectUnauthorized: true,
    minVersion: undefined,
    maxVersion: undefined,
  };
  await assertResults(async (keys) => (await clientOf(`tls_config: { ${keys} }`)).tls, {
    "ca: ''": usual,
    "insecure_skip_verify: true": { ...usual, rejectUnauthorized: false },
    "server_name: a, min_version: TLS11, max_version: TLS12": {
      ...usual,
      servername: "a",
      minVersion: "TLSv1.1",
      ciphers: `${DEFAULT_CIPHERS}:@SECLEVEL=0`,
      maxVersion: "TLSv1.2",
    },
  });
});

test("an entry that names no single destination, or has a key that its kind would ignore, is refused", async () => {
  await assertRefusals(read, {
    "webhooks: [{ timeout: 1s }]": /^file:1: webhooks: expected either url or url_file/,
    "webhooks: [{ url: 'http://a', url_file: word }]": /url_file: expected either url or url_file/,
    "heartbeats: [{ url_file: word }]": /url_file: expected a file with one URL/,
    "notify: [{ url: 'smtp://a?to=b', bearer_token: s3cret }]": /"bearer_token" is not accepted/,
    "alertmanagers: [{ scheme: https }]": /expected static_configs or url/,
    "alertmanagers: [{ url: 'http://a', path_prefix: b }]": /either url or path_prefix/,
    "alertmanagers: [{ url: 'http://a', static_configs: [] }]": /either url or static_configs/,
    "alertmanagers: [{ url: 'http://a', api_version: v1 }]": /expected v2/,
    "alertmanagers: [{ static_configs: [{ targets: [a/b] }] }]": /expected HOST:PORT/,
    "alertmanagers: [{ static_configs: [{ targets: ['a:99999'] }] }]": /expected HOST:PORT/,
    ...each(["external_labels: { 1a: b }", "external_labels: { a.b: c }"], /a label name/),
    "global: { external_label: {} }": /expected external_labels/,
    "notfy: []": /expected notify/,
  });
});

test("a webhook gets resolved alerts unless its entry turns them off", async () => {
  const { webhooks } = await read(
    "webhooks: [{ url: 'http://b' }, { url: 'http://c', send_resolved: no }]",
    "--webhook.url=http://a",
  );
  assert.deepEqual(
    webhooks.map(({ sendResolved }) => sendResolved),
    [true, true, false],
  );
});

test("the log and --config.check list each kind of receiver without its secret", async () => {
  const config = await read(`
alertmanagers: [{ static_configs: [{ targets: [am] }], path_prefix: //a/b, api_version: v2, bearer_token: s3cret }]
notify: [{ url: "https://ntfy.sh/s3cret", bearer_token: s3cret }, { url: "smtp://mail?to=s3cret", timeout: 1s }]
webhooks: [{ url: "http://hook/s3cret" }]
heartbeats: [{ url: "http://beat/s3cret" }]`);
  assert.deepEqual(receiverLines(config), [
    "Alertmanager: http://am/a/b",
    "Notify: https://ntfy.sh (ntfy)",
    "Notify: smtp://mail (mail)",
    "Webhook: http://hook",
    "Heartbeat: http://beat",
  ]);
  const { receiverFiles, alertmanagers, notifiers, webhooks, heartbeats } = loggableSettings(config);
  assert.deepEqual(
    [receiverFiles, alertmanagers, notifiers, webhooks, heartbeats],
    [["file"], ["http://am/a/b"], ["https://ntfy.sh", "smtp://mail"], ["http://hook"], ["http://beat"]],
  );
  assert.deepEqual(config.warnings, []);
});

test("a receiver takes a changed secret at its next request, and its name stays unique when its url_file changes", async () => {
  const file =
    "webhooks: [{ url_file: one }, { url_file: two }]\nalertmanagers: [{ url: 'http://am', bearer_token_file: token }]";
  const files = { file, one: "http://a/1\n", two: "http://a/2\n", token: "old" };
  const { webhooks, alertmanagers } = await readExporterConfig([FILE_FLAG], {}, undefined, inMemory(files));
  const names = () => Promise.all(webhooks.map(async ({ reload }) => (await reload?.())?.name));
  assert.deepEqual(await names(), ["http://a", "http://a (2)"]);
  assert.ok(webhooks.every(({ copy }) => copy === undefined));
  files.one = "http://b/1";
  assert.deepEqual(await names(), ["http://b", "http://a (2)"]);
  files.one = "http://a/3";
  assert.deepEqual(await names(), ["http://a", "http://a (2)"]);
  files.token = "new";
  assert.deepEqual((await alertmanagers[0]?.reload?.())?.client.headers, { Authorization: ["Bearer new"] });
});

test("when mistakes are skipped, every valid receiver stays, whatever is wrong beside it", async () => {
  const file =
    "notfy: []\nalerting: text\nnotify: text\nexternal_labels: [a]\nwebhooks: [{ url: a }, { url: 'http://b' }]";
  const config = await readReceiversFile("file", {}, { ...inMemory({ file }), skipsMistakes: true });
  assert.deepEqual(receiverLines(config), ["Webhook: http://b"]);
  assert.deepEqual([config.externalLabels, config.relabelRules], [{}, []]);
});

test("variables in external labels are expanded as by Go's os.Expand", async () => {
  const expand = async (text: string) =>
    (await read(`global: { other: a, external_labels: { a: '${text}' } }`)).externalLabels["a"];
  await assertResults(expand, {
    "${SITE}1": "north1",
    "$SITE.1": "north.1",
    $$SITE: "$SITE",
    $1a: "a",
    "a${b": "ab",
    $toString: "",
  });
});

test("the URL of an Alertmanager loses its last slashes, and its host may be in capitals", async () => {
  await assertResults(normalizeUrl, {
    "http://AM/a/b//": "http://am/a/b",
    "http://10.0.0.1:9093": "http://10.0.0.1:9093",
    ...each(["xhttp://a", "http://a:99999", "http://a/b?c", "http://10.0.0.010"], undefined),
  });
});

test("a service is recognised by its own hosts, and not by one that merely contains their name", async () => {
  const detect = (host: string) => detectServiceFromUrl(new URL(`https://${host}`));
  await assertResults(detect, {
    ...each(["hooks.slack.com", "hooks.slack-gov.com", "discord.com/a/slack"], "slack"),
    ...each(["discord.com", "discordapp.com", "ptb.discord.com", "canary.discord.com"], "discord"),
    ...each(["myhooks.slack.com", "hooks.slack.com.example", "mydiscord.com", "discord.com.example"], undefined),
  });
  await assertResults((host) => webhookFormatWarning(`https://${host}`)?.match(/Teams|--notify.url/)?.[0], {
    ...each(["a.webhook.office.com", "a.logic.azure.com", "a.api.powerplatform.com"], "Teams"),
    "api.telegram.org": "--notify.url",
    ...each(["ntfy.sh", "a.logic.azure.com.example"], undefined),
  });
});

test("unusual but valid URLs of services are accepted", async () => {
  await assertResults(async (url) => (await notifierOf(url)).service, {
    ...each([" NTFY+https://a/topic// ", `https://ntfy.sh/${"a".repeat(64)}`, "https://ntfy.sh/a?tags=b+c"], "ntfy"),
    ...each(
      ["slack+https://chat.example/a@b", "slack+http://10.0.0.1", "slack+http://CHAT", "slack+http://a?b=ftp://c"],
      "slack",
    ),
    "telegram+http://a/bot1?chat_id=2": "telegram",
    "smtps://a/?to=jürgen@mail1.example": "mail",
  });
  const mail = await notifierOf("smtp://a?to=b&to=c@d&from=e");
  assert.ok(mail.service === "mail");
  assert.deepEqual([mail.from, mail.to], ["e@localhost", ["b@localhost", "c@d"]]);
});

test("a URL that would send to the wrong place, or nowhere, is refused with its mistake", async () => {
  await assertRefusals(notifierOf, {
    ...each([`https://ntfy.sh/${"a".repeat(65)}`, "https://ntfy.sh/s3cret.txt"], /a topic after the host/),
    "https://api.telegram.org/bot/s3cret?chat_id=1": /\/botTOKEN after the host/,
    "https://ntfy.sh/a s3cret": /without spaces/,
    "https://ntfy.sh/a https://ntfy.sh/s3cret": /give each its own entry/,
    "https://ntfy.sh/s3cret\ufffd": /in UTF-8/,
    "smtp://me:s3cret/x@mail?to=a": /%2F, %3F and %23/,
    ...each(["smtp://a/b?to=c", "smtp://a?to=b#c"], /directly after the host/),
    "smtp://a?to=b&from=c&from=d": /only one from/,
    ...each(["smtp://a?to=b,", "smtp://a?to=b&from=<c@d>", "smtp://a?to=b@"], /plain addresses/),
    ...each(["ntfy+xhttp://a/b", "ntfy+https:///a", "'https://ntfy.sh/a'"], /a URL that starts with .* smtps:\/\/$/),
  });
});

test("each scheme of Apprise and Shoutrrr gets the advice for its own service, and a similar scheme does not", async () => {
  for (const [schemes, advice] of [
    [["ntfy", "ntfys"], /expected ntfy\+https/],
    [["gotify", "gotifys"], /expected gotify\+https/],
    [["slack", "slacks"], /hooks\.slack\.com/],
    [["mmost", "mmosts", "mattermost"], /HOST\/hooks\/TOKEN/],
    [["gchat", "googlechat"], /chat\.googleapis\.com/],
    [["discord", "discords"], /discord\.com/],
    [["tgram", "telegram", "telegrams"], /api\.telegram\.org/],
    [["mailto", "MAILTOS"], /expected smtp:/],
    [["esmtp", "http2"], /not supported/],
  ] as const) {
    for (const scheme of schemes) {
      const similar = each([`x${scheme}://s3cret`, `${scheme}x://s3cret`], /not supported/);
      await assertRefusals(notifierOf, { [` ${scheme}://s3cret`]: advice, ...similar });
    }
  }
});
