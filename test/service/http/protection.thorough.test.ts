// No changed web config takes TLS or authentication from a running server, and intended changes still apply.
// @needs openssl
import assert from "node:assert/strict";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { Agent } from "node:https";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { folderOf } from "../../helpers/folder.ts";
import { type AskOptions, makeCertificate, serve, until } from "../../helpers/serve.ts";

const TLS = ["tls_server_config:", "  cert_file: server.pem", "  key_file: server.key"];
const CERTIFICATES = ["  client_auth_type: RequireAndVerifyClientCert", "  client_ca_file: client.pem"];
const NAMES = ["  client_allowed_sans:", "    - localhost"];
const USERS = ["basic_auth_users:", `  ann: ${hashSync("a", 4)}`, `  bob: ${hashSync("b", 4)}`];

async function start(t: TestContext, first: readonly string[]) {
  const folder = folderOf(t, { "web.yml": first.join("\n") });
  for (const name of ["server", "client"]) makeCertificate(folder, name);
  const pem = (name: string) => readFileSync(join(folder, name));
  const webConfigFile = join(folder, "web.yml");
  const { get, log, server } = await serve(t, { webConfigFile, webConfigIntervalMs: 5 });
  const verdicts = () => log.filter((line) => line.startsWith("Web config "));
  return {
    log,
    server,
    certificate: { cert: pem("client.pem"), key: pem("client.key") },
    admits: (options: AskOptions = {}, path = "/metrics") =>
      get(path, { tls: true, ca: pem("server.pem"), ...options }).then(
        ({ status }) => status === 200,
        () => false,
      ),
    /** Resolves once the server has applied or refused the file. */
    change: async (lines: readonly string[]) => {
      const count = verdicts().length;
      writeFileSync(`${webConfigFile}.new`, lines.join("\n"));
      renameSync(`${webConfigFile}.new`, webConfigFile);
      await until(() => verdicts().length > count);
    },
  };
}

const layouts = {
  "TLS, client certificates and users": [...TLS, ...CERTIFICATES, ...NAMES, ...USERS],
  "users, TLS and client certificates": [...USERS, ...TLS, ...CERTIFICATES, ...NAMES],
  "TLS and users": [...TLS, ...USERS],
  "TLS and client certificates": [...TLS, ...CERTIFICATES],
};

for (const [layout, lines] of Object.entries(layouts)) {
  test(`a file with ${layout} that is cut after any line lets no anonymous or unencrypted request in`, async (t) => {
    const { admits, change, certificate, server } = await start(t, lines);
    for (let length = 0; length < lines.length; length += 1) {
      await change(lines.slice(0, length));
      const answers = [await admits(), await admits({ tls: false }), await admits({ tls: false, auth: "ann:a" })];
      assert.deepEqual(answers, [false, false, false], `after line ${length}`);
      await change(lines);
      assert.ok(await admits({ ...certificate, auth: "bob:b" }));
      assert.deepEqual(server.problems(), []);
    }
  });
}

test("a file that loses client_allowed_sans does not admit the other certificates of the CA", async (t) => {
  const { admits, change, certificate, server } = await start(t, [
    ...TLS,
    ...CERTIFICATES,
    "  client_allowed_sans: [other]",
  ]);
  await change([...TLS, ...CERTIFICATES]);
  assert.equal(await admits(certificate), false);
  assert.match(String((await server.checkConfig()).warnings), /web\.yml has no client_allowed_sans any more/);
});

test("client_allowed_sans can be removed without a restart if clients need a password", async (t) => {
  const others = "  client_allowed_sans: [other]";
  const { admits, change, certificate } = await start(t, [...TLS, ...CERTIFICATES, others, ...USERS]);
  await change([...TLS, ...CERTIFICATES, ...USERS]);
  assert.deepEqual([await admits(certificate), await admits({ ...certificate, auth: "ann:a" })], [false, true]);
});

test("a certificate that is optional or not verified does not replace a password", async (t) => {
  for (const type of ["RequestClientCert", "RequireAnyClientCert", "VerifyClientCertIfGiven"]) {
    const { admits, change, certificate } = await start(t, [...TLS, ...USERS]);
    await change([...TLS, `  client_auth_type: ${type}`, "  client_ca_file: client.pem"]);
    assert.equal(await admits(certificate), false, type);
  }
});

test("/-/healthy needs a client certificate if those are required, but no password", async (t) => {
  const { admits, change, certificate } = await start(t, [...TLS, ...USERS]);
  assert.ok(await admits({}, "/-/healthy"));
  await change([...TLS, ...CERTIFICATES, ...USERS]);
  assert.deepEqual([await admits({}, "/-/healthy"), await admits(certificate, "/-/healthy")], [false, true]);
});

test("one user among several is removed without a restart", async (t) => {
  const { admits, change } = await start(t, [...TLS, ...USERS]);
  assert.ok(await admits({ auth: "bob:b" }));
  await change([...TLS, ...USERS.slice(0, -1)]);
  assert.deepEqual([await admits({ auth: "ann:a" }), await admits({ auth: "bob:b" })], [true, false]);
});

test("a move from passwords to client certificates and back needs no restart, and spares no open connection", async (t) => {
  const { admits, change, certificate, log } = await start(t, [...TLS, ...USERS]);
  const agent = new Agent({ keepAlive: true });
  t.after(() => agent.destroy());
  assert.equal(await admits({ agent }), false);
  await change([...TLS, ...CERTIFICATES]);
  assert.deepEqual([await admits({ agent }), await admits(certificate)], [false, true]);
  assert.match(log.join(), /web\.yml does not require a password any more/);
  await change([...TLS, ...USERS]);
  assert.deepEqual([await admits(certificate), await admits({ auth: "ann:a" })], [false, true]);
});

test("a start warns of a file that protects nothing or has an empty section, and of no other", async (t) => {
  for (const [lines, expected] of [
    [[], /neither TLS nor users/],
    [["basic_auth_users:"], /neither TLS nor users/],
    [[...TLS, "basic_auth_users:"], /no user under/],
    [[...USERS, "tls_server_config:"], /no certificate under/],
    [TLS, /^$/],
    [USERS, /^$/],
    [[...TLS, ...CERTIFICATES, "basic_auth_users:"], /^$/],
  ] as const) {
    const { log } = await start(t, lines);
    assert.match(log.filter((line) => line.includes("web.yml")).join(), expected);
  }
});
