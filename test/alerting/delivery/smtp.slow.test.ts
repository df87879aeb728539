// Mail through a real SMTP server.
// @needs aiosmtpd openssl
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../../lab/certificates.ts";
import { type MailServer, type ReceivedMail, startMailServer } from "../../../lab/smtp.ts";
import { until } from "../../../lab/until.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import type { NotifyMessage } from "../../../src/alerting/messages/message.ts";
import {
  createNotifyTransport,
  type SendOptions,
  type SendOutcome,
} from "../../../src/alerting/delivery/notify-transport.ts";
import { startNotifyReceiver } from "../../../src/alerting/delivery/notify.ts";
import { tryKnownAddresses } from "../../../src/alerting/delivery/addresses.ts";
import { sendMail } from "../../../src/alerting/delivery/smtp.ts";
import { formatMail } from "../../../src/alerting/formats/mail.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { fullyQualifiedHostname } from "../../../src/net/own-name.ts";
import { folderOf } from "../../helpers/folder.ts";
import { at } from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { lost } from "./views.ts";

const LOGIN = "ops@example.org:s3cret";
const LOGIN_IN_URL = "ops%40example.org:s3cret";

const message: NotifyMessage = { title: "shop", body: "text", priority: "urgent" };
const authority = await createAuthority();
const certificate = await authority.issue("localhost", ["DNS:localhost"]);
const trusting = { tls_config: { ca_file: "ca.pem" } };

/** @param entry of `notify` in the file with receivers */
async function send(t: TestContext, entry: object, sent = message, options: SendOptions = {}): Promise<SendOutcome> {
  const folder = folderOf(t, { "ca.pem": authority.ca, yml: JSON.stringify({ notify: [entry] }) });
  const { notifiers } = await readExporterConfig([`--alertmanager.config.file=${folder}/yml`], {});
  return createNotifyTransport(notifiers[0] ?? assert.fail(), realDeps).send(sent, options);
}

function firstMail({ mails }: MailServer): Promise<ReceivedMail> {
  return until("a mail has arrived", () => mails()[0]);
}

test("mail for root arrives although the node's own server has a self-signed certificate", async (t) => {
  await using server = await startMailServer({ tls: { ...certificate, mode: "starttls" } });
  const url = `smtp://localhost:${server.port}?to=root`;
  assert.equal((await send(t, { url })).kind, "accepted");
  const { to, headers } = await firstMail(server);
  assert.deepEqual(to, ["root@localhost"]);
  assert.equal(headers["importance"], "High");
  assert.equal(headers["x-msmail-priority"], undefined, "spam filters count this header against the mail");
});

test("a name with a line break or non-ASCII letters arrives as text, and adds no mail header", async (t) => {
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
    await using server = await startMailServer({ tls: { ...certificate, mode }, login: LOGIN });
    const url = `${scheme}://${LOGIN_IN_URL}@localhost:${server.port}?to=a@example.org`;
    const untrusted = await send(t, { url });
    assert.equal(untrusted.kind, "failed");
    assert.match(
      untrusted.reason,
      /certificate: set tls_config\.ca_file.* keeps making new ones.*insecure_skip_verify/,
    );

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

test("if a relay offers STARTTLS and then refuses it, a mail goes on without TLS, but a login does not", async (t) => {
  await using relay = await startMailServer();
  const commands: string[] = [];
  const front = createServer((client) => {
    const upstream = connect(relay.port, "127.0.0.1").on("error", () => client.destroy());
    upstream.on("data", (reply) => client.write(String(reply).replace(/^250 HELP/m, "250 STARTTLS")));
    client.on("error", () => undefined).on("close", () => upstream.destroy());
    client.on("data", (command) => {
      commands.push(String(command));
      if (String(command).startsWith("STARTTLS")) client.write("454 4.7.0 TLS not available due to local problem\r\n");
      else upstream.write(command);
    });
  });
  await once(front.listen(0, "127.0.0.1"), "listening");
  t.after(() => front.close());
  // STARTTLS is not tried for an address that looks like loopback, so this one is written as IPv6.
  const address = `[::ffff:127.0.0.1]:${(front.address() as AddressInfo).port}`;

  const withLogin = await send(t, { url: `smtp://${LOGIN_IN_URL}@${address}?to=root` });
  assert.match(withLogin.reason ?? "", /454: a login needs TLS/);
  assert.deepEqual(await send(t, { url: `smtp://${address}?to=root` }), { kind: "accepted", reason: undefined });
  assert.equal((await firstMail(relay)).isEncrypted, false);
  assert.deepEqual(commands.join("").match(/^(?:STARTTLS|AUTH)/gm), ["STARTTLS", "STARTTLS"]);
});

test("a wrong password is not shown, even if the server quotes it", async (t) => {
  await using server = await startMailServer({
    tls: { ...certificate, mode: "starttls" },
    login: "ops@example.org:other",
  });
  const url = `smtp://${LOGIN_IN_URL}@localhost:${server.port}?to=root`;
  const { kind, reason = "" } = await send(t, { url, ...trusting });
  assert.equal(kind, "rejected");
  assert.match(reason, /^answered 535: check the login/);
  assert.doesNotMatch(reason, /s3cret/);
});

test("a refused recipient is an error, and the others get the mail once", async (t) => {
  await using server = await startMailServer({
    replies: { "gone@localhost": "550 Unknown", "busy@localhost": "451 Later" },
  });
  const sendTo = (to: string) => send(t, { url: `smtp://localhost:${server.port}?to=${to}` });
  assert.equal((await sendTo("gone")).kind, "rejected");
  assert.equal((await sendTo("busy")).kind, "failed");
  const { kind, reason = "" } = await sendTo("gone,root");
  assert.equal(kind, "accepted");
  assert.match(reason, /refused 1 of 2 recipients/);
  assert.deepEqual((await firstMail(server)).to, ["root@localhost"]);
});

for (const invalid of ["oncall@example..com", "oncall@.example.com", ".oncall@example.com"]) {
  test(`the recipient ${invalid} is an error and is named by the check, and the others get the mail`, async (t) => {
    await using server = await startMailServer();
    const url = `smtp://localhost:${server.port}?to=ops@example.com,${invalid}`;
    const { kind, reason = "" } = await send(t, { url });
    assert.equal(kind, "accepted");
    assert.match(reason, /^left out 1 of 2 recipients/);
    assert.deepEqual((await firstMail(server)).to, ["ops@example.com"]);
    const { warnings } = await readExporterConfig([`--notify.url=${url}`], {});
    assert.ok(warnings.join().includes(`invalid address ${invalid}, which gets no mail`), warnings.join());
  });
}

test("a mail without a valid recipient is rejected, and unusual valid addresses are not", async (t) => {
  await using server = await startMailServer();
  const url = `smtp://localhost:${server.port}?to=`;
  const { kind, reason = "" } = await send(t, { url: `${url}ops@example..com` });
  assert.equal(kind, "rejected");
  assert.match(reason, /^left out 1 of 1 recipients/);
  const unusual = `${url}root,Ops@Example.com,ops@example.com,a..b@example.com,c+d@example.com.`;
  assert.deepEqual(await send(t, { url: unusual }), { kind: "accepted", reason: undefined });
  assert.doesNotMatch((await readExporterConfig([`--notify.url=${unusual}`], {})).warnings.join(), /invalid address/);
});

for (const username of ["id..x@tenant..y", "CORP\\svc@corp.example"]) {
  test(`the login ${username}, which is no address, gets the default sender`, async (t) => {
    await using server = await startMailServer({ tls: { ...certificate, mode: "implicit" }, login: `${username}:pw` });
    const url = `smtps://localhost:${server.port}?to=root`;
    await send(t, { url, basic_auth: { username, password: "pw" }, ...trusting });
    const { from, headers } = await firstMail(server);
    assert.match(from, /^votequorum-exporter@./);
    assert.equal(headers["from"], from);
  });
}

test("an invalid from gets the default sender, and is named by the check", async (t) => {
  await using server = await startMailServer();
  const url = `smtp://localhost:${server.port}?to=root&from=cluster@example..com`;
  await send(t, { url });
  assert.match((await firstMail(server)).from, /^votequorum-exporter@./);
  const { warnings } = await readExporterConfig([`--notify.url=${url}`], {});
  assert.match(warnings.join(), /invalid address cluster@example\.\.com, so the default sender is used/);
});

test("a deferred mail is sent again only to the deferred recipient", async (t) => {
  const to = "root,busy,gone";
  await using busy = await startMailServer({
    replies: { "busy@localhost": "450 Later", "gone@localhost": "550 Unknown" },
  });
  const { kind, deferred } = await send(t, { url: `smtp://localhost:${busy.port}?to=${to}` });
  assert.deepEqual([kind, deferred], ["accepted", ["busy@localhost"]]);
  assert.deepEqual((await firstMail(busy)).to, ["root@localhost"]);

  await using later = await startMailServer();
  const url = `smtp://localhost:${later.port}?to=${to}`;
  const retry = await send(t, { url }, message, { recipients: deferred });
  assert.deepEqual(retry, { kind: "accepted", reason: undefined });
  const received = await firstMail(later);
  assert.deepEqual(received.to, ["busy@localhost"]);
  assert.match(received.headers["to"] ?? "", /root.+busy.+gone/);
});

test("a recipient that greylisting has deferred is tried again after a minute", async (t) => {
  await using busy = await startMailServer({ replies: { "busy@localhost": "450 Later" } });
  await using later = await startMailServer();
  const targetOf = ({ port }: MailServer) =>
    notifyUrlFormat.parse(`smtp://localhost:${port}?to=root,busy`) ?? assert.fail();
  let server = busy;
  let nowMs = 0;
  const receiver = startNotifyReceiver(
    { ...targetOf(busy), reload: () => Promise.resolve(targetOf(server)) },
    { ...realDeps, now: () => at(nowMs) },
  );
  t.after(receiver.close);
  function pass(ms: number): void {
    nowMs += ms;
    receiver.update(lost, []);
  }

  pass(0);
  pass(1_000);
  await until("the mail is accepted", () => receiver.status().sent === 1);
  server = later;
  await until("the deferred recipient has a mail", () => {
    pass(60_000);
    return later.mails()[0];
  });
  await until("nothing is pending", () => receiver.status().pending === 0);
  const recipientsAt = ({ mails }: MailServer) => mails().map(({ to }) => to);
  assert.deepEqual(recipientsAt(busy), [["root@localhost"]]);
  assert.deepEqual(recipientsAt(later), [["busy@localhost"]]);
});

test("a mail counts as unconfirmed if the server hangs up after reading it", async (t) => {
  await using server = await startMailServer({ hangsUp: true });
  const url = `smtp://localhost:${server.port}?to=root`;
  assert.equal((await send(t, { url })).kind, "unconfirmed");
  await firstMail(server);
});

test("each SMTP error reply of Postfix or Exim is reported with matching advice", async (t) => {
  const rows = [
    ["554 5.7.1 <a@localhost>: Relay access denied", /does not relay/],
    ["550 relay not permitted", /does not relay/],
    ["504 5.5.2 <a@node1>: Sender address rejected: need fully-qualified address", /set "from"/],
    ["450 4.1.8 <a@node1>: Sender address rejected: Domain not found", /set "from"/],
    ["450 4.2.0 <a@node1>: Sender address rejected: Greylisted", /greylisting/],
    ["550 5.1.1 <a@localhost>: Recipient address rejected: User unknown", /check "to"/],
    ["554 5.7.1 <node1>: Client host rejected: Access denied", /refuses this host:/],
    ["504 5.5.2 <node1>: Helo command rejected: need fully-qualified hostname", /refuses this host's name/],
    ["550 5.7.1 192.0.2.1 is on a block list", /refuses this host:/],
    ["530 5.7.0 Authentication required", /add USER:PASSWORD@/],
  ] as const;
  await using server = await startMailServer({
    replies: Object.fromEntries(rows.map(([reply], index) => [`to${index}@localhost`, reply])),
  });
  for (const [index, [, remedy]] of rows.entries()) {
    const url = `smtp://localhost:${server.port}?to=to${index}`;
    assert.match((await send(t, { url })).reason ?? "", remedy);
  }
});

test("smtps:// on a port without TLS says which scheme to use", async (t) => {
  await using server = await startMailServer();
  const url = `smtps://localhost:${server.port}?to=root`;
  assert.match((await send(t, { url })).reason ?? "", /so use smtp:\/\//);
});

async function listen(t: TestContext, serve: (socket: Socket) => void): Promise<number> {
  const server = createServer(serve).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

test("a mail server whose greeting takes longer than the configured timeout still gets the mail, once", async (t) => {
  await using server = await startMailServer();
  const port = await listen(t, (client) => {
    setTimeout(() => {
      const relay = connect(server.port, "127.0.0.1");
      for (const socket of [client, relay]) socket.on("error", () => undefined);
      client.pipe(relay).pipe(client);
    }, 3_000);
  });
  const url = `smtp://127.0.0.1:${port}?to=root`;
  assert.equal((await send(t, { url, timeout: "2s" })).kind, "accepted");
  await firstMail(server);
  assert.equal(server.mails().length, 1);
});

test("sending to a mail server that never greets times out, and closes the connection", async (t) => {
  let closed: Promise<unknown> | undefined;
  const port = await listen(t, (socket) => {
    closed = once(socket.resume(), "close");
  });
  const target = notifyUrlFormat.parse(`smtp://127.0.0.1:${port}?to=root`);
  assert.equal(target?.service, "mail");
  await assert.rejects(
    tryKnownAddresses(realDeps.network.names, ({ connect }) =>
      sendMail(target, formatMail(message), { ...realDeps, connect }, { timeoutMs: 2_000 }),
    ),
    /no answer within 2 s: port 465 needs smtps:\/\//,
  );
  await (closed ?? assert.fail());
});

test("the client greets with the host's fully qualified name or else its address, and ends with QUIT", async (t) => {
  await using server = await startMailServer();
  let said = "";
  const relay = createServer((client) => {
    const upstream = connect(server.port, "127.0.0.1");
    for (const socket of [client, upstream]) socket.on("error", () => undefined);
    client.on("data", (chunk) => (said += String(chunk)));
    client.pipe(upstream).pipe(client);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  t.after(() => relay.close());
  const { port } = relay.address() as AddressInfo;
  await send(t, { url: `smtp://127.0.0.1:${port}?to=root` });
  await until("it has said QUIT", () => said.endsWith("QUIT\r\n"));
  assert.equal(said.split("\r\n")[0], `EHLO ${(await fullyQualifiedHostname()) ?? "[127.0.0.1]"}`);
});

test("a server that hangs up after its greeting is not blamed on the port or the scheme", async (t) => {
  const port = await listen(t, (socket) => {
    socket.write("220 mail\r\n");
    socket.on("data", (line) => (String(line).startsWith("EHLO") ? socket.write("250 mail\r\n") : socket.end()));
  });
  const { kind, reason = "" } = await send(t, { url: `smtp://127.0.0.1:${port}?to=root` });
  assert.equal(kind, "failed");
  assert.match(reason, /see the mail server's log/);
  assert.doesNotMatch(reason, /port 465/);
});
