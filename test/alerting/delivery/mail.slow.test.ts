// Mail through a real SMTP server.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../../lab/certificates.ts";
import {
  type MailServer,
  type ReceivedMail,
  startMailServer,
} from "../../../lab/smtp.ts";
import { until } from "../../../lab/until.ts";
import { readExporterFlags } from "../../../src/config/config.ts";
import type { Message } from "../../../src/alerting/formats/message.ts";
import type { Outcome } from "../../../src/alerting/delivery/endpoint.ts";
import { connectNotifier } from "../../../src/alerting/delivery/notifier.ts";
import { folderOf } from "../../service/http/serve.ts";
import { realDeps } from "./receivers.ts";

const LOGIN = "ops@example.org:s3cret";
const LOGIN_IN_URL = "ops%40example.org:s3cret";

const message: Message = { title: "shop", body: "text", priority: "urgent" };
const authority = await createAuthority();
const certificate = await authority.issue("localhost", ["DNS:localhost"]);
const trusting = { tls_config: { ca_file: "ca.pem" } };

/** @param entry of `notify` in the file with receivers */
async function send(
  t: TestContext,
  entry: object,
  sent = message,
): Promise<Outcome> {
  const folder = folderOf(t, {
    "ca.pem": authority.ca,
    yml: JSON.stringify({ notify: [entry] }),
  });
  const { notifiers } = await readExporterFlags(
    [`--alertmanager.config.file=${folder}/yml`],
    {},
  );
  return connectNotifier(notifiers[0] ?? assert.fail(), realDeps).send(sent);
}

function firstMail({ mails }: MailServer): Promise<ReceivedMail> {
  return until("a mail has arrived", () => mails()[0]);
}

test("mail for root arrives although the node's own server has a self-signed certificate", async (t) => {
  await using server = await startMailServer({
    tls: { ...certificate, mode: "starttls" },
  });
  const url = `smtp://localhost:${server.port}?to=root`;
  assert.equal((await send(t, { url })).kind, "accepted");
  const { to, headers } = await firstMail(server);
  assert.deepEqual(to, ["root@localhost"]);
  assert.equal(headers["importance"], "High");
});

test("a name with a line break or non-ASCII letters stays text", async (t) => {
  await using server = await startMailServer();
  await send(
    t,
    { url: `smtp://localhost:${server.port}?to=root` },
    { ...message, title: "größe\r\nBcc: a@example.org", body: "ü\n.\n東京" },
  );
  const { to, headers, text } = await firstMail(server);
  assert.deepEqual([to, headers["bcc"]], [["root@localhost"], undefined]);
  assert.match(headers["subject"] ?? "", /^größe.+Bcc: a@example\.org$/);
  assert.equal(text, "ü\n.\n東京");
});

for (const [scheme, mode] of [
  ["smtp", "starttls"],
  ["smtps", "implicit"],
] as const) {
  test(`${scheme}:// logs in over TLS, and only to a server that it trusts`, async (t) => {
    await using server = await startMailServer({
      tls: { ...certificate, mode },
      login: LOGIN,
    });
    const url = `${scheme}://${LOGIN_IN_URL}@localhost:${server.port}?to=a@example.org`;
    const untrusted = await send(t, { url });
    assert.equal(untrusted.kind, "failed");
    assert.match(untrusted.reason, /certificate/);

    assert.equal((await send(t, { url, ...trusting })).kind, "accepted");
    const { from, isEncrypted } = await firstMail(server);
    assert.deepEqual([from, isEncrypted], ["ops@example.org", true]);
  });
}

test("a login is never sent without TLS", async (t) => {
  await using server = await startMailServer({ login: LOGIN });
  const url = `smtp://${LOGIN_IN_URL}@localhost:${server.port}?to=root`;
  const { kind, reason = "" } = await send(t, { url });
  assert.notEqual(kind, "accepted");
  assert.match(reason, /a login needs TLS/);
});

test("a wrong password is not shown, even if the server quotes it", async (t) => {
  await using server = await startMailServer({
    tls: { ...certificate, mode: "starttls" },
    login: "ops@example.org:other",
  });
  const url = `smtp://${LOGIN_IN_URL}@localhost:${server.port}?to=root`;
  assert.deepEqual(await send(t, { url, ...trusting }), {
    kind: "rejected",
    reason: "answered 535: check the login",
  });
});

test("a refused recipient is an error, and the others get the mail once", async (t) => {
  await using server = await startMailServer({
    replies: { "gone@localhost": "550 Unknown", "busy@localhost": "451 Later" },
  });
  const sendTo = (to: string) =>
    send(t, { url: `smtp://localhost:${server.port}?to=${to}` });
  assert.equal((await sendTo("gone")).kind, "rejected");
  assert.equal((await sendTo("busy")).kind, "failed");
  const { kind, reason = "" } = await sendTo("gone,root");
  assert.equal(kind, "accepted");
  assert.match(reason, /refused 1 of 2 recipients/);
  assert.deepEqual((await firstMail(server)).to, ["root@localhost"]);
});

test("a server that never greets is given up, and its connection closed", async (t) => {
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const closed = new Promise((resolve) => {
    server.on("connection", (socket) => socket.resume().on("close", resolve));
  });
  const { port } = server.address() as AddressInfo;
  const url = `smtp://127.0.0.1:${port}?to=root`;
  assert.deepEqual(await send(t, { url, timeout: "1s" }), {
    kind: "failed",
    reason: "no answer within 1 s",
  });
  await closed;
});
