// What the keys of a web config mean for the server. The meanings are those of exporter-toolkit and Go's crypto/tls.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { DEFAULT_CIPHERS } from "node:tls";
import { createAuthority } from "../../../lab/certificates.ts";
import { readWebConfig, unrestrictedWebConfig, type WebConfig } from "../../../src/config/web/web-config.ts";
import type { TlsConfig } from "../../../src/config/web/web-tls.ts";
import { needs } from "../../helpers/needs.ts";
import { assertRefusals, assertResults, each, type Files, inMemory } from "../in-memory.ts";

let certificates: Promise<Files> | undefined;

/** Returns the files `root`, `cert`, `key` and `chain`, which all tests share. */
function pemFiles(): Promise<Files> {
  return (certificates ??= createAuthority().then(async ({ ca, issue }) => {
    const { cert, key } = await issue("node1", ["DNS:node1"]);
    return { root: ca, cert, key, chain: cert + ca };
  }));
}

function read(file: string, files: Files = {}): Promise<WebConfig> {
  return readWebConfig("file", inMemory({ file, ...files }));
}

async function tlsOf(keys: string): Promise<TlsConfig> {
  const { tls } = await read(`tls_server_config: { cert_file: cert, key_file: key, ${keys} }`, await pemFiles());
  return tls ?? assert.fail("TLS is off");
}

test("a web config without certificates, users or limits restricts nothing", async () => {
  for (const file of ["", "tls_server_config: { min_version: TLS13 }", "rate_limit: { burst: 5 }"])
    assert.deepEqual({ ...(await read(file)), files: new Map(), warnings: [] }, unrestrictedWebConfig);
});

test("a rate limit has an interval and a whole number of requests", async () => {
  const limitOf = async (keys: string) => (await read(`rate_limit: { interval: 2s, ${keys} }`)).rateLimit;
  await assertResults(limitOf, {
    "burst: 5": { intervalMs: 2_000, burst: 5 },
    "burst: 0": { intervalMs: 2_000, burst: 0 },
  });
  await assertRefusals(limitOf, each(["burst: -1", "burst: 1.5", "burst: many"], /a whole number from 0/));
});

test("a password has to be a whole bcrypt hash with a cost from 4 to 31", async () => {
  const hashWith = (start: string) => `${start}$${"a".repeat(53)}`;
  const usersOf = async (hash: string) => [...(await read(`basic_auth_users: { me: ${hash} }`)).users];
  for (const hash of ["$2a$04", "$2b$29", "$2y$31"].map(hashWith))
    assert.deepEqual(await usersOf(hash), [["me", hash]]);
  const invalid = [...["$2y$03", "$2y$32", "$2x$10", "me:$2y$10"].map(hashWith), `${hashWith("$2y$10")}a`];
  await assertRefusals(usersOf, each(invalid, /expected USER: HASH/));
});

test(
  "by default the server offers TLS 1.2 and 1.3, and trusts no public authority for clients",
  needs("openssl"),
  async () => {
    const { cert, key } = await pemFiles();
    assert.deepEqual((await tlsOf("")).options, {
      cert,
      key,
      ca: [],
      allowPartialTrustChain: true,
      requestCert: false,
      rejectUnauthorized: false,
      minVersion: "TLSv1.2",
      maxVersion: "TLSv1.3",
      ciphers: DEFAULT_CIPHERS,
      ecdhCurve: "auto",
      honorCipherOrder: true,
      ALPNProtocols: ["http/1.1"],
      handshakeTimeout: 10_000,
    });
  },
);

test(
  "ciphers and curves get OpenSSL's names, TLS 1.3 keeps its ciphers, and TLS 1.1 can be allowed",
  needs("openssl"),
  async () => {
    const suites = "[TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA]";
    const { options } = await tlsOf(
      `min_version: TLS11, cipher_suites: ${suites}, curve_preferences: [X25519, CurveP256]`,
    );
    assert.match(options.ciphers ?? "", /^(?:TLS_\w+:){3}ECDHE-RSA-AES128-SHA:@SECLEVEL=0$/);
    assert.equal(options.ecdhCurve, "X25519:P-256");
  },
);

test("each client_auth_type requests, requires and verifies certificates as in Go", needs("openssl"), async () => {
  await assertResults(async (type) => (await tlsOf(`client_auth_type: ${type}`)).clientAuth, {
    NoClientCert: { isRequested: false, isRequired: false, isVerified: false },
    RequestClientCert: { isRequested: true, isRequired: false, isVerified: false },
    ...each(["RequireAnyClientCert", "RequireClientCert"], { isRequested: true, isRequired: true, isVerified: false }),
    VerifyClientCertIfGiven: { isRequested: true, isRequired: false, isVerified: true },
    RequireAndVerifyClientCert: { isRequested: true, isRequired: true, isVerified: true },
  });
  const strict = await tlsOf(
    "client_auth_type: RequireAndVerifyClientCert, client_ca_file: root, client_allowed_sans: [a]",
  );
  assert.deepEqual([strict.options.ca, strict.clientAllowedSans], [(await pemFiles())["root"], ["a"]]);
});

test(
  "a check of clients without a usable server certificate is refused, and does not fall back to HTTP",
  needs("openssl"),
  async () => {
    await assertRefusals(async (keys) => read(`tls_server_config: { ${keys} }`, await pemFiles()), {
      ...each(
        ["client_ca_file: root", "client_allowed_sans: [a]", "client_auth_type: RequestClientCert", "key_file: key"],
        /expected cert or cert_file$/,
      ),
      "cert_file: cert": /expected key or key_file$/,
      "cert: s3cret, key_file: key": /^file:1: cert: expected a certificate in PEM format$/,
      "cert_file: root, key_file: key": /^file:1: cert_file: expected a certificate with its private key/,
    });
  },
);

/** Returns a function that sets the version of Node.js that this process reports, until the end of the test. */
function mockNodeVersion(t: TestContext): (version: string) => void {
  const set = (value: string) => void Object.defineProperty(process.versions, "node", { value });
  const { node } = process.versions;
  t.after(() => set(node));
  return set;
}

test(
  "before Node.js 20.18 and 22.9, a client CA without its root is refused if it would lock out every client",
  needs("openssl"),
  async (t) => {
    const setVersion = mockNodeVersion(t);
    const strict = "client_auth_type: RequireAndVerifyClientCert";
    for (const version of ["20.18.0", "22.9.0", "22.12.0", "24.1.0"]) {
      setVersion(version);
      await tlsOf(`${strict}, client_ca_file: cert`);
    }
    for (const version of ["18.19.0", "20.9.0", "20.17.0", "21.7.3", "22.8.0"]) {
      setVersion(version);
      await assert.rejects(tlsOf(`${strict}, client_ca_file: cert`), /expected the root certificate/, version);
    }
    await tlsOf(`${strict}, client_ca_file: chain`);
    await tlsOf("client_auth_type: RequireAnyClientCert, client_ca_file: cert");
    await tlsOf("client_auth_type: VerifyClientCertIfGiven, client_ca_file: cert");
  },
);
