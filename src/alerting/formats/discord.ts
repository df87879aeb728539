// https://docs.discord.com/developers/resources/webhook#execute-webhook
import type { Message } from "./message.ts";
import { bodyOf, lines, shorten, titleOf } from "./plain-text.ts";
import type { Post } from "./post.ts";

const MAX_CHARACTERS = 2_000;
const SUPPRESS_EMBEDS = 1 << 2;
const SUPPRESS_NOTIFICATIONS = 1 << 12;

export function discord(message: Message, url: string): Post {
  const webhook = new URL(url);
  // Otherwise Discord reports success even if it does not save the message.
  webhook.searchParams.set("wait", "true");
  const content = lines(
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

function escaped(text: string): string {
  return text.replace(/[\\*_~`|<>[\]]|^[#-]/gm, "\\$&");
}
