// A mail in plain text. nodemailer encodes it.
import type { Message, Priority } from "../messages/message.ts";
import { bodyOf, joinLines, titleOf } from "./plain-text.ts";

type MailHeaders = Readonly<Record<string, string>>;

export interface Mail {
  readonly subject: string;
  readonly text: string;
  readonly headers: MailHeaders;
}

const highPriorityHeaders: MailHeaders = {
  Importance: "High",
  "X-Priority": "1 (Highest)",
  "X-MSMail-Priority": "High",
};

/** Mail programs do not agree on one header for the priority. */
const priorities: Readonly<Record<Priority, MailHeaders>> = {
  urgent: highPriorityHeaders,
  high: highPriorityHeaders,
  normal: {},
  quiet: {
    Importance: "Low",
    "X-Priority": "5 (Lowest)",
    "X-MSMail-Priority": "Low",
  },
};

export function mail(message: Message): Mail {
  return {
    subject: titleOf(message),
    text: joinLines(bodyOf(message), message.link),
    headers: {
      ...priorities[message.priority],
      // With this header of RFC 3834, no out-of-office reply is sent.
      "Auto-Submitted": "auto-generated",
    },
  };
}
