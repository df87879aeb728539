// https://docs.ntfy.sh/publish/
import type { Message, Priority } from "./message.ts";
import { bodyOf, shorten, titleOf } from "./plain-text.ts";
import type { Post } from "./post.ts";

/** From 4,096 bytes on, a message becomes an attachment. */
const MAX_BYTES = 4_095;

const priorities: Readonly<Record<Priority, string>> = {
  urgent: "5",
  high: "4",
  normal: "3",
  quiet: "2",
};

export function ntfy(message: Message, url: string): Post {
  const topic = new URL(url);
  topic.pathname = topic.pathname.replace(/\/+$/, "");
  // A URL for --webhook.url has one, and ntfy would then expect JSON.
  topic.searchParams.delete("template");
  return {
    url: topic.href,
    headers: {
      "Content-Type": "text/plain; charset=utf-8",
      Title: headerValue(titleOf(message)),
      Priority: priorities[message.priority],
      ...(message.link && { Click: headerValue(message.link) }),
    },
    body: shorten(bodyOf(message), MAX_BYTES),
  };
}

/** ntfy decodes RFC 2047 in every header, so text that looks encoded is encoded too. */
function headerValue(text: string): string {
  if (!/[^ -~]|=\?/.test(text)) return text;
  return `=?UTF-8?B?${Buffer.from(text).toString("base64")}?=`;
}
