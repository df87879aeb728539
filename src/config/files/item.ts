// Typed access to the values of a YAML configuration file. An error names file, line, key and what is accepted. It does
// not quote the line, which could contain a misplaced secret.
import { dirname, resolve } from "node:path";
import { closestName } from "../flags/command-line.ts";
import { parseDuration } from "../duration.ts";
import { decodeText, readErrorText, type ReadFile } from "./read.ts";
import { UsageError } from "../usage-error.ts";

/** A value of a configuration file, with its position. The functions below accept undefined for a missing key. */
export interface YamlItem {
  readonly path: string;
  /** The contents of the configuration file and of the files that it refers to, by path. */
  readonly files: Map<string, Buffer>;
  /** Reads the files that the configuration refers to, such as passwords. */
  readonly read: ReadFile;
  readonly line: number;
  /** The nearest recognized key above this value, for error messages. Unknown keys are not used: they can be secrets. */
  readonly name: string;
  /** The value, or undefined for a key without a value. */
  readonly value: string | YamlItem[] | Map<string, YamlItem> | undefined;
}

/**
 * Creates the error "FILE:LINE: KEY: expected …" for an invalid value.
 * @param shown the value to quote; pass it only if it cannot be a secret and helps to find the mistake
 */
export function invalidItemError({ path, files, line, name }: YamlItem, accepted: string, shown?: string): UsageError {
  const oddLine = lineWithNoBreakSpace(files.get(path));
  if (oddLine !== undefined) {
    return new UsageError(
      `${path}:${oddLine}: expected a plain space instead of the no-break space, which comes from copying formatted text: type the line again`,
    );
  }
  const place = `${path}:${line}: ${name && `${name}: `}`;
  const what = shown ? `"${shown}" is not accepted, ` : "";
  return new UsageError(`${place}${what}expected ${accepted}`);
}

/**
 * YAML treats a no-break space as a letter. In an indentation, or after a dash or a key, it changes the structure of the
 * file, and the resulting error would be about something that looks right, often in another line.
 */
function lineWithNoBreakSpace(file: Buffer | undefined): number | undefined {
  const lines = file === undefined ? [] : decodeText(file).split("\n");
  const index = lines.findIndex((line) => /^[ -]*(?:[\w-]+: *)?[\u00a0\u2007\u202f]/.test(line));
  return index < 0 ? undefined : index + 1;
}

export type YamlFields<Key extends string> = Readonly<Partial<Record<Key, YamlItem>>>;

/**
 * Returns the values of a map by key, and throws on an unknown key. Keys without a value are left out.
 * @param names the allowed keys; the first one serves as the example in error messages
 * @param ignored keys that are accepted as well, but neither returned nor suggested
 */
export function readKnownKeys<const Key extends string>(
  item: YamlItem | undefined,
  names: readonly Key[],
  ignored: readonly string[] = [],
): YamlFields<Key> {
  const accepted = names.join(", ");
  const found: Partial<Record<Key, YamlItem>> = {};
  const shape = `a map with ${names[0] ?? ""} or other keys, each written as "KEY: VALUE"`;
  for (const [key, value] of readMapEntries(item, shape)) {
    if (ignored.includes(key)) continue;
    const name = names.find((each) => each === key);
    if (name === undefined) {
      // Quote an unknown key in the error only if it is a plain word with a value. Otherwise it can be a secret: YAML
      // reads both words of { dave, s3cret } as keys, and also dave:s3cret.
      const isKey = /^[\w-]+$/.test(key) && value.value !== undefined;
      const meant = isKey ? closestName(key, names) : undefined;
      throw invalidItemError(value, meant ?? `only ${accepted}`, isKey ? key : "");
    }
    if (value.value !== undefined) found[name] = { ...value, name };
  }
  return found;
}

/** The values of a map with any keys. */
export function readMapEntries(item: YamlItem | undefined, accepted = "a map"): ReadonlyMap<string, YamlItem> {
  if (item?.value === undefined) return new Map();
  const { value, name } = item;
  if (!(value instanceof Map)) throw invalidItemError(item, accepted);
  return new Map([...value].map(([key, child]) => [key, { ...child, name }]));
}

export function readList(item: YamlItem | undefined): readonly YamlItem[] {
  if (item?.value === undefined) return [];
  const { value, name } = item;
  if (!Array.isArray(value)) throw invalidItemError(item, 'a list, with "- " before each entry');
  return value.map((child) => ({ ...child, name }));
}

/** The text of a value, or "" if it is missing. */
export function readString(item: YamlItem | undefined): string {
  if (item?.value === undefined) return "";
  if (typeof item.value !== "string") {
    throw invalidItemError(item, "a text, in 'quotes' if it has special characters");
  }
  if (!item.value.includes("\ufffd")) return item.value;
  throw invalidItemError(item, "UTF-8, not an older encoding such as ISO 8859-1 or Windows-1252");
}

/** Reads the value of an HTTP header. Several lines are joined with spaces, as in YAML's folded style. */
export function readHeaderValue(item: YamlItem): string {
  const text = readString(item)
    .trim()
    .replace(/\s*\n\s*/g, " ");
  if (/^[\t\x20-\x7e]*$/.test(text)) return text;
  throw invalidItemError(item, "printable ASCII characters");
}

/** Looks up a word of the file in a table of accepted words. Returns undefined if the key is missing. */
export function readChoice<Value>(
  item: YamlItem | undefined,
  words: Readonly<Record<string, Value>>,
): Value | undefined {
  const word = readString(item).trim();
  if (item === undefined || word === "") return undefined;
  if (Object.hasOwn(words, word)) return words[word];
  throw invalidItemError(item, Object.keys(words).join(", "), word);
}

export function readBoolean(item: YamlItem | undefined, byDefault: boolean): boolean {
  const word = readString(item);
  if (item === undefined || word === "") return byDefault;
  if (/^(?:true|yes|on)$/i.test(word)) return true;
  if (/^(?:false|no|off)$/i.test(word)) return false;
  throw invalidItemError(item, "true or false");
}

/** A duration in milliseconds; 0 if it is missing. */
export function readDurationMs(item: YamlItem | undefined): number {
  const text = readString(item) || "0";
  const duration = text === "0" ? 0 : parseDuration(text);
  if (item === undefined || duration !== undefined) return duration ?? 0;
  throw invalidItemError(item, "a duration such as 100ms or 5s", text);
}

/** Reads the file whose path is this value, relative to the configuration file. Returns undefined if no path is given. */
export async function readReferencedFile(item: YamlItem | undefined): Promise<Buffer | undefined> {
  const name = readString(item);
  if (item === undefined || name === "") return undefined;
  const path = resolve(dirname(item.path), name);
  try {
    const bytes = await item.read(path);
    item.files.set(path, bytes);
    // An empty file is refused below, because it may have been truncated on a full disk.
    if (bytes.length > 0) return bytes;
  } catch (error) {
    throw invalidItemError(item, `a file that can be read (${readErrorText(error)})`);
  }
  throw invalidItemError(item, "a file that is not empty");
}
