// https://docs.discord.com/developers/resources/webhook#execute-webhook
import type { NotifyMessage } from "../messages/message.ts";
import { sanitizedBody, joinLines, truncateToBytes, sanitizedTitle } from "./plain-text.ts";
import { findJsonInteger, type PostRequest, type ErrorResponse } from "./post.ts";

const MAX_CHARACTERS = 2_000;
const SUPPRESS_EMBEDS = 1 << 2;
const SUPPRESS_NOTIFICATIONS = 1 << 12;

export function discordRequest(message: NotifyMessage, url: string): PostRequest {
  const webhook = new URL(withDiscordApiVersion(url));
  // By default, Discord answers before it has stored the message, and reports success even if that fails.
  webhook.searchParams.set("wait", "true");
  const content = joinLines(
    `**${escapeMarkdown(sanitizedTitle(message))}**`,
    escapeMarkdown(sanitizedBody(message)),
    message.link,
  );
  const isQuiet = message.priority === "quiet";
  return {
    url: webhook.href,
    body: JSON.stringify({
      content: truncateToBytes(content, MAX_CHARACTERS),
      allowed_mentions: { parse: [] },
      flags: SUPPRESS_EMBEDS | (isQuiet ? SUPPRESS_NOTIFICATIONS : 0),
    }),
  };
}

/**
 * Makes a Discord webhook URL use API version 10. The URL from Discord's settings defaults to version 6, which gives
 * `Retry-After` in milliseconds instead of seconds. URLs of other hosts, which may have no versions, are unchanged.
 */
export function withDiscordApiVersion(url: string): string {
  return url.replace(/^(https:\/\/(?:\w+\.)?discord(?:app)?\.com\/api)(?:\/v[67])?(?=\/webhooks\/)/, "$1/v10");
}

const COPY_WEBHOOK_ADVICE = "copy its URL again from the channel's settings, under Integrations";

/** https://docs.discord.com/developers/topics/opcodes-and-status-codes#json */
const adviceByErrorCode: Readonly<Record<string, string>> = {
  10003: "the thread was not found: check thread_id, or leave it out",
  10015: `the webhook does not exist: ${COPY_WEBHOOK_ADVICE}`,
  50027: `the webhook's token is wrong: ${COPY_WEBHOOK_ADVICE}`,
  160005: "the thread is locked: unlock it, or change thread_id",
  200000: "the server's AutoMod has blocked the message: exempt the channel",
  220001: "the channel is a forum: create a post, and add ?thread_id= with its ID",
  220004: "the channel is a forum: remove /slack from the URL, and add ?thread_id= with the ID of a post",
};

export function discordErrorAdvice(refusal: ErrorResponse): string | undefined {
  return adviceByErrorCode[findJsonInteger(refusal, "code") ?? ""];
}

/** Discord reads every message as Markdown, so characters such as _ or * in a node's name have to be escaped. */
function escapeMarkdown(text: string): string {
  return text.replace(/[\\*_~`|<>[\]]|^[#-]/gm, "\\$&");
}
