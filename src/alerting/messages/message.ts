// A message for people, before it is formatted for a service such as ntfy, Slack or mail.

/**
 * An "urgent" message should wake somebody up, a "high" one should stand out among other messages, and a "quiet" one
 * should make no sound.
 */
export type MessagePriority = "urgent" | "high" | "normal" | "quiet";

/** Plain text of any length. Each format escapes and shortens it. */
export interface NotifyMessage {
  readonly title: string;
  readonly body: string;
  readonly priority: MessagePriority;
  /** The absolute URL that opens when the user taps the notification. */
  readonly link?: string | undefined;
}
