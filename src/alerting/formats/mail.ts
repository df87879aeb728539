// A mail in plain text. nodemailer encodes it.
import type { NotifyMessage, MessagePriority } from "../messages/message.ts";
import { sanitizedBody, joinLines, sanitizedTitle } from "./plain-text.ts";

type MailHeaders = Readonly<Record<string, string>>;

export interface Mail {
  readonly subject: string;
  readonly text: string;
  readonly headers: MailHeaders;
}

const highPriorityHeaders: MailHeaders = { Importance: "High", "X-Priority": "1 (Highest)" };

/**
 * Mail programs do not agree on one header for the priority. X-MSMail-Priority is left out, because spam filters take
 * it for a forgery unless Outlook has sent the mail.
 */
const headersByPriority: Readonly<Record<MessagePriority, MailHeaders>> = {
  urgent: highPriorityHeaders,
  high: highPriorityHeaders,
  normal: {},
  quiet: { Importance: "Low", "X-Priority": "5 (Lowest)" },
};

export function formatMail(message: NotifyMessage): Mail {
  return {
    subject: sanitizedTitle(message),
    text: joinLines(sanitizedBody(message), message.link),
    headers: {
      ...headersByPriority[message.priority],
      // With this header of RFC 3834, no out-of-office reply is sent.
      "Auto-Submitted": "auto-generated",
    },
  };
}
