// https://docs.discord.com/developers/resources/webhook#execute-webhook
import type { Message } from "../messages/message.ts";
import { bodyOf, joinLines, shorten, titleOf } from "./plain-text.ts";
import { numberField, type Post, type Refusal } from "./post.ts";

const MAX_CHARACTERS = 2_000;
const SUPPRESS_EMBEDS = 1 << 2;
const SUPPRESS_NOTIFICATIONS = 1 << 12;

export function discord(message: Message, url: string): Post {
  const webhook = new URL(withDiscordVersion(url));
  // By default, Discord answers before it has stored the message, and reports success even if that fails.
  webhook.searchParams.set("wait", "true");
  const content = joinLines(
    `**${escaped(titleOf(message))}**`,
    escaped(bodyOf(message)),
    message.link,
  );
  const isQuiet = message.priority === "quiet";
  return {
    url: webhook.href,
    body: JSON.stringify({
      content: shorten(content, MAX_CHARACTERS),
      allowed_mentions: { parse: [] },
      flags: SUPPRESS_EMBEDS | (isQuiet ? SUPPRESS_NOTIFICATIONS : 0),
    }),
  };
}

/**
 * Makes a Discord webhook URL use API version 10. The URL from Discord's settings defaults to version 6, which gives
 * `Retry-After` in milliseconds instead of seconds. URLs of other hosts, which may have no versions, are unchanged.
 */
export function withDiscordVersion(url: string): string {
  return url.replace(
    /^(https:\/\/(?:\w+\.)?discord(?:app)?\.com\/api)(?:\/v[67])?(?=\/webhooks\/)/,
    "$1/v10",
  );
}

const COPY_WEBHOOK =
  "copy its URL again from the channel's settings, under Integrations";

/** https://docs.discord.com/developers/topics/opcodes-and-status-codes#json */
const remedies: Readonly<Record<string, string>> = {
  10003: "the thread was not found: check thread_id, or leave it out",
  10015: `the webhook does not exist: ${COPY_WEBHOOK}`,
  50027: `the webhook's token is wrong: ${COPY_WEBHOOK}`,
  160005: "the thread is locked: unlock it, or change thread_id",
  200000: "the server's AutoMod has blocked the message: exempt the channel",
  220001:
    "the channel is a forum: create a post, and add ?thread_id= with its ID",
  220004:
    "the channel is a forum: remove /slack from the URL, and add ?thread_id= with the ID of a post",
};

export function discordRemedy(refusal: Refusal): string | undefined {
  return remedies[numberField(refusal, "code") ?? ""];
}

/** Discord has no plain text, so a name with _ or * would be read as Markdown. */
function escaped(text: string): string {
  return text.replace(/[\\*_~`|<>[\]]|^[#-]/gm, "\\$&");
}
