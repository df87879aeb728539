// https://core.telegram.org/bots/api#sendmessage
import type { NotifyMessage } from "../messages/message.ts";
import { sanitizedBody, joinLines, truncateToBytes, sanitizedTitle, withoutMentions } from "./plain-text.ts";
import { withPathSuffix, findJsonInteger, type PostRequest, type ErrorResponse } from "./post.ts";

const MAX_CHARACTERS = 4_096;
/**
 * The ID of a group's topic "General", as it appears in Telegram's links. The Bot API does not take this ID: to post to
 * "General", a request has to omit `message_thread_id`.
 */
const GENERAL_TOPIC_ID = 1;

export function telegramRequest(message: NotifyMessage, url: string): PostRequest {
  const method = withPathSuffix(url, "/sendMessage");
  const query = new URLSearchParams(method.search);
  // Drop the query, because a URL copied from a tutorial can have `text` or `parse_mode`, which would conflict with the
  // body.
  method.search = "";
  const topic = Number(query.get("message_thread_id"));
  const title = withoutMentions(sanitizedTitle(message));
  const text = joinLines(title, withoutMentions(sanitizedBody(message)), message.link);
  return {
    url: method.href,
    body: JSON.stringify({
      chat_id: query.get("chat_id"),
      message_thread_id: topic > GENERAL_TOPIC_ID ? topic : undefined,
      text: truncateToBytes(text, MAX_CHARACTERS),
      // Make the title bold through `entities`. With `parse_mode`, the text would have to be escaped.
      entities: [{ type: "bold", offset: 0, length: title.length }],
      link_preview_options: { is_disabled: true },
      disable_notification: message.priority === "quiet",
    }),
  };
}

/**
 * Advice by the `description` in Telegram's answer, because most errors have the same `error_code`. The first match
 * counts.
 */
const adviceByErrorPattern: readonly (readonly [description: RegExp, remedy: string])[] = [
  [
    /chat not found/,
    "the chat was not found: check chat_id, which starts with -100 for a supergroup or channel, and add the bot to the chat",
  ],
  [/thread not found|TOPIC_DELETED/, "the topic was not found: check message_thread_id, or leave it out"],
  [/TOPIC_CLOSED/, "the topic is closed: reopen it, or change message_thread_id"],
  [
    /can't initiate conversation|blocked by the user/,
    "a bot may write only to those who allow it: open its chat and press Start",
  ],
  [/send messages to (?:the )?bots?/, "chat_id is that of a bot: use the ID of a person, group or channel"],
  [/was kicked|not a member/, "the bot is not in this chat: add it"],
  [/rights|CHAT_WRITE_FORBIDDEN/, "the bot may not post in this chat: allow it, or make it an administrator"],
  [/was deleted|deactivated/, "this chat no longer exists: change chat_id"],
  [/"(?:Unauthorized|Not Found)/, "check the token: /bot is followed by all of it, as @BotFather shows it"],
];

export function telegramErrorAdvice(refusal: ErrorResponse): string | undefined {
  const newChat = findJsonInteger(refusal, "migrate_to_chat_id");
  if (newChat !== undefined) return `the group has become a supergroup with a new ID: set chat_id=${newChat}`;
  if (findJsonInteger(refusal, "error_code") === undefined) return undefined;
  return adviceByErrorPattern.find(([description]) => description.test(refusal.text))?.[1];
}
