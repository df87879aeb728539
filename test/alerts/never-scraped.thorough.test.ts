// What looks like a target that was never scraped, and is none. rules.test.yml has the text of the ticket.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { type Node, PUSHED_DEATH, REMOVAL, SCRAPED_DEATH, seriesOf } from "./nodes.ts";
import { assertRuleTests, type InputSeries, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";

const node = (more: Partial<Node>) => seriesOf({ cluster: "c", instance: "n1:10064", ...more });

const lookalikes: Readonly<Record<string, readonly InputSeries[]>> = {
  "a node that reboots": node({ up: "1x8 0x16 1x55", exporter: "1x8 stale _x16 1x55" }),
  "a dead cluster": node(SCRAPED_DEATH),
  "a removed target": node(REMOVAL),
  "a dead node whose instance is relabelled after the scrape": node({
    ...SCRAPED_DEATH,
    instance: "n1",
    target: 'instance="n1:10064"',
  }),
  "a dead node that pushed": node({ ...PUSHED_DEATH, instance: "localhost:10064" }),
  "the target of another exporter": [{ series: 'up{job="node",instance="n1:9100"}', values: "0x80" }],
  "the dead host of a quorum device in the job of the nodes": [
    { series: 'up{job="votequorum",instance="q:10065"}', values: SCRAPED_DEATH.up },
    {
      series: 'corosync_qnetd_cluster_connected_nodes{job="votequorum",instance="q:10065",cluster_name="c"}',
      values: SCRAPED_DEATH.exporter,
    },
  ],
};

for (const [name, series] of Object.entries(lookalikes)) {
  test(`${name} is not called never scraped, unlike a target beside it`, needs("prometheus"), () => {
    const input_series = [...series, { series: 'up{job="closed",instance="n9:10064"}', values: "0x80" }];
    const onlyTheOther = {
      expr: 'group by (job) (last_over_time(ALERTS{alertname="VotequorumTargetsNeverScraped"}[1h]))',
      eval_time: "19m",
      exp_samples: [{ labels: '{job="closed"}', value: 1 }],
    };
    for (const files of [WITHOUT_PUSH_RULES, WITH_PUSH_RULES]) {
      assertRuleTests([{ interval: "15s", input_series, promql_expr_test: [onlyTheOther] }], "1m", files);
    }
  });
}
