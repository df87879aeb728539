// --http.config.file and ~/.netrc
import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test } from "node:test";
import { ClientFileError, readClientFile } from "../../../src/config/client/client-file.ts";
import { netrcAuthHeader } from "../../../src/config/client/client-netrc.ts";
import { folderOf } from "../../helpers/folder.ts";

test("an entry under peers is accepted as a host, a host with a port, or a URL", async (t) => {
  const file = `peers:
  a: ' A.example.com '
  b: '[fd00::2]'
  2: 10.1.0.2:80
  c: fe80::3%eth0
  d: '[fd00::4]:9000'
  e: https://proxy/e/`;
  const { peers } = await readClientFile(join(folderOf(t, { file }), "file"));
  assert.deepEqual(Object.fromEntries(peers), {
    a: { host: "a.example.com" },
    b: { host: "fd00::2" },
    2: { host: "10.1.0.2", port: 80 },
    c: { host: "fe80::3%eth0" },
    d: { host: "fd00::4", port: 9000 },
    e: { scheme: "https", host: "proxy", port: 443, prefix: "/e" },
  });
});

test("an invalid client file is refused in one line with file, line and key, and without a secret", async (t) => {
  const cases = {
    "basic_auth:\n  username: bob\n  pasword: s3cret": /file:3: basic_auth: "pasword" .* expected password$/,
    "basic_auth:\n  username: bob\n  password_file: s3cret": /file:3: password_file: .*no such file/,
    "basic_auth: bob:s3cret": /file:1: basic_auth: expected a map/,
    "tls_config:\n  ca: s3cret": /file:2: ca: expected a certificate/,
    "peers:\n  a: https://bob:s3cret@a": /file:2: peers: .*without a login/,
    "peers:\n  a: a:99999": /file:2: peers: expected HOST/,
    "peers:\n  a: 10.0.0.010": /file:2: peers: expected HOST/,
    "peers:\n  a: a:0": /file:2: peers: expected HOST/,
    "peers:\n  a:": /file:2: peers: expected HOST/,
    "peers: [a, b]": /file:1: peers: expected a map/,
    'bearer_token: "s3cret\\nmore"': /file:1: bearer_token: expected .*one line/,
    "bearer_token: 's3cret": /file:1: expected valid YAML/,
  };
  for (const [file, expected] of Object.entries(cases)) {
    await assert.rejects(readClientFile(join(folderOf(t, { file }), "file")), (error) => {
      assert.ok(error instanceof ClientFileError);
      assert.match(error.message, expected);
      assert.doesNotMatch(error.message, /s3cret|\n/);
      return true;
    });
  }
  await assert.rejects(readClientFile(join(folderOf(t), "missing")), ClientFileError);
});

test("~/.netrc is read as curl reads it", async (t) => {
  const cases = {
    "machine node2 password pw login bob": "bob:pw",
    "# machine node2 login old password old\nmachine node2 login bob password pw": "bob:pw",
    "machine NODE2 # login old\r\n\tlogin bob\r\n\taccount x\r\n\tpassword p#w\r\n": "bob:p#w",
    'machine node2 login bob password "a \\"b\\" à"': 'bob:a "b" à',
    "machine node2 login machine password default": "machine:default",
    "macdef init\nmachine node2 login no password no\n\ndefault login bob password pw": "bob:pw",
    "machine node2 login bob\nmachine git login eve password other": "bob:",
    "\ufeffMACHINE node2 LOGIN bob PASSWORD pw": "bob:pw",
    'machine node2 login b"o" password "a\\tb"': 'b"o":a\tb',
    "login stray\nmachine node2 nodefault defaults relogin login bob logins password pw": "bob:pw",
    "machine node2 login bob\n  macdef init\ncd pub\nlogin no\n\npassword macdef": "bob:macdef",
    "machine node2 password pw": undefined,
    "machine node22 login bob password pw": undefined,
  };
  for (const [netrc, login] of Object.entries(cases)) {
    const header = await netrcAuthHeader("node2", { HOME: folderOf(t, { ".netrc": netrc }) });
    assert.equal(header, login && `Basic ${Buffer.from(login).toString("base64")}`, netrc);
  }
});

test("without a ~/.netrc there is no login, and no error", async (t) => {
  assert.equal(await netrcAuthHeader("node2", { HOME: folderOf(t) }), undefined);
});

test("exporters get 3 s to answer and may not redirect, and the file says whether it has TLS settings", async (t) => {
  const folder = folderOf(t, { plain: "", tls: "tls_config: { server_name: a }" });
  const { client, hasTlsConfig } = await readClientFile(join(folder, "plain"));
  assert.deepEqual([client.timeoutMs, client.followRedirects, hasTlsConfig], [3_000, false, false]);
  assert.equal((await readClientFile(join(folder, "tls"))).hasTlsConfig, true);
});

test("an internal error while the client file is read is not presented as a mistake in that file", async (t) => {
  const path = join(folderOf(t, { file: "peers: { a: b }" }), "file");
  const bug = new TypeError("injected");
  t.mock.method(URL, "canParse", () => assert.fail(bug));
  await assert.rejects(readClientFile(path), (error) => error === bug);
});

test("the default client file is read if it exists, and is not missed otherwise", async (t) => {
  const access = t.mock.method(fs.promises, "access", () => Promise.resolve());
  t.mock.method(fs, "createReadStream", () => Readable.from(["peers: { a: b }"]));
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.reset();
    syncBuiltinESMExports();
  });
  const { path, peers } = await readClientFile(undefined);
  assert.deepEqual([path, peers.size], ["/etc/votequorum-exporter/client.yml", 1]);
  access.mock.mockImplementation(() => Promise.reject(new Error("no such file")));
  assert.equal((await readClientFile(undefined)).peers.size, 0);
});
