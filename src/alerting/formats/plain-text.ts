// Makes text safe to send: removes control characters, defuses mentions, and shortens it to the limit of a service.
import { printable } from "../../text.ts";
import type { NotifyMessage } from "../messages/message.ts";

const MAX_TITLE_BYTES = 250;
const ELLIPSIS = "…";

/** Returns the title as one line, because a line break would start a new header in a mail or an HTTP request. */
export function sanitizedTitle({ title }: NotifyMessage): string {
  return truncateToBytes(printable(title), MAX_TITLE_BYTES);
}

/** The body without control characters other than line breaks. */
export function sanitizedBody({ body }: NotifyMessage): string {
  return body.split("\n").map(printable).join("\n");
}

/**
 * Truncates the text to a number of UTF-8 bytes. The result also stays within that number if a service counts
 * characters or UTF-16 units instead.
 */
export function truncateToBytes(text: string, maxBytes: number): string {
  if (Buffer.byteLength(text) <= maxBytes) return text;
  const room = new Uint8Array(maxBytes - Buffer.byteLength(ELLIPSIS));
  const { read } = new TextEncoder().encodeInto(text, room);
  return text.slice(0, read) + ELLIPSIS;
}

/** Joins the parts with line breaks, and leaves out those that are missing or empty. */
export function joinLines(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join("\n");
}

/**
 * Some chats treat "@name" as a mention and notify that user, even in plain text. A zero-width space after the @
 * prevents that.
 */
export function withoutMentions(text: string): string {
  return text.replaceAll("@", "@\u200b");
}
