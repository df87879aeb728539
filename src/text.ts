// Text for logs and terminals.

/** An error's message, without its stack. */
export function errorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.message || error.name;
}

/** The code of a system call that failed, such as ENOENT. */
export function errorCodeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

/** Date and time in UTC: "2026-01-31 12:00:00". */
export function dateText(realtimeMs: number): string {
  return new Date(realtimeMs).toISOString().slice(0, 19).replace("T", " ");
}

/** A duration, rounded to one unit: "40 ms", "95 s", "12 min", "5 h", "7 days". */
export function durationText(ms: number): string {
  const seconds = ms / 1_000;
  const minutes = seconds / 60;
  const hours = minutes / 60;
  if (seconds < 1) return `${Math.round(ms)} ms`;
  if (minutes < 3) return `${Math.round(seconds)} s`;
  if (hours < 3) return `${Math.round(minutes)} min`;
  if (hours < 72) return `${Math.round(hours)} h`;
  return `${Math.round(hours / 24)} days`;
}

/** A duration that has two units from 3 minutes on: "95 s", "12 min 5 s", "3 h 29 min", "7 days 0 h". */
export function exactDurationText(ms: number): string {
  const seconds = Math.round(ms / 1_000);
  const minutes = Math.round(ms / 60_000);
  const hours = Math.round(ms / 3_600_000);
  if (seconds < 180) return durationText(ms);
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  if (minutes < 72 * 60) return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
  return `${Math.floor(hours / 24)} days ${hours % 24} h`;
}

/** Escapes control characters and line breaks as \uXXXX. One line of JSON still parses to the same value afterwards. */
export function printable(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, (character) =>
    character.replace(/[^]/g, (unit) => {
      const code = unit.charCodeAt(0).toString(16);
      return `\\u${code.padStart(4, "0")}`;
    }),
  );
}

/** Escapes "|" like a control character. In any line of a Nagios check, it would begin the performance data. */
export function withoutPipes(text: string): string {
  return text.replaceAll("|", String.raw`\u007c`);
}

/** Joins items, as in "a, b and c". */
export function listText(items: readonly string[], conjunction: "and" | "or" = "and"): string {
  if (items.length < 2) return items.join();
  return `${items.slice(0, -1).join(", ")} ${conjunction} ${items.at(-1) ?? ""}`;
}

/** Joins the first items and counts the rest, as in "a, b and 3 more". */
export function abbreviatedListText(items: readonly string[], maxItems: number): string {
  const more = items.length - maxItems;
  return listText(more > 0 ? [...items.slice(0, maxItems), `${more} more`] : items);
}

/** Joins names, as in "node1, node2 and node3". */
export function listNames(nodes: readonly { readonly name: string }[], conjunction: "and" | "or" = "and"): string {
  return listText(
    nodes.map(({ name }) => name),
    conjunction,
  );
}
