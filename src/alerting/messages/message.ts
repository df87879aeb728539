// What a person is told, whatever the service.

/** "urgent" should wake somebody up, "high" stand out among other messages, and "quiet" make no sound. */
export type Priority = "urgent" | "high" | "normal" | "quiet";

/** Plain text of any length. Each format escapes and shortens it. */
export interface Message {
  readonly title: string;
  readonly body: string;
  readonly priority: Priority;
  /** The absolute URL that a tap opens. */
  readonly link?: string | undefined;
}
