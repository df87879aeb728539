// The shipped rules and routes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as v from "valibot";
import { parse } from "yaml";

const ruleSchema = v.object({
  alert: v.optional(v.string()),
  record: v.optional(v.string()),
  expr: v.string(),
  for: v.optional(v.string()),
  keep_firing_for: v.optional(v.string()),
  labels: v.optional(v.record(v.string(), v.string())),
  annotations: v.optional(v.record(v.string(), v.string())),
});

const groupSchema = v.object({ name: v.string(), interval: v.string(), rules: v.array(ruleSchema) });

export type Rule = v.InferOutput<typeof ruleSchema>;
type RuleGroup = v.InferOutput<typeof groupSchema>;

export const RULES = "alerts/votequorum.rules.yml";
export const MINIMAL_RULES = "alerts/minimal/votequorum.rules.yml";

/** The full rules for cluster nodes. */
export const rules = groupsIn(RULES).flatMap((group) => group.rules);

export function groupsIn(file: string): readonly RuleGroup[] {
  const schema = v.object({ groups: v.array(groupSchema) });
  return v.parse(schema, parse(readFileSync(file, "utf8"))).groups;
}

export function secondsOf(duration: string): number {
  const [, days = 0, hours = 0, minutes = 0, seconds = 0] =
    /^(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(duration) ?? [];
  return ((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds);
}

export const EXAMPLE = "alerts/alertmanager.example.yml";

/** The matcher of the example's outermost route, whose waits are those of a ticket. */
export const ALL_ALERTS = 'alertname=~"(Corosync|Votequorum).+"';

interface Route {
  readonly matchers?: readonly string[];
  readonly group_by?: readonly string[];
  readonly group_wait?: string;
  readonly group_interval?: string;
  readonly repeat_interval?: string;
  readonly routes?: readonly Route[];
}

export function routeMatching(matcher: string): Route {
  const withChildren = (route: Route): readonly Route[] => [route, ...(route.routes ?? []).flatMap(withChildren)];
  const { route } = parse(readFileSync(EXAMPLE, "utf8")) as { route: Route };
  return withChildren(route).find(({ matchers }) => matchers?.includes(matcher)) ?? assert.fail(matcher);
}
