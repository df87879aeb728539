// The syntax of the command line, in the style of Prometheus' exporters: `--name=value`, and `--no-name` for what is on by
// default.
import { UsageError } from "../usage-error.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Flag {
  /** Without the dashes. A switch called `no-name` is undone by `--name`. */
  readonly name: string;
  /** Placeholder for the value, such as "URL". A switch has none. */
  readonly value?: string;
  readonly default?: string;
  /** Whether all its values count. Otherwise the last one wins. */
  readonly isRepeatable?: boolean;
  /** Half a line, without a full stop. */
  readonly summary: string;
  /** Further sentences, with literals in backticks. */
  readonly details?: string;
}

/** What a command accepts. */
export interface Syntax {
  readonly flags: readonly Flag[];
  /** The arguments other than flags, such as "[NODE]". If absent, none are accepted. */
  readonly words?: string;
}

export interface CommandLine {
  /** Values by name, in the order of the command line. The value of a switch is "". */
  readonly flags: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
  readonly syntax: Syntax;
  /** One for each flag that a later one overrides. */
  readonly warnings: readonly string[];
}

/** Throws a `UsageError` with the flag and what is accepted. */
export function readCommandLine(
  argv: readonly string[],
  syntax: Syntax,
): CommandLine {
  const flags = new Map<string, string[]>();
  const words: string[] = [];
  const warnings = new Set<string>();
  const rest = [...argv];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!word.startsWith("-") && syntax.words !== undefined) {
      words.push(word);
      continue;
    }
    const [, name = "", inline] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const flag = syntax.flags.find((each) => spellings(each).includes(name));
    if (flag === undefined) throw unknownArgument(word, syntax);
    const isSwitch = flag.value === undefined;
    if (isSwitch && inline !== undefined) {
      throw new UsageError(
        `--${name} takes no value, but got "${withoutSecrets(inline)}"`,
      );
    }
    const value = isSwitch ? "" : (inline ?? rest.shift());
    if (value === undefined) {
      throw new UsageError(`--${name} needs a value: --${name}=${flag.value}`);
    }
    const earlier = flags.get(name) ?? [];
    flags.set(name, [...earlier, value]);
    if (!flag.isRepeatable && earlier.some((each) => each !== value))
      warnings.add(
        `--${name} is given more than once: only the last one counts`,
      );
    if (flags.delete(opposite(name)))
      warnings.add(`--${opposite(name)} is overridden by --${name}`);
  }
  return { flags, words, syntax, warnings: [...warnings] };
}

function spellings({ name }: Flag): readonly string[] {
  return name.startsWith("no-") ? [name, opposite(name)] : [name];
}

function opposite(name: string): string {
  return name.startsWith("no-") ? name.slice("no-".length) : `no-${name}`;
}

function unknownArgument(word: string, { flags }: Syntax): UsageError {
  if (!word.startsWith("-")) {
    return new UsageError(
      `Unknown argument "${withoutSecrets(word)}": expected flags, see --help`,
    );
  }
  // Without the value, which can be a secret.
  const [typed = ""] = word.split("=");
  const names = flags.flatMap(spellings).map((name) => `--${name}`);
  const meant = nearest(typed, names);
  const hint = meant === undefined ? "see --help" : `did you mean ${meant}?`;
  return new UsageError(`Unknown flag ${withoutSecrets(typed)}: ${hint}`);
}

/** The name that was probably meant. */
export function nearest(
  typed: string,
  names: readonly string[],
): string | undefined {
  const [name = ""] = [...names].sort(
    (a, b) => distance(a, typed) - distance(b, typed),
  );
  return distance(name, typed) <= typed.length / 3 ? name : undefined;
}

/** Levenshtein distance. */
function distance(from: string, to: string): number {
  let row = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let i = 1; i <= from.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= to.length; j += 1) {
      const replaced = (row[j - 1] ?? 0) + (from[i - 1] === to[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row.at(-1) ?? 0;
}

/** How to parse the text of a flag. Returns undefined if it is not accepted. */
export interface Format<T> {
  /** For errors: what is accepted. */
  readonly accepted: string;
  readonly parse: (text: string) => T | undefined;
  /** Whether errors must not show any part of the value. */
  readonly isSecret?: boolean;
}

/** All values of a flag, or its default. Throws a `UsageError` with flag, value and what is accepted. */
export function valuesOf<T>(
  line: CommandLine,
  name: string,
  { accepted, parse, isSecret = false }: Format<T>,
): readonly T[] {
  return textsOf(line, name).map((text) => {
    const value = parse(text);
    if (value !== undefined) return value;
    const shown = isSecret ? "***" : withoutSecrets(text);
    throw new UsageError(`--${name}=${shown}: expected ${accepted}`);
  });
}

/** For a flag with a default. The last value wins, so that a flag can be appended to a command line to override it. */
export function valueOf<T>(
  line: CommandLine,
  name: string,
  format: Format<T>,
): T {
  const value = valuesOf(line, name, format).at(-1);
  if (value === undefined) throw new Error(`--${name} has no default`);
  return value;
}

/** The last value of a flag as it was typed, or its default. */
export function textOf(line: CommandLine, name: string): string | undefined {
  return textsOf(line, name).at(-1);
}

function textsOf(
  { flags, syntax }: CommandLine,
  name: string,
): readonly string[] {
  const byDefault = syntax.flags.find((flag) => flag.name === name)?.default;
  return flags.get(name) ?? (byDefault === undefined ? [] : [byDefault]);
}

/** The login, the path and the query of a URL can all be secrets. */
export function withoutSecrets(text: string): string {
  return text
    .replace(/\/\/.*@/s, "//***@")
    .replace(/(:\/\/[^/?#]*[/?#]).+/s, "$1***");
}

/** A format that accepts everything. */
export const anyText: Format<string> = {
  accepted: "text",
  parse: (text) => text,
};

/** A format that accepts only these words. */
export function oneOf<const Word extends string>(
  words: readonly Word[],
): Format<Word> {
  return {
    accepted: words.join(", "),
    parse: (text) => words.find((word) => word === text.toLowerCase()),
  };
}
