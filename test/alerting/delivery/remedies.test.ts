// Each usual mistake with a receiver gets its own remedy, and no error shows the secret in its URL.
import assert from "node:assert/strict";
import type { RequestListener } from "node:http";
import { test } from "node:test";
import { createAlertmanagerApi } from "../../../src/alerting/delivery/alertmanager-api.ts";
import { createReceiverEndpoint, type DeliveryOutcome } from "../../../src/alerting/delivery/endpoint.ts";
import { createNotifyTransport } from "../../../src/alerting/delivery/notify-transport.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import type { WebService } from "../../../src/config/receivers/services.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { startRecorder } from "../../helpers/recorder.ts";

type Row = readonly [status: number, body: string | object, remedy: RegExp];

const telegramError = (code: number, description: string) => ({ ok: false, error_code: code, description });

/** ntfy's answers are those of version 2.21, except 40303. The others are from each service's documents or source. */
const answers: Readonly<Record<WebService, readonly Row[]>> = {
  ntfy: [
    [401, { code: 40101, http: 401 }, /does not know this login/],
    [403, { code: 40301, http: 403 }, /needs write access/],
    [403, { code: 40303, http: 403 }, /has not accepted the server's terms/],
    [400, { code: 40010, http: 400 }, /choose another topic/],
    [400, { code: 40001, http: 400 }, /error 40001.+remove parameters/],
    [429, { code: 42909, http: 429 }, /failed logins from this address: check USER:PASSWORD@/],
    [429, { code: 42901, http: 429 }, /visitor-request-limit-exempt-hosts/],
    // Of a proxy before it.
    [400, "The plain HTTP request was sent to HTTPS port", /use https:/],
    [301, "", /use the URL that it redirects to/],
    [403, "<html>No access to /bots3cret</html>", /may send from this node/],
    [404, "Cannot POST /bots3cret", /check the port and the path/],
    [502, "", /check that the receiver is running/],
    [200, "<!DOCTYPE html>", /exempt its path from the login page/],
  ],
  gotify: [
    [401, { errorCode: 401, errorDescription: "" }, /token of an application/],
    [400, { errorCode: 400, errorDescription: "appid is required" }, /token of an application/],
  ],
  slack: [
    [404, "no_service", /unknown or was removed/],
    [403, "invalid_token", /unknown or was removed/],
    [410, "channel_is_archived", /is archived/],
    [404, "channel_not_found", /no longer exists/],
    [403, "action_prohibited", /is restricted/],
    [400, { id: "web.incoming_webhook.invalid.app_error" }, /unknown or was/],
    [400, { id: "web.incoming_webhook.general.app_error" }, /whole URL again/],
    [400, { code: 220004 }, /remove \/slack/],
  ],
  discord: [
    [404, { message: "Unknown Webhook", code: 10015 }, /does not exist/],
    [401, { message: "Invalid Webhook Token", code: 50027 }, /token is wrong/],
    [400, { code: 220001 }, /is a forum.+thread_id/],
    [400, { message: "Unknown Channel", code: 10003 }, /check thread_id/],
  ],
  telegram: [
    [401, telegramError(401, "Unauthorized"), /check the token/],
    [404, telegramError(404, "Not Found"), /check the token/],
    [400, telegramError(400, "Bad Request: chat not found"), /with -100/],
    [400, { error_code: 400, parameters: { migrate_to_chat_id: -1001000000001 } }, /set chat_id=-1001000000001$/],
    [400, telegramError(400, "Bad Request: message thread not found"), /check message_thread_id/],
    [403, telegramError(403, "Forbidden: bot can't initiate conversation with a user"), /press Start/],
    [403, telegramError(403, "Forbidden: bot was kicked from the group chat"), /not in this chat/],
  ],
};

function answering([status, body]: Row): RequestListener {
  const text = typeof body === "string" ? body : JSON.stringify(body);
  return (_request, response) => response.writeHead(status).end(text);
}

/** Fails if the outcome shows the secret. */
async function send(origin: string): Promise<DeliveryOutcome> {
  const target = notifyUrlFormat.parse(`${origin}/bots3cret?chat_id=1`) ?? assert.fail();
  const message = { title: "shop", body: "text", priority: "urgent" } as const;
  const outcome = await createNotifyTransport(target, realDeps).send(message);
  assert.doesNotMatch(outcome.reason ?? "", /s3cret/);
  return outcome;
}

for (const [service, rows] of Object.entries(answers)) {
  test(`each error response of ${service} is reported with advice on how to fix it`, async () => {
    for (const row of rows) {
      using receiver = await startRecorder("127.0.0.1", answering(row));
      const { reason = "" } = await send(`${service}+${receiver.url}`);
      assert.match(reason, row[2]);
    }
  });
}

test("an error response of Alertmanager is quoted, with advice on how to fix it", async () => {
  const rows: readonly Row[] = [
    [404, "404 page not found", /\(404 page not found\).+--web\.route-prefix/],
    [401, "Unauthorized", /set basic_auth/],
    [400, "Client sent an HTTP request to an HTTPS server.", /use https:/],
    [400, '"invalid label set: invalid name"', /alert_relabel_configs/],
    [200, "Hello", /is not an Alertmanager: check the port/],
  ];
  for (const row of rows) {
    using receiver = await startRecorder("127.0.0.1", answering(row));
    const config = alertmanagerFromUrl(receiver.url) ?? assert.fail();
    const endpoint = createReceiverEndpoint("alertmanager", config, realDeps);
    const api = createAlertmanagerApi(endpoint, realDeps);
    await assert.rejects(api.hasAlert({ alertname: "a" }), row[2]);
  }
});

test("a request without a response is reported with advice, and as unconfirmed only if it was sent", async () => {
  using receiver = await startRecorder("127.0.0.1", ({ socket }) => socket.destroy());
  const closed = await send(`ntfy+${receiver.url}`);
  assert.equal(closed.kind, "unconfirmed");
  assert.match(closed.reason, /see the receiver's log/);

  const plain = await send(`ntfy+${receiver.url.replace("http", "https")}`);
  assert.equal(plain.kind, "failed");
  assert.match(plain.reason, /does not use TLS.+http:/);

  receiver.stop();
  const refused = await send(`ntfy+${receiver.url}`);
  assert.equal(refused.kind, "failed");
  assert.match(refused.reason, /check the host and the port/);
});
