// Each format against the fields, limits and markup that its service documents.
import assert from "node:assert/strict";
import { validateHeaderValue } from "node:http";
import { test } from "node:test";
import fc from "fast-check";
import { discordRequest } from "../../../src/alerting/formats/discord.ts";
import { gotifyRequest } from "../../../src/alerting/formats/gotify.ts";
import type { NotifyMessage } from "../../../src/alerting/messages/message.ts";
import { ntfyRequest } from "../../../src/alerting/formats/ntfy.ts";
import type { PostRequest } from "../../../src/alerting/formats/post.ts";
import { slackRequest } from "../../../src/alerting/formats/slack.ts";
import { telegramRequest } from "../../../src/alerting/formats/telegram.ts";

const url = "https://push.example/path";
const message: NotifyMessage = { title: "shop", body: "one\ntwo", priority: "urgent" };

function field({ body }: PostRequest, name: string): unknown {
  return (JSON.parse(body) as Record<string, unknown>)[name];
}

test("each message priority maps to the priority or silent flag of ntfy, Gotify, Discord and Telegram", () => {
  const rows = (["urgent", "high", "normal", "quiet"] as const).map((priority) => {
    const each = { ...message, priority };
    return [
      ntfyRequest(each, url).headers?.["Priority"],
      field(gotifyRequest(each, url), "priority"),
      field(discordRequest(each, url), "flags"),
      field(telegramRequest(each, url), "disable_notification"),
    ];
  });
  assert.deepEqual(rows, [
    ["5", 8, 4, false],
    ["4", 7, 4, false],
    ["3", 5, 4, false],
    ["2", 2, 4_100, true],
  ]);
});

test("each usual form of a service's URL is normalized to its API endpoint", () => {
  assert.equal(ntfyRequest(message, `${url}/?template=alertmanager`).url, url);
  assert.equal(discordRequest(message, `${url}?thread_id=1`).url, `${url}?thread_id=1&wait=true`);
  for (const end of ["", "/", "/message"])
    assert.equal(gotifyRequest(message, `${url}${end}?token=A`).url, `${url}/message?token=A`);
  for (const end of ["", "/sendMessage"]) {
    const post = telegramRequest(message, `${url}${end}?chat_id=-1&message_thread_id=7&text=hi`);
    assert.deepEqual(
      [post.url, field(post, "chat_id"), field(post, "message_thread_id")],
      [`${url}/sendMessage`, "-1", 7],
    );
  }
});

test("Discord webhook URLs are rewritten to API v10, which gives Retry-After in seconds", () => {
  const api = "https://discord.com/api";
  for (const version of ["", "/v6", "/v10"]) {
    const pasted = `${api}${version}/webhooks/1/a`;
    assert.equal(discordRequest(message, pasted).url, `${api}/v10/webhooks/1/a?wait=true`);
    assert.equal(slackRequest(message, `${pasted}/slack`).url, `${api}/v10/webhooks/1/a/slack`);
  }
  const compatible = "https://chat.example/api/webhooks/1/a";
  assert.equal(discordRequest(message, compatible).url, `${compatible}?wait=true`);
});

test("message_thread_id=1, Telegram's topic General, is left out of the request", () => {
  const post = telegramRequest(message, `${url}?chat_id=-1&message_thread_id=1`);
  assert.equal(field(post, "message_thread_id"), undefined);
});

test("the JSON for Google Chat and Slack workflows has only the field text", () => {
  for (const pasted of [
    "https://chat.googleapis.com/v1/spaces/A/messages?key=a&token=b",
    "https://hooks.slack.com/triggers/T1/2/a",
  ]) {
    const post = slackRequest({ ...message, body: "<users/all> & b" }, pasted);
    assert.deepEqual([post.url, JSON.parse(post.body)], [pasted, { text: "shop\n<\u200busers/all> & b" }]);
  }
});

test("a node name in a chat message cannot mention anybody or act as markup", () => {
  const named = { ...message, body: "@everyone <!channel> a_b_ & ü" };
  assert.equal(field(slackRequest(named, url), "text"), "shop\n@\u200beveryone &lt;!channel&gt; a_b_ &amp; ü");
  assert.equal(field(slackRequest(named, url), "mrkdwn"), false);
  assert.equal(field(discordRequest(named, url), "content"), "**shop**\n@everyone \\<!channel\\> a\\_b\\_ & ü");
  assert.deepEqual(field(discordRequest(named, url), "allowed_mentions"), { parse: [] });
  assert.equal(field(telegramRequest(named, url), "text"), "shop\n@\u200beveryone <!channel> a_b_ & ü");
  assert.equal(field(telegramRequest(named, url), "parse_mode"), undefined);
});

test("a non-ASCII title is sent to ntfy in RFC 2047 encoding", () => {
  assert.equal(ntfyRequest({ ...message, title: "🇩🇪" }, url).headers?.["Title"], "=?UTF-8?B?8J+HqfCfh6o=?=");
});

test("any title and body are cut to each service's limit without splitting a character, and give valid headers", () => {
  const text = fc
    .tuple(fc.string({ unit: fc.constantFrom("a", "&", "*", "@", "\r", "\n", "ü", "😀") }), fc.nat(1_500))
    .map(([part, count]) => part.repeat(count));
  const fits = fc.property(text, text, (title, body) => {
    const long = { ...message, title, body, link: url };
    validateHeaderValue("Title", ntfyRequest(long, url).headers?.["Title"] ?? "");
    assert.ok(Buffer.byteLength(ntfyRequest(long, url).body) < 4_096);
    assert.doesNotMatch(String(field(gotifyRequest(long, url), "title")), /[\r\n]/);
    for (const [sent, limit] of [
      [field(slackRequest(long, url), "text"), 40_000],
      [field(discordRequest(long, url), "content"), 2_000],
      [field(telegramRequest(long, url), "text"), 4_096],
    ] as const) {
      assert.ok(String(sent).length <= limit);
      assert.doesNotMatch(String(sent), /\p{Cs}/u);
    }
  });
  fc.assert(fits, { seed: 1, numRuns: 50 });
});
