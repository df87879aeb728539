// Parses `alert_relabel_configs`, as in prometheus.yml. A rule that would behave differently than in Prometheus is
// refused.
import { getFips } from "node:crypto";
import type { RE2JS } from "re2js";
import { errorText, printable } from "../../text.ts";
import {
  readMapEntries,
  type YamlItem,
  type YamlFields,
  readKnownKeys,
  readList,
  invalidItemError,
  readString,
} from "../files/item.ts";
import { loadOnce } from "../files/load-once.ts";
import { findLostIdentifyingLabel } from "./relabel-effects.ts";
import { type LabelSet, type RelabelAction, relabelActions, type RelabelRule } from "./relabel.ts";

const ruleKeys = ["action", "source_labels", "separator", "regex", "modulus", "target_label", "replacement"] as const;

type RuleYamlFields = YamlFields<(typeof ruleKeys)[number]>;
type CompileRegex = (regex: string) => RE2JS;

/**
 * Limits the compiled size of all regular expressions together, because RE2's matching time grows with the length of the
 * text times that size. A plain expression has about one instruction per character.
 */
const MAX_REGEX_INSTRUCTIONS = 5_000;
/**
 * Limits an expression's length with its repetitions expanded. RE2 compiles x{500} to 500 copies of x, so even a short
 * expression can fill the heap.
 */
const MAX_EXPANDED_REGEX_LENGTH = 100_000;
/** RE2 refuses nested repetitions such as (x{50}){50} if the product of their counts exceeds this value. */
const MAX_REGEX_REPETITIONS = 1_000;

export const loadRegexLibrary = loadOnce("re2js", () => import("re2js"));

/** Rejects with a `UsageError`. */
export async function readRelabelRules(item: YamlItem | undefined): Promise<readonly RelabelRule[]> {
  const entries = readList(item);
  if (item === undefined || entries.length === 0) return [];
  const { RE2JS } = await loadRegexLibrary();
  const compile: CompileRegex = (regex) => RE2JS.compile(regex, RE2JS.DOTALL);
  let instructions = 0;
  const rules = entries.map((entry) => {
    const rule = readRule(entry, compile);
    instructions += rule.regex.programSize();
    if (instructions <= MAX_REGEX_INSTRUCTIONS) return rule;
    throw invalidItemError(entry, "fewer rules, or simpler regular expressions");
  });
  const lost = findLostIdentifyingLabel(rules);
  if (lost === undefined) return rules;
  throw invalidItemError(
    item,
    `rules that keep the label ${lost} or copy it to another, because without it one alert would resolve another`,
  );
}

/** One warning for each external label that never reaches a receiver. */
export function externalLabelWarnings(labels: LabelSet): readonly string[] {
  // `cluster_name` and `peer_name` are not listed, because some alerts lack them and then do get the external label.
  return ["alertname", "severity", "node_name", "source"]
    .filter((name) => Object.hasOwn(labels, name))
    .map(
      (name) =>
        `The external label ${name} has no effect, because each alert has its own: to change it, use alert_relabel_configs`,
    );
}

function readRule(item: YamlItem, compile: CompileRegex): RelabelRule {
  if (item.value === undefined) throw invalidItemError(item, "a rule after the dash");
  const map = readKnownKeys(item, ruleKeys);
  // For Prometheus, a key without a value is an empty text, not the default.
  const textOr = (key: keyof RuleYamlFields, byDefault: string) =>
    readMapEntries(item).has(key) ? readString(map[key]) : byDefault;
  const rule: RelabelRule = {
    action: readAction(map.action ?? item, textOr("action", "replace")),
    sourceLabels: readList(map.source_labels).map(readString),
    separator: textOr("separator", ";"),
    regex: readRegex(map.regex ?? item, textOr("regex", "(.*)"), compile),
    modulus: readModulus(map.modulus),
    targetLabel: readString(map.target_label),
    replacement: textOr("replacement", "$1"),
  };
  assertKeysValidForAction(item, map, rule);
  return rule;
}

function readAction(item: YamlItem, word: string): RelabelAction {
  const action = relabelActions.find((each) => each === word.toLowerCase());
  if (action !== undefined) return action;
  throw invalidItemError(item, relabelActions.join(", "), printable(word));
}

function readRegex(item: YamlItem, text: string, compile: CompileRegex): RE2JS {
  if (estimateExpandedLength(text) > MAX_EXPANDED_REGEX_LENGTH)
    throw invalidItemError(item, "a shorter regular expression, or smaller counts");
  try {
    return compile(text);
  } catch (error) {
    const reason = errorText(error).replace("error parsing regexp: ", "");
    throw invalidItemError(item, `RE2 syntax, as in Prometheus (${printable(reason)})`);
  }
}

/**
 * Returns an upper bound on the length of an expression with its repetitions expanded. A count after a group or a
 * quotation (\Q…\E) may repeat all of the expression. Any other count repeats only one character or class.
 */
export function estimateExpandedLength(regex: string): number {
  let length = regex.length;
  let copies = 1;
  for (const [, groupEnd, count] of regex.matchAll(/(\)|\\E)?\{(?:\d+,)?(\d+),?\}/g)) {
    if (groupEnd === undefined) length += Number(count);
    else copies *= Math.max(Number(count), 1);
  }
  return length * Math.min(copies, MAX_REGEX_REPETITIONS);
}

function readModulus(item: YamlItem | undefined): bigint {
  if (item === undefined) return 0n;
  const text = readString(item);
  // Refuse a leading zero, because Prometheus would read the number as octal.
  if (/^(?:0|[1-9]\d{0,18})$/.test(text)) return BigInt(text);
  throw invalidItemError(item, "a whole number without a leading zero", printable(text));
}

/** Throws if a rule lacks a key that its action needs, or sets one that it would ignore. Prometheus refuses these too. */
function assertKeysValidForAction(item: YamlItem, map: RuleYamlFields, rule: RelabelRule): void {
  const { action } = rule;
  const isSet: Readonly<Record<Exclude<keyof RuleYamlFields, "action">, boolean>> = {
    source_labels: map.source_labels !== undefined,
    separator: rule.separator !== ";",
    regex: map.regex !== undefined,
    modulus: rule.modulus !== 0n,
    target_label: rule.targetLabel !== "",
    replacement: rule.replacement !== "$1",
  };

  function forbid(...keys: readonly (keyof typeof isSet)[]): void {
    const key = keys.find((each) => isSet[each]);
    if (key !== undefined) throw invalidItemError(map[key] ?? item, `no ${key} with the action ${action}`);
  }

  // Accept only a classic label name as target: Prometheus 2 and 3 treat other names, and variables, differently.
  function requireTarget(): void {
    if (/^[a-zA-Z_]\w*$/.test(rule.targetLabel)) return;
    throw invalidItemError(
      map.target_label ?? item,
      `a target_label of letters, digits and _ for the action ${action}`,
      printable(rule.targetLabel),
    );
  }

  switch (action) {
    case "keep":
    case "drop":
      return;
    case "replace":
      requireTarget();
      return;
    case "hashmod":
      requireTarget();
      if (getFips() === 1) throw invalidItemError(item, "no hashmod, whose MD5 is forbidden in FIPS mode");
      if (isSet.modulus) return;
      throw invalidItemError(item, "a modulus above 0 for the action hashmod");
    case "lowercase":
    case "uppercase":
      requireTarget();
      forbid("replacement");
      return;
    case "keepequal":
    case "dropequal":
      requireTarget();
      forbid("separator", "regex", "modulus", "replacement");
      return;
    case "labeldrop":
    case "labelkeep":
      forbid("source_labels", "separator", "modulus");
      forbid("target_label", "replacement");
      return;
    case "labelmap":
      if (/^(?!\d)(?:\w|\$\w|\$\{\w+\})+$/.test(rule.replacement)) return;
      throw invalidItemError(
        map.replacement ?? item,
        "a replacement of letters, digits, _ and variables such as ${1} for the action labelmap",
        printable(rule.replacement),
      );
  }
}
