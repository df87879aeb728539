// Failures of one Alertmanager are logged and retried, and do not delay others.
// @group realTime
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import http, { type RequestListener } from "node:http";
import https from "node:https";
import net, { type AddressInfo, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { after, test, type TestContext } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { until } from "../../../lab/until.ts";
import { alertmanagerFromUrl, readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { createHttpClient } from "../../../src/net/client.ts";
import { createPager, type Pager } from "../../../src/alerting/delivery/pager.ts";
import { startAlertmanager } from "../../../src/alerting/delivery/alertmanager.ts";
import { makeCertificate } from "../../helpers/serve.ts";
import { needs } from "../../helpers/needs.ts";
import { at, cmap, healthy, membership, run } from "../../helpers/events.ts";
import { firingAlert, realDeps, resolved, toAll } from "../../helpers/receivers.ts";
import { respond } from "../../robustness/histories/receivers.ts";

const folder = mkdtempSync(join(tmpdir(), "votequorum-pager-"));
after(() => rmSync(folder, { recursive: true }));

const quorate = run([cmap(2000)], healthy).state;
const lost = run(membership(2000, [1]), quorate);

/** A pager on a node that has just lost quorum. @param settings content of --alertmanager.config.file */
async function page(
  t: TestContext,
  alertmanagers: readonly object[],
): Promise<{ readonly pager: Pager; readonly log: readonly string[] }> {
  const path = join(folder, "alertmanagers.yml");
  // JSON is YAML.
  writeFileSync(path, JSON.stringify({ alertmanagers }));
  const log: string[] = [];
  const write = (...line: readonly unknown[]) => void log.push(JSON.stringify(line));
  const startMs = performance.now();
  const pager = createPager(await readReceiversFile(path, {}), {
    ...realDeps,
    log: { debug: write, info: write, warn: write, error: write },
    // The date stands still. Retries go by the monotonic clock.
    now: () => ({ ...at(2500), monotonicMs: 2500 + performance.now() - startMs }),
  });
  t.after(() => pager.close());
  pager.update(lost.changes, lost.state);
  return { pager, log };
}

async function listen(t: TestContext, server: Server): Promise<number> {
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(async () => {
    server.close();
    if (server instanceof http.Server) server.closeAllConnections();
    await once(server, "close");
  });
  return (server.address() as AddressInfo).port;
}

const takeIt: RequestListener = (request, response) => {
  request.resume().on("end", () => response.end());
};

const faults: Readonly<Record<string, RequestListener>> = {
  "answers 500": (_, response) => response.writeHead(500).end("no space left"),
  "answers 401": (_, response) => response.writeHead(401).end(),
  "has moved": (_, response) => {
    response.writeHead(302, { location: "/login" }).end();
  },
  "is a login page": (_, response) => {
    response.writeHead(200, { "content-type": "text/html" }).end("<html>");
  },
  "hangs up": (request) => request.socket.destroy(),
  "does not answer": () => undefined,
  "never ends its answer": (_, response) => {
    response.writeHead(500).write("a");
  },
};

test("a failing Alertmanager is logged once, retried until it accepts the alert, and does not delay others", async (t) => {
  let areWell = false;
  const bad = Object.values(faults).map((fault) =>
    http.createServer((request, response) => {
      (areWell ? takeIt : fault)(request, response);
    }),
  );
  const posts: string[] = [];
  const good = http.createServer((request, response) => {
    // It also asks whether the alert is there.
    if (request.method === "POST") posts.push(request.url ?? "");
    takeIt(request, response);
  });
  // Accepts connections but never answers, so the TLS handshake hangs.
  const silent = net.createServer((socket) => socket.resume());
  const ports = await Promise.all([...bad, good].map((server) => listen(t, server)));
  const silentPort = await listen(t, silent);
  const { pager, log } = await page(t, [
    { url: `https://127.0.0.1:${silentPort}` },
    ...ports.map((port) => ({ url: `http://127.0.0.1:${port}/prefix/` })),
  ]);

  const [, ...others] = pager.alertmanagers();
  const goodUrl = others.at(-1)?.url;
  const failing = () => pager.alertmanagers().filter(({ error }) => error !== null);
  await until("the good one has it", () => posts.length > 0);
  assert.deepEqual(posts, ["/prefix/api/v2/alerts"]);
  await until("the others have the alert", () => failing().length === bad.length + 1);
  assert.ok(failing().every(({ url, pending }) => url !== goodUrl && pending));
  for (const { url, error } of failing()) {
    const lines = log.filter((line) => line.includes(`"${url}"`));
    const reasons = lines.filter((line) => line.includes("Cannot send alerts"));
    assert.equal(reasons.length, 1, `${url}: ${error ?? ""}`);
  }

  areWell = true;
  await until("all that can have it", () => failing().length === 1);
  assert.equal(failing()[0]?.url, `https://127.0.0.1:${silentPort}`);
});

function certify(name: string) {
  makeCertificate(folder, name, `DNS:${name}`);
  const read = (file: string) => readFileSync(join(folder, file));
  return { cert: read(`${name}.pem`), key: read(`${name}.key`) };
}

test("while Alertmanager does not answer, a page is retried without any GET for other alerts in between", async (t) => {
  const methods: string[] = [];
  const sender = startAlertmanager(alertmanagerFromUrl("http://am1:9093") ?? assert.fail(), {
    ...realDeps,
    createClient:
      () =>
      ({ method }) => {
        methods.push(method);
        return Promise.reject(new Error("no answer"));
      },
  });
  t.after(() => sender.close());
  sender.update([firingAlert("CorosyncQuorumLost"), resolved(firingAlert("CorosyncMembershipStuck"), 1)], toAll());
  await until("it tries again", () => methods.length > 1);
  assert.deepEqual([...new Set(methods)], ["POST"]);
});

test(
  "tls_config and basic_auth work like in Prometheus, and a changed password is used without a restart",
  needs("openssl"),
  async (t) => {
    const { cert: ca } = certify("node1");
    const server = https.createServer({ ...certify("am.example"), ca, requestCert: true }, (request, response) => {
      const login = Buffer.from("node1:new").toString("base64");
      const isRight = request.headers.authorization === `Basic ${login}`;
      if (isRight) takeIt(request, response);
      else response.writeHead(401).end();
    });
    const port = await listen(t, server);
    writeFileSync(join(folder, "password"), "old\n");
    const ca_file = "am.example.pem";
    const server_name = "am.example";
    const own = { cert_file: "node1.pem", key_file: "node1.key" };
    const settings = {
      right: { ...own, ca_file, server_name },
      "unknown authority": { ...own, server_name },
      "wrong name": { ...own, ca_file },
      "no client certificate": { ca_file, server_name },
      "not verified": { ...own, insecure_skip_verify: true },
    };
    const { pager } = await page(
      t,
      Object.entries(settings).map(([name, tls_config]) => ({
        url: `https://127.0.0.1:${port}/${encodeURIComponent(name)}`,
        basic_auth: { username: "node1", password_file: "password" },
        tls_config,
      })),
    );
    const errors = () => pager.alertmanagers().map(({ error }) => error);
    await until("five errors", () => !errors().includes(null));
    assert.match(errors()[0] ?? "", /401/);
    // While a file is missing, the exporter keeps running and uses the old content.
    rmSync(join(folder, "password"));
    const failed = () => pager.alertmanagers()[0]?.failed ?? 0;
    const before = failed();
    await until("two more attempts", () => failed() >= before + 2);
    writeFileSync(join(folder, "password"), "new\n");
    const areWell = [true, false, false, false, true];
    await until("two are well", () =>
      isDeepStrictEqual(
        errors().map((error) => error === null),
        areWell,
      ),
    );
  },
);

test("a resolved alert is no longer resent once Alertmanager has answered a group_interval after its end", async (t) => {
  let minute = 0;
  const now = () => at(minute * 60_000);
  const requests: { readonly method: string; readonly minute: number }[] = [];
  const sender = startAlertmanager(alertmanagerFromUrl("http://am1:9093") ?? assert.fail(), {
    ...realDeps,
    now,
    // This Alertmanager has no name, like one without clustering, so it may have restarted at any time.
    createClient:
      () =>
      ({ method }) => {
        requests.push({ method, minute });
        return respond({ text: "[]", contentType: "application/json" });
      },
  });
  t.after(() => sender.close());
  const fired = firingAlert("CorosyncQuorumLost");
  const alert = resolved(
    { ...fired, beganAt: now(), acceptedLabels: fired.text?.labels ?? assert.fail() },
    now().realtimeMs,
  );
  for (minute of [0, 1, 6, 12, 18]) {
    sender.update([alert], toAll());
    // Every answer comes at once, so an attempt is over by the next turn of the event loop.
    await nextTurn();
  }
  const minutesOf = (method: string) =>
    new Set(requests.filter((each) => each.method === method).map((each) => each.minute));
  assert.deepEqual(minutesOf("GET"), new Set([0, 1, 6, 12, 18]));
  assert.deepEqual(minutesOf("POST"), new Set([0, 1, 6]));
});

test("a clock difference of more than a minute to Alertmanager is logged once and not corrected", async (t) => {
  const bodies: string[] = [];
  const server = http.createServer((request, response) => {
    void text(request).then((body) => {
      bodies.push(body);
      const theirMs = at(2500).realtimeMs + 5 * 60_000;
      response.setHeader("date", new Date(theirMs).toUTCString()).end();
    });
  });
  const url = `http://127.0.0.1:${await listen(t, server)}`;
  const { pager, log } = await page(t, [{ url }]);
  await until("an answer", () => bodies.length > 0);
  assert.deepEqual(await pager.test("info"), [{ url, kind: "alertmanager" }]);
  assert.equal(pager.alertmanagers()[0]?.clockSkewSeconds, 300);
  assert.equal(log.filter((line) => line.includes("clock")).length, 1);
  const [{ startsAt }] = JSON.parse(bodies[0] ?? "") as [{ startsAt: string }];
  assert.equal(Date.parse(startsAt), at(2000).realtimeMs);
});

test("an Alertmanager is reached by name even if two name servers and its first address are down", async (t) => {
  const port = await listen(t, http.createServer(takeIt));
  t.mock.timers.enable({ apis: ["setTimeout"] });
  type Found = (error: null, addresses: readonly object[]) => void;
  t.mock.method(dns, "lookup", (_name: string, _options: object, found: Found) => {
    setImmediate(() => {
      t.mock.timers.tick(8_000);
      found(null, [
        { address: "::1", family: 6 },
        { address: "127.0.0.1", family: 4 },
      ]);
    });
  });
  const [config = assert.fail()] = [alertmanagerFromUrl(`http://am.example:${port}`)];
  const { status } = await createHttpClient(config)({ method: "POST", url: `${config.url}/api/v2/alerts`, body: "[]" });
  assert.equal(status, 200);
});
