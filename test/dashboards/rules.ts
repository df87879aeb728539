// The rule files with which the dashboards are used.
import { WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";

export const MINIMAL_RULES = "alerts/minimal/votequorum.rules.yml";

/** The full rules, the minimal ones, and none. */
export const ANY_RULES: readonly (readonly string[])[] = [WITHOUT_PUSH_RULES, [MINIMAL_RULES], []];
