// A mail in plain text. nodemailer encodes it.
import type { Message, Priority } from "./message.ts";
import { bodyOf, lines, titleOf } from "./plain-text.ts";

export interface Mail {
  readonly subject: string;
  readonly text: string;
  readonly priority: "high" | "normal" | "low";
  readonly headers: Readonly<Record<string, string>>;
}

const priorities: Readonly<Record<Priority, Mail["priority"]>> = {
  urgent: "high",
  high: "high",
  normal: "normal",
  quiet: "low",
};

export function mail(message: Message): Mail {
  return {
    subject: titleOf(message),
    text: lines(bodyOf(message), message.link),
    priority: priorities[message.priority],
    // RFC 3834: no out-of-office replies.
    headers: { "Auto-Submitted": "auto-generated" },
  };
}
