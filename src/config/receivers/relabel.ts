// Prometheus' relabelling. Where its versions differ, this follows Prometheus 3.
// https://prometheus.io/docs/prometheus/latest/configuration/configuration/#relabel_config
import { createHash } from "node:crypto";
import type { RE2JS } from "re2js";

export const relabelActions = [
  "replace",
  "keep",
  "drop",
  "keepequal",
  "dropequal",
  "hashmod",
  "labelmap",
  "labeldrop",
  "labelkeep",
  "lowercase",
  "uppercase",
] as const;

export type RelabelAction = (typeof relabelActions)[number];

/** An entry of `alert_relabel_configs`, with its defaults filled in. */
export interface RelabelRule {
  readonly action: RelabelAction;
  readonly sourceLabels: readonly string[];
  readonly separator: string;
  /** The expression has to match the whole text. */
  readonly regex: RE2JS;
  readonly modulus: bigint;
  readonly targetLabel: string;
  readonly replacement: string;
}

export type LabelSet = Readonly<Record<string, string>>;
type LabelMap = ReadonlyMap<string, string>;

/** Each rule can multiply the size of the labels, so a rule whose result would be longer than this is skipped. */
const MAX_LABEL_SET_CHARACTERS = 8_192;

/** Returns undefined if a rule drops the alert. */
export function relabel(labels: LabelSet, rules: readonly RelabelRule[]): LabelSet | undefined {
  if (rules.length === 0) return labels;
  let result = withoutEmptyLabels(new Map(), Object.entries(labels));
  for (const rule of rules) {
    const next = applyRelabelRule(rule, result);
    if (next === undefined) return undefined;
    if ([...next].flat().join("").length <= MAX_LABEL_SET_CHARACTERS) result = next;
  }
  return Object.fromEntries(result);
}

function applyRelabelRule(rule: RelabelRule, labels: LabelMap): LabelMap | undefined {
  const { action, regex, targetLabel } = rule;
  const valueOf = (name: string) => labels.get(name) ?? "";
  const source = rule.sourceLabels.map(valueOf).join(rule.separator);
  const withTarget = (value: string) => withoutEmptyLabels(labels, [[targetLabel, value]]);
  switch (action) {
    case "replace": {
      const value = expandReplacement(rule, source);
      return value === undefined ? labels : withTarget(value);
    }
    case "keep":
      return regex.matches(source) ? labels : undefined;
    case "drop":
      return regex.matches(source) ? undefined : labels;
    case "keepequal":
      return source === valueOf(targetLabel) ? labels : undefined;
    case "dropequal":
      return source === valueOf(targetLabel) ? undefined : labels;
    case "hashmod":
      return withTarget(String(hashOf(source) % rule.modulus));
    case "labelmap":
      return withoutEmptyLabels(labels, mappedLabels(rule, labels));
    case "labeldrop":
      return new Map([...labels].filter(([name]) => !regex.matches(name)));
    case "labelkeep":
      return new Map([...labels].filter(([name]) => regex.matches(name)));
    case "lowercase":
      return withTarget(Array.from(source, lowerCase).join(""));
    case "uppercase":
      return withTarget(Array.from(source, upperCase).join(""));
  }
}

/** Adds `values` to the labels, and removes labels with an empty value, which Prometheus treats as absent. */
function withoutEmptyLabels(labels: LabelMap, values: readonly (readonly [string, string])[]): LabelMap {
  const all = new Map([...labels, ...values]);
  return new Map([...all].filter(([, value]) => value !== ""));
}

/** If two labels get the same new name, the last one in alphabetical order wins. */
function mappedLabels(rule: RelabelRule, labels: LabelMap): readonly (readonly [string, string])[] {
  return [...labels]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, value]) => {
      const newName = expandReplacement(rule, name);
      return newName === undefined ? [] : [[newName, value] as const];
    });
}

/** In Go's templates, a name is as long as possible: `$1x` means `${1x}`, not `${1}x`. */
const REPLACEMENT_VARIABLE = /\$(?:\$|\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+))/gu;

/** The replacement with its variables expanded. Returns undefined if the text does not match. */
function expandReplacement({ regex, replacement }: RelabelRule, text: string): string | undefined {
  const match = regex.matcher(text);
  if (!match.matches()) return undefined;
  const groups = new Map(Object.entries(match.getNamedGroups()));
  for (let index = 0; index <= match.groupCount(); index += 1) groups.set(String(index), match.group(index));
  return replacement.replace(REPLACEMENT_VARIABLE, (_, braced?: string, plain?: string) => {
    const name = braced ?? plain;
    return name === undefined ? "$" : (groups.get(name) ?? "");
  });
}

/** The last 8 bytes of the MD5 digest. */
function hashOf(text: string): bigint {
  return createHash("md5").update(text).digest().readBigUInt64BE(8);
}

/** Lowercases a letter to exactly one letter, as Go does. JavaScript alone turns İ into an i and a combining dot. */
function lowerCase(letter: string): string {
  const [first = letter] = letter.toLowerCase();
  return first;
}

/** Uppercases a letter as Go does, which keeps it if it has no single capital. JavaScript alone turns ß into SS. */
function upperCase(letter: string): string {
  const [first = letter, second] = letter.toUpperCase();
  return second === undefined ? first : letter;
}
