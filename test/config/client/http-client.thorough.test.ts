// Requests to an Alertmanager are sent as Prometheus would send them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import http, { type IncomingMessage, type RequestListener } from "node:http";
import https from "node:https";
import { type AddressInfo, connect, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../../lab/certificates.ts";
import { readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { createHttpClient, type HttpResponse } from "../../../src/net/client.ts";
import { folderOf } from "../../helpers/folder.ts";
import { makeCertificate } from "../../helpers/serve.ts";
import { needs } from "../../helpers/needs.ts";

async function listen(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  return (server.address() as AddressInfo).port;
}

type Request = () => Promise<HttpResponse>;

/** @param settings of an Alertmanager */
async function clientOf(folder: string, settings: object): Promise<Request> {
  const path = join(folder, "alertmanagers.yml");
  // JSON is YAML.
  writeFileSync(path, JSON.stringify({ alertmanagers: [settings] }));
  const { alertmanagers } = await readReceiversFile(path, {});
  const [config = assert.fail()] = alertmanagers;
  const url = `${config.url}/api/v2/alerts`;
  return () => createHttpClient(config)({ method: "POST", url, body: "[]" });
}

const echo: RequestListener = (request, response) => {
  void text(request).then((body) => {
    const { method, url, headers } = request;
    response.end(JSON.stringify({ method, url, headers, body }));
  });
};

interface Echo {
  readonly url: string;
  readonly headers: IncomingMessage["headers"];
  readonly body: string;
}

async function post(request: Promise<Request>): Promise<Echo> {
  const { text } = await (await request)();
  return JSON.parse(text) as Echo;
}

test("passwords, tokens and headers are sent with their bytes unchanged, whatever their encoding", async (t) => {
  const url = `http://127.0.0.1:${await listen(t, http.createServer(echo))}`;
  const folder = folderOf(t, { user: "dave\n", team: " ops \n" });
  // In ISO 8859-1.
  writeFileSync(join(folder, "password"), Buffer.from("p\xe4\xdf\r\n", "latin1"));
  const basic_auth = { username_file: "user", password_file: "password" };
  const http_headers = { "X-Team": { files: ["team"], values: ["a"], secrets: ["b"] } };
  const first = await post(clientOf(folder, { url, basic_auth, http_headers }));
  const login = Buffer.from("dave:p\xe4\xdf", "latin1").toString("base64");
  assert.equal(first.headers.authorization, `Basic ${login}`);
  assert.equal(first.headers["x-team"], "a, b, ops");

  const second = await post(clientOf(folder, { url, bearer_token: "töken" }));
  const sent = Buffer.from(second.headers.authorization ?? "", "latin1");
  assert.equal(sent.toString(), "Bearer töken");
});

test("a file with two lines is refused as a token or header when it is read, because no request could carry it", async (t) => {
  const folder = folderOf(t, { key: "old-s3cret\nnew-s3cret\n" });
  for (const settings of [
    { bearer_token_file: "key" },
    { authorization: { credentials_file: "key" } },
    { http_headers: { "X-Key": { files: ["key"] } } },
  ]) {
    await assert.rejects(
      clientOf(folder, { url: "http://127.0.0.1:9093", ...settings }),
      /alertmanagers\.yml:1: \w+: expected credentials in one line$/,
    );
  }
});

test("redirects 307 and 308 are followed with body and login, unless follow_redirects is off", async (t) => {
  const end = await listen(t, http.createServer(echo));
  const proxy = http.createServer((request, response) => {
    const status = request.url?.startsWith("/a/") ? 307 : 308;
    const host = request.url?.startsWith("/c/") ? "localhost" : "127.0.0.1";
    const location = `http://${host}:${end}/am${request.url}`;
    response.writeHead(status, { location }).end();
  });
  const url = `http://127.0.0.1:${await listen(t, proxy)}`;
  const bearer_token = "s3cret";
  for (const path of ["/a", "/b"]) {
    const settings = { url: url + path, bearer_token };
    const answer = await post(clientOf(folderOf(t), settings));
    assert.equal(answer.url, `/am${path}/api/v2/alerts`);
    assert.equal(answer.body, "[]");
    assert.equal(answer.headers.authorization, "Bearer s3cret");
  }
  // As in Prometheus, another host does not get the login.
  const other = clientOf(folderOf(t), { url: `${url}/c`, bearer_token });
  assert.equal((await post(other)).headers.authorization, undefined);
  const settings = { url, follow_redirects: false };
  const request = await clientOf(folderOf(t), settings);
  assert.equal((await request()).status, 308);
});

test("proxy_url is used for http and https, with its own login", needs("openssl"), async (t) => {
  const folder = folderOf(t);
  makeCertificate(folder, "am");
  const read = (name: string) => readFileSync(join(folder, name));
  const tls = { cert: read("am.pem"), key: read("am.key") };
  const port = await listen(t, https.createServer(tls, echo));
  const asked: string[] = [];
  const proxy = http.createServer((request, response) => {
    asked.push(`${request.method} ${request.url}`);
    echo(request, response);
  });
  proxy.on("connect", (request: IncomingMessage, socket: Socket) => {
    asked.push(`CONNECT ${request.url}`);
    if (request.headers["proxy-authorization"] === undefined) {
      socket.end("HTTP/1.1 407 Login\r\n\r\n");
      return;
    }
    const server = connect(port, "127.0.0.1", () => {
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      server.pipe(socket).pipe(server);
    });
  });
  const address = `127.0.0.1:${await listen(t, proxy)}`;
  const proxy_url = `http://dave:s%C3%A4@${address}`;

  const plain = { url: "http://am.example:9093", proxy_url };
  const { headers } = await post(clientOf(folder, plain));
  const login = Buffer.from("dave:sä").toString("base64");
  assert.equal(headers["proxy-authorization"], `Basic ${login}`);
  assert.equal(headers.authorization, undefined);
  assert.equal(headers.host, "am.example:9093");

  const tls_config = { ca_file: "am.pem", server_name: "localhost" };
  const secret = { url: "https://am.example", proxy_url, tls_config };
  const answer = await post(clientOf(folder, secret));
  assert.equal(answer.headers["proxy-authorization"], undefined);
  const without = { ...secret, proxy_url: `http://${address}` };
  await assert.rejects(post(clientOf(folder, without)), /the proxy .* answered 407/);
  assert.deepEqual(asked, [
    "POST http://am.example:9093/api/v2/alerts",
    "CONNECT am.example:443",
    "CONNECT am.example:443",
  ]);
});

test("a server that has only TLS 1.0 is reached with min_version TLS10, and not without it", async (t) => {
  const authority = await createAuthority();
  const pair = await authority.issue("old", ["IP:127.0.0.1"]);
  const tls = { ...pair, minVersion: "TLSv1", maxVersion: "TLSv1", ciphers: "DEFAULT@SECLEVEL=0" } as const;
  const url = `https://127.0.0.1:${await listen(t, https.createServer(tls, echo))}`;
  const folder = folderOf(t, { "ca.pem": authority.ca });
  await post(clientOf(folder, { url, tls_config: { ca_file: "ca.pem", min_version: "TLS10" } }));
  await assert.rejects(post(clientOf(folder, { url, tls_config: { ca_file: "ca.pem" } })), /TLS failed/);
});

test(
  "TLS trusts the system's authorities, or a ca_file that has only an intermediate one",
  needs("openssl"),
  async (t) => {
    const folder = folderOf(t, {
      "make.sh": `
new="-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
openssl req -x509 $new -subj /CN=root -keyout root.key -out root.pem
sign() {
  openssl req -new $new -subj "/CN=$1" -keyout "$1.key" -out "$1.csr"
  echo "$3" >"$1.ext"
  openssl x509 -req -in "$1.csr" -CA "$2.pem" -CAkey "$2.key" -CAcreateserial -extfile "$1.ext" -out "$1.pem"
}
sign between root basicConstraints=critical,CA:TRUE
sign am between subjectAltName=IP:127.0.0.1
cat am.pem between.pem >chain.pem`,
    });
    execFileSync("sh", ["-e", "make.sh"], { cwd: folder, stdio: "ignore" });
    const read = (name: string) => readFileSync(join(folder, name));
    const tls = { cert: read("chain.pem"), key: read("am.key") };
    const port = await listen(t, https.createServer(tls, echo));
    const url = `https://127.0.0.1:${port}`;
    for (const ca_file of ["root.pem", "between.pem", "am.pem"]) {
      await post(clientOf(folder, { url, tls_config: { ca_file } }));
    }
    await assert.rejects(post(clientOf(folder, { url })), /certificate/);
    // Where the system's authorities are, for OpenSSL and Go.
    process.env["SSL_CERT_FILE"] = join(folder, "root.pem");
    t.after(() => delete process.env["SSL_CERT_FILE"]);
    await post(clientOf(folder, { url }));
  },
);
