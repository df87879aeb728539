// Parses YAML files. Scalars are kept as strings for the caller to interpret, because `00123` can be a user name, and
// `True` a password.
import type * as Yaml from "yaml";
import type { ErrorCode, Node, Pair } from "yaml";
import { decodeText, readBytes, readErrorText, type ReadFile } from "./read.ts";
import { readMapEntries, type YamlItem, readList, invalidItemError, readString } from "./item.ts";
import { loadOnce } from "./load-once.ts";
import { UsageError } from "../usage-error.ts";

/** Parsing a file of this size takes 0.2 s, during which a running exporter does nothing else. */
const MAX_YAML_FILE_KIB = 256;
/**
 * The parser needs up to 1 KiB for each key, value and punctuation mark, so a dense file below the size limit could fill
 * the heap. A prometheus.yml of the full size stays below this.
 */
const MAX_TOKENS = 60_000;
/** The library reads nested lists and maps by recursion. */
const MAX_DEPTH = 100;
/** An alias repeats everything below its anchor, so a few lines can stand for millions of values. */
const MAX_EXPANDED_VALUES = 100_000;
/** YAML's merge key `<<` may copy at most this many keys. */
const MAX_MERGED_KEYS = 10_000;

const INDENTATION_ADVICE = "the same indentation for all entries of a list or map";
const QUOTING_ADVICE = "'quotes' around a value with special characters";

/**
 * Advice for common mistakes in YAML. The library's own messages are not shown, because they can quote a secret from the
 * file.
 */
const adviceByErrorCode: Readonly<Partial<Record<ErrorCode, string>>> = {
  TAB_AS_INDENT: "spaces instead of a tab",
  BAD_INDENT: INDENTATION_ADVICE,
  MULTILINE_IMPLICIT_KEY: 'a line like "KEY: VALUE", with a space after the colon',
  BLOCK_AS_IMPLICIT_KEY: `${INDENTATION_ADVICE}, and 'quotes' around a value with ": "`,
  BAD_SCALAR_START: QUOTING_ADVICE,
  TAG_RESOLVE_FAILED: QUOTING_ADVICE,
  BAD_DQ_ESCAPE: "'single quotes' around a value with a backslash",
};

const loadYamlModule = loadOnce("yaml", () => import("yaml"));

function expectedSyntax(code: ErrorCode): string {
  const reason = code.toLowerCase().replaceAll("_", " ");
  return adviceByErrorCode[code] ?? `valid YAML (${reason})`;
}

export interface ReadOptions {
  /** The function that reads the YAML file and the files that it refers to. The default reads from the disk. */
  readonly read?: ReadFile;
  /** Whether to leave out the parts that have a mistake, instead of refusing the whole file. */
  readonly skipsMistakes?: boolean;
}

interface Anchor {
  readonly value: YamlItem["value"];
  /** The number of keys and values in it, with its own aliases expanded. */
  readonly size: number;
}

/** Rejects with a `UsageError`. */
export async function readYaml(
  path: string,
  { read = readBytes, skipsMistakes = false }: ReadOptions = {},
): Promise<YamlItem> {
  const files = new Map<string, Buffer>();
  const start: YamlItem = { path, files, read, line: 1, name: "", value: undefined };
  let text: string;
  try {
    const bytes = await read(path, MAX_YAML_FILE_KIB);
    files.set(path, bytes);
    text = decodeText(bytes);
  } catch (error) {
    throw new UsageError(`Cannot read ${path}: ${readErrorText(error)}`);
  }
  // Load the parser lazily, because it takes memory that a setup without files does not need.
  const yaml = await loadYamlModule();
  const lineCounter = new yaml.LineCounter();
  const anchors = new Map<string, Anchor>();
  let expandedValues = 0;
  let copied = 0;

  function at(offset = 0): YamlItem {
    return { ...start, line: lineCounter.linePos(offset).line };
  }

  function itemOf(node: Node | null): YamlItem {
    const item = at(node?.range?.[0]);
    if (yaml.isAlias(node)) {
      const anchor = anchors.get(node.source);
      if (anchor?.value === undefined) throw invalidItemError(item, "a text that starts with * in 'quotes'");
      expandedValues += anchor.size;
      if (expandedValues <= MAX_EXPANDED_VALUES) return { ...item, value: anchor.value };
      throw invalidItemError(item, `aliases that stand for at most ${MAX_EXPANDED_VALUES} values`);
    }
    const valuesBefore = expandedValues;
    expandedValues += 1;
    let value: YamlItem["value"];
    if (yaml.isScalar(node) && node.value !== null) value = node.source ?? "";
    if (yaml.isSeq<Node>(node)) value = node.items.map(itemOf);
    if (yaml.isMap<Node, Node | null>(node)) value = mapOf(node.items);
    if (node?.anchor !== undefined) anchors.set(node.anchor, { value, size: expandedValues - valuesBefore });
    return { ...item, value };
  }

  function mapOf(pairs: readonly Pair<Node, Node | null>[]): Map<string, YamlItem> {
    const map = new Map<string, YamlItem>();
    const sources: YamlItem[] = [];
    for (const pair of pairs) {
      const key = itemOf(pair.key);
      const name = readString(key);
      const item = { ...itemOf(pair.value), line: key.line };
      const earlier = map.get(name);
      if (skipsMistakes && earlier?.value !== undefined) continue;
      if (!skipsMistakes && earlier !== undefined) throw repeatedKeyError(name, item, earlier);
      if (name !== "<<") map.set(name, item);
      else if (Array.isArray(item.value)) sources.push(...readList(item));
      else sources.push(item);
    }
    for (const source of sources) {
      const entries = readMapEntries(source);
      copied += entries.size;
      if (copied > MAX_MERGED_KEYS) throw invalidItemError(source, "fewer keys behind <<");
      // If several merged maps have a key, the first one has precedence.
      for (const [name, item] of entries) {
        if (!map.has(name)) map.set(name, item);
      }
    }
    return map;
  }

  function itemOfDocument({ errors, warnings, contents }: Yaml.Document.Parsed): YamlItem {
    const [problem] = [...errors, ...warnings];
    if (problem === undefined) return itemOf(contents);
    const keyOffset = offsetOfCommentedKey(text);
    if (keyOffset !== undefined)
      throw invalidItemError(at(keyOffset), "this key without its #, because an entry below it is in use");
    const place = at(problem.pos[0]);
    if (text.split("\n")[place.line - 1]?.startsWith("```"))
      throw invalidItemError(place, "YAML without the ``` lines around it");
    throw invalidItemError(place, expectedSyntax(problem.code));
  }

  const tokens = parseWithinLimits(yaml, text, lineCounter, (offset, accepted) =>
    invalidItemError(at(offset), accepted),
  );
  const documents = new yaml.Composer({ uniqueKeys: false }).compose(tokens);
  const items = withoutStackTraces(() => Array.from(documents, itemOfDocument));
  // Ignore empty documents, such as the one that a trailing `---` begins.
  const [first, second] = items.filter(({ value }) => value !== undefined);
  if (second !== undefined) throw invalidItemError(second, "only one YAML document");
  return first ?? start;
}

/**
 * Yields the parser's tokens, and throws as soon as the text has too many, or is nested too deeply.
 * @param refusal creates the error, for the place that the parser has reached
 */
function* parseWithinLimits(
  { CST, Lexer, Parser }: typeof Yaml,
  text: string,
  lineCounter: Yaml.LineCounter,
  refusal: (offset: number, accepted: string) => UsageError,
): Generator<Yaml.CST.Token> {
  const parser = new Parser(lineCounter.addNewLine);
  lineCounter.addNewLine(0);
  let count = 0;
  for (const lexeme of new Lexer().lex(text)) {
    // The lexer announces each plain value with a mark of its own.
    const isFree = lexeme === CST.SCALAR || lexeme.trim() === "" || lexeme.startsWith("#");
    if (!isFree) count += 1;
    if (count > MAX_TOKENS) throw refusal(parser.offset, `at most ${MAX_TOKENS} keys, values and punctuation marks`);
    if (parser.stack.length > MAX_DEPTH) throw refusal(parser.offset, `at most ${MAX_DEPTH} levels of lists and maps`);
    yield* parser.next(lexeme);
  }
  yield* parser.end();
}

/** The library creates an error for each misplaced token, and their stack traces would take more memory than the rest. */
function withoutStackTraces<Result>(run: () => Result): Result {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return run();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function repeatedKeyError(name: string, item: YamlItem, earlier: YamlItem): UsageError {
  const hasEntries = [item, earlier].some(({ value }) => typeof value === "object");
  const advice = hasEntries ? "move these entries there, and delete this line" : "delete one of the two";
  // As with an unknown key, only a plain word with a value is named, because anything else can be a secret.
  const isKey = /^[\w-]+$/.test(name) && (item.value ?? earlier.value) !== undefined;
  return invalidItemError(
    { ...item, name: isKey ? name : "" },
    `each key once, but line ${earlier.line} has it too: ${advice}`,
  );
}

/**
 * Finds a key such as `#notify:` that was left commented out, although the example list below it was uncommented. The
 * file then begins with a list, and the parser would report the error only at the next key.
 */
function offsetOfCommentedKey(text: string): number | undefined {
  const first = /^ *[^#\s]/m.exec(text);
  if (!first?.[0].endsWith(" -")) return undefined;
  return [...text.slice(0, first.index).matchAll(/^#\w+: *$/gm)].at(-1)?.index;
}
