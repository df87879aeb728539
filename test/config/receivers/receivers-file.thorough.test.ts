// --alertmanager.config.file takes what stands in prometheus.yml. Errors name the line, and never quote the file.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { alertmanagerFromUrl, readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { UsageError } from "../../../src/config/usage-error.ts";

const folder = mkdtempSync(join(tmpdir(), "votequorum-config-"));
after(() => rmSync(folder, { recursive: true }));

function read(text: string | Buffer, env = {}) {
  const path = join(folder, "alertmanagers.yml");
  writeFileSync(path, text);
  return readReceiversFile(path, env);
}

test("paths are relative to the configuration file", async () => {
  writeFileSync(join(folder, "token"), "secret\n");
  const { alertmanagers, externalLabels } = await read(`
alertmanagers:
  - url: https://am.example:9093/prefix/
    authorization:
      credentials_file: token
external_labels:
  site: north
`);
  assert.deepEqual(externalLabels, { site: "north" });
  const [{ url, client } = assert.fail()] = alertmanagers;
  assert.equal(url, "https://am.example:9093/prefix");
  assert.deepEqual(client.headers, { Authorization: ["Bearer secret"] });
});

test("Alertmanagers and external labels are read from a complete prometheus.yml", async () => {
  const { alertmanagers, externalLabels } = await read(
    `
global:
  scrape_interval: 15s
  external_labels: { site: "\${SITE}", price: 5$$, rack: $RACK-$NONE }
rule_files: [votequorum.rules.yml]
alerting:
  alertmanagers:
    - scheme: https
      path_prefix: am/
      api_version: v2
      timeout: 5s
      static_configs:
        - targets: ["am1:9093", "[fd00::1]:9093"]
        - targets: [am3]
scrape_configs:
  - job_name: node
    static_configs: [{ targets: ["a:9100"] }]
`,
    { SITE: "north", RACK: "7" },
  );
  assert.deepEqual(externalLabels, { site: "north", price: "5$", rack: "7-" });
  assert.deepEqual(
    alertmanagers.map(({ url, client }) => [url, client.timeoutMs]),
    [
      ["https://am1:9093/am", 5_000],
      ["https://[fd00::1]:9093/am", 5_000],
      ["https://am3/am", 5_000],
    ],
  );
});

test("values are read as written, even if YAML would make numbers or booleans of them", async () => {
  const { alertmanagers, externalLabels } = await read(`
alertmanagers:
  - url: http://am1:9093
    basic_auth: { username: 00123, password: 1e3 }
    tls_config:
external_labels:
  datacenter: 1
  version: 1.10
  spare: True
  phone: +4915
  constructor: a
  __proto__: b
  prototype: ~
---
`);
  const login = Buffer.from("00123:1e3").toString("base64");
  assert.deepEqual(alertmanagers[0]?.client.headers, { Authorization: [`Basic ${login}`] });
  assert.equal(
    JSON.stringify(externalLabels),
    '{"datacenter":"1","version":"1.10","spare":"True","phone":"+4915","constructor":"a","__proto__":"b","prototype":""}',
  );
});

test("files of any editor are read: UTF-16, byte order marks, all line breaks", async () => {
  const text = "# München\nexternal_labels:\n  site: München\n";
  const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
  const files = [
    `\ufeff${text}`,
    text.replaceAll("\n", "\r\n"),
    text.replaceAll("\n", "\r"),
    utf16,
    Buffer.from(utf16).swap16(),
    utf16.subarray(2),
  ];
  for (const file of files) {
    assert.deepEqual((await read(file)).externalLabels, { site: "München" });
  }
});

const head = "alertmanagers:\n  - url: https://am1\n";
const mistakes: readonly [name: string, text: string | Buffer, expected: RegExp][] = [
  ["a typing error", `${head}    basic_aut: {}\n`, /:3: .*"basic_aut" .*expected basic_auth$/],
  ["a URL without a scheme", "alertmanagers:\n  - url: s3cret:9093\n", /:2: url: expected one http/],
  ["a password in the URL", "alertmanagers:\n  - url: http://a:s3cret@am1\n", /:2: .*without user and password/],
  [
    "USER:PASSWORD as the value of basic_auth",
    `${head}    basic_auth: dave:s3cret\n`,
    /:3: basic_auth: expected a map with username/,
  ],
  [
    "a colon without a space",
    `${head}    basic_auth: { username:dave, password:s3cret }\n`,
    /:3: basic_auth: expected only username/,
  ],
  [
    "a password that resembles a misspelt key",
    `${head}    basic_auth: { dave, passw0rd }\n`,
    /:3: basic_auth: expected only username/,
  ],
  [
    "an unquoted password that starts with *",
    `${head}    basic_auth: { username: a, password: *s3cret }\n`,
    /:3: expected a text that starts with \* in 'quotes'$/,
  ],
  [
    "basic_auth together with authorization",
    `${head}    basic_auth: { username: a, password: s3cret }\n    authorization: { credentials: s3cret }\n`,
    /:4: .*either basic_auth, authorization or bearer_token/,
  ],
  [
    "a password as the value of password_file",
    `${head}    basic_auth: { username: a, password_file: s3cret }\n`,
    /:3: .*password_file: expected a file that can be read \(ENOENT/,
  ],
  [
    "a key without certificate",
    `${head}    tls_config:\n      key: s3cret\n`,
    /:3: tls_config: expected cert or cert_file$/,
  ],
  [
    "service discovery",
    "alertmanagers:\n  - dns_sd_configs: [{ names: [a] }]\n",
    /:2: alertmanagers: "dns_sd_configs" is not accepted, .*static_configs/,
  ],
  ["OAuth", `${head}    oauth2: { client_secret: s3cret }\n`, /:3: .*"oauth2" is not accepted/],
  ["an alertmanager.yml", "route: {}\n", /:1: "route" is not accepted, expected only notify, (?!.*scrape_configs)/],
  [
    "a misspelt external_labels under global",
    "global: { external_label: { a: b } }\n",
    /:1: global: "external_label" .*expected external_labels$/,
  ],
  ["an invalid label name", "external_labels:\n  a-b: c\n", /:2: external_labels: expected a label name/],
  ["broken YAML", `${head}    basic_auth: { password: "s3cret\n`, /:4: expected valid YAML \(missing char\)/],
  ["a tab", "notify:\n\t- url: https://ntfy.sh/s3cret\n", /:2: expected spaces instead of a tab$/],
  [
    "a missing dash",
    "notify:\n  url: https://ntfy.sh/s3cret\n",
    /:1: notify: expected a list, with "- " before each entry$/,
  ],
  [
    "a no-break space as indentation",
    "notify:\n\u00a0\u00a0- url: https://ntfy.sh/s3cret\n",
    /:2: expected a plain space instead of the no-break space/,
  ],
  [
    "a no-break space after a key",
    `# a\u00a0comment\n${head}  - url:\u00a0http://s3cret\n`,
    /:4: expected a plain space instead of the no-break space/,
  ],
  [
    "an Alertmanager with both url and scheme",
    `${head}    scheme: https\n`,
    /:3: scheme: expected either url or scheme, not both$/,
  ],
  ["a code fence", `\`\`\`yaml\n${head}\`\`\`\n`, /:1: expected YAML without/],
  ["a duplicate key", head + head, /:3: alertmanagers: expected each key once, but line 1 has it too: move these/],
  ["a key in upper case", "notify:\n  - URL: s3cret\n", /"URL" .* expected url$/],
  ["two documents", `${head}---\n${head}`, /:4: expected only one YAML/],
  [
    "ISO 8859-1",
    Buffer.from("external_labels:\n  site: M\xfcnchen\n", "latin1"),
    /:2: external_labels: expected UTF-8, .*ISO 8859-1/,
  ],
  ["UTF-32", Buffer.from("fffe000061000000", "hex"), /"utf-32"/],
  ["a file of 43 MB", Buffer.alloc(43e6, "#"), /larger than 256 KiB/],
  ["thousands of brackets", "[".repeat(200_000), /:1: expected at most 100 levels/],
  ["a dense list", `notify: [${"a,".repeat(125_000)}]`, /:1: expected at most 60000 keys, values and punctuation/],
  [
    "a file whose aliases stand for a million values",
    `rule_files:\n  - &a [${"a,".repeat(1_000)}]\n  - [${"*a,".repeat(1_000)}]\n`,
    /:3: expected aliases that stand for at most 100000 values$/,
  ],
  [
    "a list of 1,001 receivers",
    `notify:\n${"  - url: https://ntfy.sh/s3cret\n".repeat(1_001)}`,
    /:1: notify: expected at most 1000 receivers$/,
  ],
  [
    "an entry with 1,001 Alertmanagers",
    `alertmanagers:\n  - static_configs: [targets: [${"am:1, ".repeat(1_001)}]]\n`,
    /:1: alertmanagers: expected at most 1000 receivers$/,
  ],
];
for (const [name, text, expected] of mistakes) {
  test(`${name} is refused with its line and what is accepted, without secrets`, async () => {
    await assert.rejects(
      () => read(text),
      (error) => {
        assert.ok(error instanceof UsageError, String(error));
        assert.match(error.message, expected);
        assert.doesNotMatch(error.message, /s3cret|passw0rd|\n/);
        return true;
      },
    );
  });
}

test("a prometheus.yml of the largest size is within all other limits", async () => {
  const job = (index: number) =>
    `  - job_name: job${index}\n    static_configs:\n      - targets: [node1:9100, node2:9100]\n        labels: { site: a }\n`;
  const text = `${head}scrape_configs:\n${Array.from({ length: 2_300 }, (_, index) => job(index)).join("")}`;
  assert.ok(text.length > 245 * 1_024);
  assert.equal((await read(text)).alertmanagers.length, 1);
});

test("--alertmanager.url accepts http and https URLs without credentials", () => {
  const accepted = {
    "http://[::1]:9093/": "http://[::1]:9093",
    "HTTP://am1:9093": "http://am1:9093",
    "https://10.0.0.10/am/": "https://10.0.0.10/am",
  };
  for (const [url, expected] of Object.entries(accepted)) {
    assert.equal(alertmanagerFromUrl(url)?.url, expected);
  }
  for (const url of [
    "am1:9093",
    "http://",
    "ftp://am1",
    "http://a:b@am1",
    "http://am1/?a",
    // Would be 10.0.0.8.
    "http://10.0.0.010:9093",
    "http://am1/,http://am2/",
  ]) {
    assert.equal(alertmanagerFromUrl(url), undefined, url);
  }
});
