// https://docs.slack.dev/messaging/formatting-message-text/
// Only `text`, because the compatible services have no blocks.
import type { Message } from "./message.ts";
import {
  bodyOf,
  lines,
  shorten,
  titleOf,
  withoutMentions,
} from "./plain-text.ts";
import type { Post } from "./post.ts";

/** Even if all of it is escaped, it stays below Slack's 40,000 characters. */
const MAX_BYTES = 4_000;

export function slack(message: Message, url: string): Post {
  // Unlike Slack, Mattermost notifies everybody of a plain @channel.
  const text = withoutMentions(lines(titleOf(message), bodyOf(message)));
  return {
    url,
    body: JSON.stringify({
      text: escaped(shorten(lines(text, message.link), MAX_BYTES)),
      mrkdwn: false,
      unfurl_links: false,
    }),
  };
}

function escaped(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;");
}
