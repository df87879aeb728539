// The shipped rules for cluster nodes.
import { readFileSync } from "node:fs";
import * as v from "valibot";
import { parse } from "yaml";

const ruleSchema = v.object({
  alert: v.optional(v.string()),
  record: v.optional(v.string()),
  expr: v.string(),
  annotations: v.optional(v.record(v.string(), v.string())),
});

export const RULES = "alerts/votequorum.rules.yml";

export const { groups } = v.parse(
  v.object({ groups: v.array(v.object({ rules: v.array(ruleSchema) })) }),
  parse(readFileSync(RULES, "utf8")),
);

export const rules = groups.flatMap((group) => group.rules);
