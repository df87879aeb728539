// Every alert goes on through a failed scrape. Each is played from the case that fires it in rules.test.yml or
// qnetd.test.yml, so a new alert is covered as well.
// @needs prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { assertRuleTests, type InputSeries, type RuleTest, WITHOUT_PUSH_RULES } from "./promtool.ts";
import { groupsIn, secondsOf } from "./shipped.ts";

const caseSchema = v.object({
  interval: v.string(),
  input_series: v.array(v.object({ series: v.string(), values: v.string() })),
  alert_rule_test: v.optional(
    v.array(v.object({ alertname: v.string(), eval_time: v.string(), exp_alerts: v.array(v.unknown()) })),
    [],
  ),
});

const cases = ["rules", "qnetd"].flatMap((name) => {
  const file: unknown = parse(readFileSync(`test/alerts/${name}.test.yml`, "utf8"), { merge: true });
  return v.parse(v.object({ tests: v.array(caseSchema) }), file).tests;
});

const alertNames = WITHOUT_PUSH_RULES.flatMap(groupsIn).flatMap(({ rules }) =>
  rules.flatMap(({ alert }) => alert ?? []),
);

for (const name of alertNames) {
  test(`${name} goes on through a failed scrape of all nodes`, () => {
    const played = withFailedScrape(name);
    assertRuleTests([played], played.interval);
  });
}

/** The first case in which the alert fires, with a failure of the next scrape. */
function withFailedScrape(name: string): RuleTest {
  for (const { interval, input_series, alert_rule_test } of cases) {
    const firing = alert_rule_test.find(({ alertname, exp_alerts }) => alertname === name && exp_alerts.length > 0);
    if (firing === undefined) continue;
    const failed = Math.floor(secondsOf(firing.eval_time) / secondsOf(interval)) + 1;
    return {
      interval,
      input_series: input_series.map((series) => failingAt(failed, series)),
      promql_expr_test: [failed, failed + 1].map((scrape) => ({
        expr: `count(ALERTS{alertname="${name}",alertstate="firing"})`,
        eval_time: `${scrape * secondsOf(interval)}s`,
        exp_samples: [{ labels: "{}", value: firing.exp_alerts.length }],
      })),
    };
  }
  return assert.fail(`nothing fires ${name}`);
}

/** The values go on after the failed scrape as they would have without it, or else with the one before. */
function failingAt(failed: number, { series, values }: InputSeries): InputSeries {
  const samples = values.split(" ").flatMap(expand);
  const before = Array.from({ length: failed }, (_, index) => samples[index] ?? "_");
  const last = before.findLast((sample) => sample !== "_") ?? "stale";
  if (last === "stale") return { series, values };
  const during = series.startsWith("up{") ? "0" : "stale";
  return { series, values: [...before, during, samples[failed + 1] ?? last].join(" ") };
}

/** In promtool's notation, `1+2x3` is 1 3 5 7, and `_x3` is three missing samples. */
function expand(term: string): readonly string[] {
  const [, start, step = "0", times] = /^(_|-?[\d.]+)(?:\+([\d.]+))?x(\d+)$/.exec(term) ?? [];
  if (start === undefined) return [term];
  if (start === "_") return Array<string>(Number(times)).fill("_");
  return Array.from({ length: Number(times) + 1 }, (_, index) => String(Number(start) + index * Number(step)));
}
