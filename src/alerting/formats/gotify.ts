// https://gotify.net/docs/pushmsg
import type { NotifyMessage, MessagePriority } from "../messages/message.ts";
import { sanitizedBody, sanitizedTitle } from "./plain-text.ts";
import { withPathSuffix, type PostRequest, type ErrorResponse } from "./post.ts";

/** The Android app makes a sound from 4 on, and pops up from 8 on. */
const priorities: Readonly<Record<MessagePriority, number>> = { urgent: 8, high: 7, normal: 5, quiet: 2 };

export function gotifyRequest(message: NotifyMessage, url: string): PostRequest {
  const { priority, link } = message;
  return {
    url: withPathSuffix(url, "/message").href,
    body: JSON.stringify({
      title: sanitizedTitle(message),
      // Repeat the title if there is no body, because Gotify refuses an empty message.
      message: sanitizedBody(message) || sanitizedTitle(message),
      priority: priorities[priority],
      ...(link && { extras: { "client::notification": { click: { url: link } } } }),
    }),
  };
}

/**
 * Returns advice if Gotify has refused the token. A proxy in front of Gotify can answer with the same status, so the
 * body must also have the field `errorDescription`, which marks an error as Gotify's own.
 */
export function gotifyErrorAdvice({ status, text }: ErrorResponse): string | undefined {
  // Gotify 3 answers "appid is required" if the token is that of a client instead of an application.
  const isAboutToken = status === 401 || status === 403 || text.includes("appid is required");
  return isAboutToken && text.includes('"errorDescription"')
    ? "add ?token= with the token of an application, not that of a client"
    : undefined;
}
