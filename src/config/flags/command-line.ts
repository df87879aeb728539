// The syntax of the command line, in the style of Prometheus' exporters: `--name=value`, and `--no-name` for what is on by
// default.
import { InvalidValueError, UsageError } from "../usage-error.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** How to parse the text of a flag. */
export interface ValueFormat<T> {
  /** A description of the valid values, which error messages print after "expected". */
  readonly accepted: string;
  /** Returns undefined if the text is not accepted, or throws a `InvalidValueError` to be more specific. */
  readonly parse: (text: string) => T | undefined;
  /** Whether the value is a secret, of which errors must show no part. */
  readonly isSecret?: boolean;
}

interface FlagBase {
  /** The name of the flag, without the dashes. */
  readonly name: string;
  /** A description in half a line, without a full stop. */
  readonly summary: string;
  /** Further help text in whole sentences. Backticks mark literal text. */
  readonly details?: string;
}

/** A flag without a value. One that is called `no-name` is undone by `--name`. */
interface BooleanFlag extends FlagBase {
  readonly value?: undefined;
  readonly format?: undefined;
  readonly default?: undefined;
  readonly isRepeatable?: undefined;
}

interface FlagWithValue extends FlagBase {
  /** Placeholder for the value, such as "URL". */
  readonly value: string;
  readonly format: ValueFormat<unknown>;
  readonly default?: string;
  /** Whether the flag can be repeated to give a list. Otherwise the last value wins, so appending a flag overrides it. */
  readonly isRepeatable?: true;
}

export type Flag = BooleanFlag | FlagWithValue;

/** The flags and positional arguments that a command accepts. */
export interface CommandSyntax {
  readonly flags: readonly Flag[];
  /** The arguments other than flags, such as "[NODE]". If absent, none are accepted. */
  readonly words?: string;
}

/** The type of a flag's parsed value, derived from its row in the flag table. */
type ParsedFlagValue<Row> = Row extends { readonly format: ValueFormat<infer T> }
  ? Row extends { readonly isRepeatable: true }
    ? readonly T[]
    : Row extends { readonly default: string }
      ? T
      : T | undefined
  : boolean;

/** The parsed values of a list of flags, by flag name. */
export type FlagValues<Rows extends readonly Flag[]> = {
  readonly [Row in Rows[number] as Row["name"]]: ParsedFlagValue<Row>;
};

export interface CommandLine<Values> {
  readonly flags: Values;
  readonly words: readonly string[];
  /** One warning for each flag that a later one overrides. */
  readonly warnings: readonly string[];
}

/** Throws a `UsageError` with the flag, its value and what is accepted. */
export function readCommandLine<Of extends CommandSyntax>(
  argv: readonly string[],
  syntax: Of,
): CommandLine<FlagValues<Of["flags"]>> {
  const { flags: texts, words, warnings } = splitArguments(argv, syntax);
  const values = syntax.flags.map((flag) => [flag.name, resolveFlagValue(flag, texts.get(flag.name))]);
  // The cast is needed because `Object.fromEntries` loses the type of each key's value.
  const flags = Object.fromEntries(values) as FlagValues<Of["flags"]>;
  return { flags, words, warnings };
}

/** Parses a flag's values, or its default. `given` is undefined if the flag is not on the command line. */
function resolveFlagValue(flag: Flag, given: readonly string[] | undefined): unknown {
  if (flag.value === undefined) return given !== undefined;
  const texts = given ?? (flag.default === undefined ? [] : [flag.default]);
  const values = texts.map((text) => parseValue(flag, text));
  return flag.isRepeatable ? values : values.at(-1);
}

function parseValue({ name, format }: FlagWithValue, text: string): unknown {
  const shown = format.isSecret ? "***" : withoutSecrets(text);
  return parseOrThrow(format, text, (expected) => new UsageError(`--${name}=${shown}: expected ${expected}`));
}

/**
 * Parses a text in the given format, and throws if it is invalid.
 * @param refusal creates the error, which names the flag or line that the text is from
 */
export function parseOrThrow<T>(
  { parse, accepted }: ValueFormat<T>,
  text: string,
  refusal: (expected: string) => UsageError,
): T {
  let value: T | undefined;
  try {
    value = parse(text);
  } catch (error) {
    throw error instanceof InvalidValueError ? refusal(error.message) : error;
  }
  if (value === undefined) throw refusal(accepted);
  return value;
}

/** Collects the values of each flag, in the order of the command line. A switch has the value "". */
function splitArguments(
  argv: readonly string[],
  syntax: CommandSyntax,
): CommandLine<ReadonlyMap<string, readonly string[]>> {
  const flags = new Map<string, string[]>();
  const words: string[] = [];
  const warnings = new Set<string>();
  const rest = [...argv];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (isPositionalArgument(word) && syntax.words !== undefined) {
      words.push(word);
      continue;
    }
    const [, name = "", inline] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const flag = syntax.flags.find((each) => acceptedFlagNames(each).includes(name));
    if (flag === undefined) throw unknownArgumentError(word, syntax);
    const isSwitch = flag.value === undefined;
    if (isSwitch && inline !== undefined) {
      throw new UsageError(`--${name} takes no value, but got "${withoutSecrets(inline)}"`);
    }
    const value = isSwitch ? "" : (inline ?? rest.shift());
    if (value === undefined) {
      throw new UsageError(`--${name} needs a value: --${name}=${flag.value ?? ""}`);
    }
    if (flag.format?.isSecret && syntax.words === undefined && isPositionalArgument(rest[0])) {
      // The next word is probably the rest of a secret with a space, so it must not be quoted as an unknown argument.
      throw new UsageError(`--${name}=***: expected no space after the = or within the value`);
    }
    const earlier = flags.get(name) ?? [];
    flags.set(name, [...earlier, value]);
    if (!flag.isRepeatable && earlier.some((each) => each !== value))
      warnings.add(`--${name} is given more than once: only the last one counts`);
    if (flags.delete(negatedFlagName(name))) warnings.add(`--${negatedFlagName(name)} is overridden by --${name}`);
  }
  return { flags, words, warnings: [...warnings] };
}

function isPositionalArgument(argument: string | undefined): boolean {
  return argument !== undefined && !argument.startsWith("-");
}

function acceptedFlagNames({ name }: Flag): readonly string[] {
  return name.startsWith("no-") ? [name, negatedFlagName(name)] : [name];
}

function negatedFlagName(name: string): string {
  return name.startsWith("no-") ? name.slice("no-".length) : `no-${name}`;
}

function unknownArgumentError(word: string, { flags }: CommandSyntax): UsageError {
  if (isPositionalArgument(word)) {
    return new UsageError(`Unknown argument "${withoutSecrets(word)}": expected flags, see --help`);
  }
  // Name the flag without the value, which can be a secret.
  const [typed = ""] = word.split("=");
  const names = flags.flatMap(acceptedFlagNames).map((name) => `--${name}`);
  const meant = closestName(typed, names);
  const hint = meant === undefined ? "see --help" : `did you mean ${meant}?`;
  return new UsageError(`Unknown flag ${withoutSecrets(typed)}: ${hint}`);
}

/** Returns the name that is closest to a mistyped one, or undefined if none is similar enough. */
export function closestName(typed: string, names: readonly string[]): string | undefined {
  const distanceTo = (name: string) => editDistance(name.toLowerCase(), typed.toLowerCase());
  const [name = ""] = [...names].sort((a, b) => distanceTo(a) - distanceTo(b));
  return distanceTo(name) <= typed.length / 3 ? name : undefined;
}

/** Levenshtein distance. */
function editDistance(from: string, to: string): number {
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

/** Masks the login, path and query of a URL, all of which can be secrets. It also works on a URL without a scheme. */
export function withoutSecrets(text: string): string {
  return text.replace(/^([^@]*?\/\/)?.*@/s, "$1***@").replace(/((?::\/\/[^/?#]*|^[^/?#]*\w)[/?#]).+/s, "$1***");
}
