// How much of a journal is accepted. Parsing, serving and rewriting each copy it, so all of these limits together have
// to stay far below the heap limit in packaging/start.sh. test/journal/size.slow.test.ts checks that.

const MIB = 1024 * 1024;

/** At most this many events are kept, on disk and in memory. The manual names this number. */
export const MAX_JOURNAL_EVENTS = 10_000;
/** This many of the newest events are never evicted, whatever their kind. That covers a few incidents of 32 nodes. */
export const NEWEST_EVENTS_KEPT = 1_000;
/** The file is compacted when it has grown by this much, so that it is never more than 1 MiB larger than its events. */
export const MAX_GROWTH_BYTES = 0.75 * MIB;
/** Of the files that take the place of the journal, at most this many are kept. The manual names this number. */
export const MAX_FILES_KEPT_ASIDE = 3;
/**
 * The maximum length of one event as JSON, chosen so that a page of 1,000 events fits the response size that commands
 * accept.
 */
export const MAX_EVENT_LENGTH = 4_000;
/** A journal of 0.1.0 has all events in one line, which has 4 MiB with the longest node names. */
export const MAX_LINE_LENGTH = 4.5 * MIB;
/** The memory limit for a parsed line, and for all events together. That line of 4 MiB takes 6.5 MiB. */
export const MAX_PARSED_BYTES = 8 * MIB;
/**
 * The memory limit for the saved state, and again for the saved alerts. A cluster of 32 nodes, or a full webhook outbox,
 * takes less than a tenth of it.
 */
export const MAX_STATE_BYTES = 2 * MIB;

const HEAP_BYTES_PER_JSON_VALUE = 32;

/** An estimate of the memory that this JSON takes once it is parsed. */
export function estimateParsedBytes(json: string): number {
  // A single character beyond Latin-1 makes V8 store the whole string as UTF-16.
  const bytesPerCharacter = /[\u0100-\uffff]/.test(json) ? 2 : 1;
  return bytesPerCharacter * json.length + HEAP_BYTES_PER_JSON_VALUE * countCharacters(",{[", json);
}

/** How often any of the characters occurs. Does not collect them, as `match` and `split` would. */
export function countCharacters(characters: string, text: string): number {
  let count = 0;
  for (const character of characters) {
    let index = text.indexOf(character);
    while (index !== -1) {
      count += 1;
      index = text.indexOf(character, index + 1);
    }
  }
  return count;
}
