// https://core.telegram.org/bots/api#sendmessage
import type { Message } from "./message.ts";
import {
  bodyOf,
  lines,
  shorten,
  titleOf,
  withoutMentions,
} from "./plain-text.ts";
import { endingWith, type Post } from "./post.ts";

const MAX_CHARACTERS = 4_096;

export function telegram(message: Message, url: string): Post {
  const method = endingWith(url, "/sendMessage");
  const query = new URLSearchParams(method.search);
  // A pasted URL can have `text` or `parse_mode`.
  method.search = "";
  const title = withoutMentions(titleOf(message));
  const text = lines(title, withoutMentions(bodyOf(message)), message.link);
  return {
    url: method.href,
    body: JSON.stringify({
      chat_id: query.get("chat_id"),
      message_thread_id: Number(query.get("message_thread_id")) || undefined,
      text: shorten(text, MAX_CHARACTERS),
      // Unlike `parse_mode`, entities need no escaping.
      entities: [{ type: "bold", offset: 0, length: title.length }],
      link_preview_options: { is_disabled: true },
      disable_notification: message.priority === "quiet",
    }),
  };
}
