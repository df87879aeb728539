// The cases of exporter-toolkit's tests (web/tls_config_test.go), and more.
// @needs openssl
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { folderOf } from "../../helpers/folder.ts";
import { type AskOptions, makeCertificate, serve, until } from "../../helpers/serve.ts";

let certificates = "";
before(() => {
  certificates = mkdtempSync(join(tmpdir(), "votequorum-certificates-"));
  makeCertificate(certificates, "server");
  makeCertificate(certificates, "renewed");
  makeCertificate(certificates, "client", "DNS:test3,email:a@example.com,URI:spiffe://example.com/a,IP:192.0.2.7");
  makeCertificate(certificates, "stranger");
});
after(() => {
  rmSync(certificates, { recursive: true, force: true });
});

const pem = (name: string) => readFileSync(join(certificates, name), "utf8");
const trusting = (server: string): AskOptions => ({ tls: true, ca: pem(`${server}.pem`) });
const as = (name: string): AskOptions => ({ cert: pem(`${name}.pem`), key: pem(`${name}.key`) });

type TlsKeys = Readonly<Record<string, unknown>>;
const verified = { client_auth_type: "RequireAndVerifyClientCert", client_ca_file: "client.pem" };
const someCiphers = ["TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"];
const upToTls12 = { max_version: "TLS12" };

const cases: readonly {
  readonly name: string;
  readonly keys: TlsKeys;
  readonly client?: () => AskOptions;
  /** undefined if the client is served. */
  readonly error?: true;
}[] = [
  { name: "a TLS client", keys: {} },
  { name: "a client without TLS", keys: {}, client: () => ({ tls: false }), error: true },
  {
    name: "TLS 1.1",
    keys: {},
    client: () => ({ minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" }),
    error: true,
  },
  {
    name: "TLS 1.1 where it is allowed",
    keys: { min_version: "TLS10" },
    client: () => ({ minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" }),
  },
  {
    name: "TLS 1.2 where 1.3 is asked for",
    keys: { min_version: "TLS13" },
    client: () => ({ maxVersion: "TLSv1.2" }),
    error: true,
  },
  {
    name: "a cipher suite in common",
    keys: { ...upToTls12, cipher_suites: someCiphers },
    client: () => ({ ciphers: "ECDHE-ECDSA-AES128-GCM-SHA256" }),
  },
  {
    name: "no cipher suite in common",
    keys: { ...upToTls12, cipher_suites: someCiphers },
    client: () => ({ ciphers: "ECDHE-ECDSA-CHACHA20-POLY1305" }),
    error: true,
  },
  {
    name: "TLS 1.3 beside a list of older cipher suites",
    keys: { cipher_suites: someCiphers },
    client: () => ({ minVersion: "TLSv1.3" }),
  },
  { name: "a curve in common", keys: { curve_preferences: ["CurveP521"] }, client: () => ({ ecdhCurve: "P-521" }) },
  {
    name: "no curve in common",
    keys: { curve_preferences: ["CurveP521"] },
    client: () => ({ ecdhCurve: "P-384" }),
    error: true,
  },
  {
    name: "RequireAnyClientCert, any certificate",
    keys: { client_auth_type: "RequireAnyClientCert" },
    client: () => as("stranger"),
  },
  { name: "RequireAnyClientCert, no certificate", keys: { client_auth_type: "RequireAnyClientCert" }, error: true },
  { name: "RequireAndVerifyClientCert, the right certificate", keys: verified, client: () => as("client") },
  {
    name: "RequireAndVerifyClientCert, a stranger's certificate",
    keys: verified,
    client: () => as("stranger"),
    error: true,
  },
  { name: "RequireAndVerifyClientCert, no certificate", keys: verified, error: true },
  {
    name: "RequireAndVerifyClientCert without a client CA",
    keys: { client_auth_type: "RequireAndVerifyClientCert" },
    client: () => as("client"),
    error: true,
  },
  {
    name: "VerifyClientCertIfGiven, no certificate",
    keys: { ...verified, client_auth_type: "VerifyClientCertIfGiven" },
  },
  {
    name: "VerifyClientCertIfGiven, a stranger's certificate",
    keys: { ...verified, client_auth_type: "VerifyClientCertIfGiven" },
    client: () => as("stranger"),
    error: true,
  },
  ...["test3", "a@example.com", "spiffe://example.com/a", "192.0.2.7"].map((san) => ({
    name: `an allowed SAN: ${san}`,
    keys: { ...verified, client_allowed_sans: ["other", san] },
    client: () => as("client"),
  })),
  {
    name: "no allowed SAN",
    keys: { ...verified, client_allowed_sans: ["test", "example.com"] },
    client: () => as("client"),
    error: true,
  },
];

/** In the folder of the certificates. Returns its path. */
function writeWebConfig(folder: string, keys: TlsKeys): string {
  cpSync(certificates, folder, { recursive: true });
  const tls = { cert_file: "server.pem", key_file: "server.key", ...keys };
  const path = join(folder, "web.yml");
  writeFileSync(path, JSON.stringify({ tls_server_config: tls }));
  return path;
}

for (const { name, keys, client, error } of cases) {
  test(`${name}: ${error ? "refused" : "served"}`, async (t) => {
    const webConfigFile = writeWebConfig(folderOf(t), keys);
    const { get, log } = await serve(t, { webConfigFile });
    const answer = get("/metrics", { ...trusting("server"), ...client?.() });
    if (error) {
      await assert.rejects(answer);
      const line = /^TLS client refused {"client":"127.0.0.1","reason":".+"}$/;
      await until(() => log.some((each) => line.test(each)));
    } else {
      assert.equal((await answer).status, 200);
    }
  });
}

test("a client that does not trust the certificate is logged as the one that has refused", async (t) => {
  const { server, log } = await serve(t, { webConfigFile: writeWebConfig(folderOf(t), {}) });
  const address = `127.0.0.1:${server.listeners()[0]?.port}`;
  // Unlike Node.js, OpenSSL's client tells the server why it hangs up, as Prometheus does.
  await once(spawn("openssl", ["s_client", "-verify_return_error", "-connect", address], { stdio: "ignore" }), "exit");
  const lines = () => log.filter((line) => line.includes("TLS client"));
  await until(() => lines().length > 0);
  assert.match(lines().join(), /^A TLS client has refused this exporter: .*chain.*UNKNOWN_CA/);
});

test("prefer_server_cipher_suites decides whose order of cipher suites counts", async (t) => {
  const [first, second] = ["ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-ECDSA-AES256-GCM-SHA384"];
  for (const [isServers, cipher] of [
    [true, first],
    [false, second],
  ] as const) {
    const keys = { ...upToTls12, cipher_suites: someCiphers, prefer_server_cipher_suites: isServers };
    const webConfigFile = writeWebConfig(folderOf(t), keys);
    const { get } = await serve(t, { webConfigFile });
    const answer = await get("/metrics", { ...trusting("server"), ciphers: `${second}:${first}` });
    assert.equal(answer.cipher, cipher);
  }
});

test("no scrape fails while certificate and key are replaced one after the other", async (t) => {
  const folder = folderOf(t);
  const webConfigFile = writeWebConfig(folder, {});
  const { get, server, log } = await serve(t, { webConfigFile, webConfigIntervalMs: 20 });
  const scrape = async () => {
    const answer = await get("/metrics", { tls: true, ca: [pem("server.pem"), pem("renewed.pem")] });
    assert.equal(answer.status, 200);
    return answer.server;
  };
  assert.equal(await scrape(), "server");
  // Renamed, so that no partial file is read.
  renameSync(join(folder, "renewed.pem"), join(folder, "server.pem"));
  await until(async () => (await scrape()) === "server" && server.problems().length === 1);
  renameSync(join(folder, "renewed.key"), join(folder, "server.key"));
  await until(async () => (await scrape()) === "renewed");
  assert.deepEqual(server.problems(), []);
  assert.equal(log.filter((line) => line.startsWith("Web config is invalid")).length, 1);
});

test("TLS can be enabled at runtime, and an invalid or empty file does not disable it", async (t) => {
  const folder = folderOf(t, { "web.yml": "{}" });
  const webConfigFile = join(folder, "web.yml");
  const { get, server, log } = await serve(t, { webConfigFile, webConfigIntervalMs: 20 });
  assert.equal((await get("/metrics")).status, 200);
  writeWebConfig(folder, {});
  const isServed = () =>
    get("/metrics", trusting("server")).then(
      () => true,
      () => false,
    );
  await until(isServed);
  // The status can be read without a login, and a key can be at the wrong place.
  const invalid =
    "The web config is invalid, so the last valid one is still used: see the log. The exporter would not start with it.";
  const weaker =
    "The web config has lost TLS or authentication, so the last valid one is still used: see the log. A restart would turn that protection off.";
  for (const [broken, problem] of [
    [pem("server.key"), invalid],
    ["tls_server_config: [", invalid],
    ["", weaker],
    ["# a", weaker],
  ] as const) {
    writeFileSync(webConfigFile, broken);
    await until(() => server.problems().length > 0);
    assert.deepEqual(server.problems(), [problem]);
    assert.doesNotMatch(log.join(), /PRIVATE/);
    assert.ok(await isServed());
    writeWebConfig(folder, {});
    await until(() => server.problems().length === 0);
  }
});
