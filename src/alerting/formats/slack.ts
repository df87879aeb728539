// https://docs.slack.dev/messaging/formatting-message-text/
// The whole message goes into the field `text`. Slack's `blocks` are not used, because the services that imitate
// Slack's webhooks do not support them.
import { discordErrorAdvice, withDiscordApiVersion } from "./discord.ts";
import type { NotifyMessage } from "../messages/message.ts";
import { sanitizedBody, joinLines, truncateToBytes, sanitizedTitle, withoutMentions } from "./plain-text.ts";
import type { PostRequest, ErrorResponse } from "./post.ts";

/** Even if every character of a message this long is escaped, it stays below Slack's 40,000 characters. */
const MAX_BYTES = 4_000;

/**
 * Matches the URLs for which the request body may have no field other than `text`. Google Chat refuses unknown fields,
 * and a Slack workflow takes only the variables that it declares.
 */
const TEXT_ONLY_URL_PATTERN =
  /^https:\/\/(?:chat\.googleapis\.com|hooks\.slack(?:-gov)?\.com\/(?:triggers|workflows))\//;

export function slackRequest(message: NotifyMessage, url: string): PostRequest {
  // This format also serves Mattermost, which, unlike Slack, notifies the whole channel if plain text has "@channel".
  const words = withoutMentions(joinLines(sanitizedTitle(message), sanitizedBody(message)));
  const text = truncateToBytes(joinLines(words, message.link), MAX_BYTES);
  const body = TEXT_ONLY_URL_PATTERN.test(url)
    ? { text: defuseGoogleChatTags(text) }
    : { text: escapeSlackText(text), mrkdwn: false, unfurl_links: false };
  // Discord takes this format too, at its webhook's URL with /slack appended.
  return { url: withDiscordApiVersion(url), body: JSON.stringify(body) };
}

/** Advice, by a word in the answer of Slack or Mattermost. The first match counts. */
const adviceByErrorPattern: readonly (readonly [word: RegExp, remedy: string])[] = [
  [/\bchannel_is_archived\b/, "the channel is archived: create a webhook for another one"],
  [/\bchannel_not_found\b/, "the channel no longer exists: create a webhook for another one"],
  [
    /\b(?:action_prohibited|posting_to_general_channel_denied)\b/,
    "posting to this channel is restricted: ask an administrator, or create a webhook for another one",
  ],
  [
    /\b(?:no_service|no_service_id|no_team|team_disabled|no_active_hooks|invalid_token)\b|incoming_webhook\.invalid\./,
    "the webhook is unknown or was removed: copy its whole URL again, or create a new one",
  ],
  [/incoming_webhook\.disabled\./, "enable incoming webhooks in Mattermost's System Console"],
  // Newer versions of Mattermost give this one error for every kind of failure, so the advice covers several causes.
  [
    /incoming_webhook\.general\./,
    "copy the webhook's whole URL again, and check that its channel exists and that Mattermost's System Console enables incoming webhooks",
  ],
];

export function slackErrorAdvice(refusal: ErrorResponse, url: string): string | undefined {
  // Slack answers an incomplete webhook URL with a redirect to its documentation. A redirect from another server leads
  // to a login page instead, so give this advice only if the path looks like that of a Slack webhook.
  if (refusal.status === 302 && /^\/(?:services|triggers|workflows)(?:\/|$)/.test(new URL(url).pathname))
    return "the URL is probably cut short: copy the webhook's whole URL again";
  const known = adviceByErrorPattern.find(([word]) => word.test(refusal.text));
  return known?.[1] ?? discordErrorAdvice(refusal);
}

/** Slack reads <…> as a link or a mention, even in plain text. */
function escapeSlackText(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

/** Google Chat reads <users/all> as a mention and has no escapes, so a zero-width space breaks it up. */
function defuseGoogleChatTags(text: string): string {
  return text.replaceAll("<", "<\u200b");
}
