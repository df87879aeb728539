// The files of exporter-toolkit's tests (web/testdata), compared with `promtool check web-config`.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createPrivateKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { UsageError } from "../../../src/config/usage-error.ts";
import { readWebConfig } from "../../../src/config/web/web-config.ts";
import { folderOf } from "../../helpers/folder.ts";
import { makeCertificate } from "../../helpers/serve.ts";
import { needs } from "../../helpers/needs.ts";

const files = "cert_file: server.pem, key_file: server.key";
const hash = "$2y$10$2UXri9cIDdgeKjBo4Rlpx.U3ZLDV8X1IxKmsfOvhcM5oXQt/mLmXq";

const cases: readonly {
  readonly text: string;
  /** undefined if accepted. */
  readonly error?: RegExp;
  /** promtool of Prometheus 2.42 does not know these keys yet. */
  readonly isNew?: true;
}[] = [
  { text: "" },
  { text: "hWkNKCp3fvIx3jKnsaBI", error: /:1: expected a map with / },
  { text: "tls_server_config: { cert_filse: a }", error: /:1: tls_server_config: "cert_filse" .*expected cert_file$/ },
  { text: `tls_server_config: { cert_file: "", key_file: server.key }`, error: /expected cert or cert_file$/ },
  { text: `tls_server_config: { cert_file: server.pem, key_file: "" }`, error: /expected key or key_file$/ },
  { text: `tls_server_config: { client_auth_type: RequireAnyClientCert }`, error: /expected cert or cert_file$/ },
  {
    text: "tls_server_config: { cert_file: none, key_file: server.key }",
    error: /cert_file: expected a file that can be read \(ENOENT/,
  },
  { text: "tls_server_config: { cert_file: server.pem, key_file: none }", error: /key_file: expected a file/ },
  {
    text: "tls_server_config: { cert_file: server.pem, key_file: other.key }",
    error: /expected a certificate with its private key/,
  },
  { text: `tls_server_config: { ${files}, client_ca_file: server.pem }`, error: /expected a client_auth_type/ },
  {
    text: `tls_server_config: { ${files}, client_auth_type: x }`,
    error: /client_auth_type: "x" is not accepted, expected NoClientCert, /,
  },
  {
    text: `tls_server_config: { ${files}, client_auth_type: RequireAndVerifyClientCert, client_ca_file: none }`,
    error: /client_ca_file: expected a file/,
  },
  {
    text: `tls_server_config: { ${files}, cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA2048] }`,
    error: /cipher_suites: "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA2048" is not/,
  },
  { text: `tls_server_config: { ${files}, curve_preferences: [CurveP257] }`, error: /expected CurveP256, CurveP384/ },
  { text: `tls_server_config: { ${files}, min_version: TLS111 }`, error: /expected TLS10, TLS11, TLS12, TLS13$/ },
  { text: `tls_server_config: { ${files}, client_auth_type: RequireClientCert }` },
  {
    text: `tls_server_config: { ${files}, cipher_suites: [TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384], max_version: TLS12 }\nhttp_server_config: { http2: false }`,
  },
  {
    text: `tls_server_config: { ${files}, cipher_suites: [TLS_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA], curve_preferences: [CurveP256, CurveP384, CurveP521, X25519] }`,
  },
  {
    text: "basic_auth_users: { john: doe }",
    error: /^.*web.yml:1: basic_auth_users: expected USER: HASH, as `htpasswd[^:]*$/,
  },
  { text: `basic_auth_users: { dave: ${hash} }` },
  { text: `basic_auth_users: { dave:${hash} }`, error: /:1: basic_auth_users: expected USER: HASH/ },
  { text: `basic_auth_users: [{ dave: ${hash} }]`, error: /expected USER: HASH.* without a dash before it$/ },
  { text: `tls_server_config:\nbasic_auth_users: { a: ${hash} }\n---\n` },
  { text: `tls_server_config: { ${files}, client_auth_type: "" }` },
  {
    text: "tls_server_config: { cert_file: empty.pem, key_file: server.key }",
    error: /cert_file: expected a file that is not empty$/,
  },
  {
    text: "tls_server_config: { cert_file: empty.pem, key_file: empty.pem }",
    error: /cert_file: expected a file that is not empty$/,
  },
  {
    text: "tls_server_config: { cert_file: server.pem, key_file: locked.key }",
    error: /key_file: expected a private key without a password$/,
  },
  {
    text: "http_server_config: { headers: { X-Frame-Options: deny, X-XSS-Protection: 1, X-Content-Type-Options: nosniff, Strict-Transport-Security: max-age=1, Content-Security-Policy: default-src 'self' } }",
  },
  { text: "http_server_config: { headers: { X-Content-Type-Options: sniff } }", error: /expected nosniff/ },
  {
    text: "http_server_config: { headers: { X-Frame-Options: foo } }",
    error: /"foo" is not accepted, expected deny, sameorigin/,
  },
  {
    text: "http_server_config: { headers: { Content-Type: foo } }",
    error: /headers: "Content-Type" is not accepted, expected only Strict/,
  },
  { text: "rate_limit: { interval: 0, burst: 0 }", isNew: true },
  { text: `rate_limit: { interval: "1s", burst: 0 }`, isNew: true },
  { text: "rate_limit: { interval: 1s, burst: 0x32 }", isNew: true },
  { text: "rate_limit: { interval: 1s, burst: 50.0 }", isNew: true },
  { text: "rate_limit: { interval: 5 }", isNew: true, error: /interval: "5" is not accepted, expected a duration/ },
  {
    text: `tls_server_config: { ${files}, client_allowed_sans: [a] }`,
    isNew: true,
    error: /expected client_auth_type RequireAndVerifyClientCert/,
  },
];

/** The path of a web config, beside the files that the cases name. */
function prepareFiles(t: TestContext): string {
  const folder = folderOf(t);
  makeCertificate(folder, "server");
  makeCertificate(folder, "other");
  writeFileSync(join(folder, "empty.pem"), "");
  const key = createPrivateKey(readFileSync(join(folder, "server.key")));
  const lock = { cipher: "aes-256-cbc", passphrase: "a" };
  const locked = key.export({ type: "pkcs8", format: "pem", ...lock });
  writeFileSync(join(folder, "locked.key"), locked);
  return join(folder, "web.yml");
}

test(
  "valid web configs are accepted, and invalid ones are refused with a one-line error",
  needs("openssl"),
  async (t) => {
    const path = prepareFiles(t);
    for (const { text, error } of cases) {
      writeFileSync(path, text);
      const refusal = await readWebConfig(path).then(
        () => undefined,
        (reason: unknown) => reason,
      );
      if (error === undefined) {
        assert.equal(refusal, undefined, text);
      } else {
        assert.ok(refusal instanceof UsageError, text);
        assert.match(refusal.message, error);
        assert.doesNotMatch(refusal.message, /\n|\$2y/);
      }
    }
  },
);

test("exporter-toolkit accepts and refuses the same web configs", needs("openssl", "prometheus"), (t) => {
  const path = prepareFiles(t);
  for (const { text, error } of cases.filter(({ isNew }) => !isNew)) {
    writeFileSync(path, text);
    const promtool = spawnSync("promtool", ["check", "web-config", path]);
    assert.equal(promtool.status === 0, error === undefined, `promtool: ${text}`);
  }
});

test("certificate and key can be inline in the web config", needs("openssl"), async (t) => {
  const folder = folderOf(t);
  makeCertificate(folder, "server");
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  const tls = { cert: read("server.pem"), key: read("server.key") };
  const path = join(folder, "web.yml");
  writeFileSync(path, JSON.stringify({ tls_server_config: tls }));
  assert.equal((await readWebConfig(path)).tls?.options.cert, tls.cert);
});

test("user names such as 00123 or True stay strings, and a multi-line header is joined into one line", async (t) => {
  const names = ["00123", "1e3", "True", "prototype", "constructor", "__proto__"];
  const users = names.map((name) => `  ${name}: ${hash}\r`).join("");
  const folder = folderOf(t, {
    // With the line breaks of an old Mac.
    "web.yml": `# users\rbasic_auth_users:\r${users}http_server_config:\r  headers:\r    <<: { X-Frame-Options: deny }\r    Content-Security-Policy: >\r      default-src 'self';\r      frame-ancestors 'none'\r`,
  });
  const config = await readWebConfig(join(folder, "web.yml"));
  assert.deepEqual([...config.users.keys()], names);
  assert.deepEqual(config.headers, {
    "X-Frame-Options": "deny",
    "Content-Security-Policy": "default-src 'self'; frame-ancestors 'none'",
  });
});
