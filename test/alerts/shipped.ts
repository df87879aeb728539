// The shipped rules.
import { readFileSync } from "node:fs";
import * as v from "valibot";
import { parse } from "yaml";

const ruleSchema = v.object({
  alert: v.optional(v.string()),
  record: v.optional(v.string()),
  expr: v.string(),
  for: v.optional(v.string()),
  labels: v.optional(v.record(v.string(), v.string())),
  annotations: v.optional(v.record(v.string(), v.string())),
});

const groupSchema = v.object({ name: v.string(), interval: v.string(), rules: v.array(ruleSchema) });

export type Rule = v.InferOutput<typeof ruleSchema>;
type RuleGroup = v.InferOutput<typeof groupSchema>;

export const RULES = "alerts/votequorum.rules.yml";

/** The rules for cluster nodes. */
export const rules = groupsIn(RULES).flatMap((group) => group.rules);

export function groupsIn(file: string): readonly RuleGroup[] {
  const schema = v.object({ groups: v.array(groupSchema) });
  return v.parse(schema, parse(readFileSync(file, "utf8"))).groups;
}

export function secondsOf(duration: string): number {
  const [, hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(duration) ?? [];
  return (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
}
