// https://docs.ntfy.sh/publish/
import type { NotifyMessage, MessagePriority } from "../messages/message.ts";
import { sanitizedBody, truncateToBytes, sanitizedTitle } from "./plain-text.ts";
import { findJsonInteger, type PostRequest, type ErrorResponse } from "./post.ts";

/** ntfy turns a message of 4,096 bytes or more into an attachment. */
const MAX_BYTES = 4_095;

const CHECK_LOGIN_ADVICE = "check USER:PASSWORD@ or :TOKEN@ before the host";

const priorities: Readonly<Record<MessagePriority, string>> = { urgent: "5", high: "4", normal: "3", quiet: "2" };

export function ntfyRequest(message: NotifyMessage, url: string): PostRequest {
  const topic = new URL(url);
  topic.pathname = topic.pathname.replace(/\/+$/, "");
  // A URL that was copied from --webhook.url can have the parameter `template`. Remove it, because it makes ntfy expect
  // a JSON body, and this request has plain text.
  topic.searchParams.delete("template");
  return {
    url: topic.href,
    headers: {
      "Content-Type": "text/plain; charset=utf-8",
      Title: encodeHeaderValue(sanitizedTitle(message)),
      Priority: priorities[message.priority],
      ...(message.link && { Click: encodeHeaderValue(message.link) }),
    },
    body: truncateToBytes(sanitizedBody(message), MAX_BYTES),
  };
}

/**
 * Returns advice for the five-digit error code in ntfy's answer. The first three digits are the HTTP status. An error
 * from a proxy in front of ntfy has no such code, and gets no advice.
 */
export function ntfyErrorAdvice(refusal: ErrorResponse): string | undefined {
  const code = findJsonInteger(refusal, "code") ?? "";
  if (code === "40101") return `ntfy does not know this login: ${CHECK_LOGIN_ADVICE}`;
  if (code === "42909") return `ntfy has seen too many failed logins from this address: ${CHECK_LOGIN_ADVICE}`;
  if (code === "40301")
    return 'this topic needs write access: add :TOKEN@ before the host, or grant it with "ntfy access"';
  if (code === "40303")
    return "this account has not accepted the server's terms: log in to its web app, and accept them";
  if (code === "40010") return "ntfy reserves this name for its own pages: choose another topic";
  if (/^400\d\d$/.test(code))
    return `ntfy's error ${code}: check the topic, and remove parameters such as email or call that the server does not support`;
  if (/^429\d\d$/.test(code))
    return "ntfy limits the messages of each address: use a login with a higher limit, or add this node to visitor-request-limit-exempt-hosts";
  return undefined;
}

/**
 * Encodes non-ASCII text for a header by RFC 2047. ASCII text that contains "=?" is encoded too, because ntfy could
 * otherwise mistake it for encoded text and decode it.
 */
function encodeHeaderValue(text: string): string {
  if (!/[^ -~]|=\?/.test(text)) return text;
  return `=?UTF-8?B?${Buffer.from(text).toString("base64")}?=`;
}
