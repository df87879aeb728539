// A target that reports quorum under a new node name ends the page about its old name, and no other node does.
// @needs prometheus
import { test } from "node:test";
import { assertRuleTests, type InputSeries } from "./promtool.ts";
import { MINIMAL_RULES, RULES } from "./shipped.ts";

/** @param quorate a value every 15 s */
function node(name: string, target: string, quorate: string, cluster = "shop"): InputSeries[] {
  const labels = `cluster_name="${cluster}",node_name="${name}",${target}`;
  return [
    { series: `votequorum_quorate{${labels}}`, values: quorate },
    { series: `votequorum_up{${labels}}`, values: quorate.replace(/\b0x/g, "1x") },
  ];
}

const TARGETS = ['job="v",instance="a"', 'job="v",instance="b"'] as const;
const UP = TARGETS.map((target) => ({ series: `up{${target}}`, values: "1x120" }));
/** It has no quorum from minute 2, and its last sample is at 4:30, when both rule files have its page open. */
const LONG_LOSS = "1x7 0x10 stale";
/** Its only sample without quorum is at 2:00. */
const FENCED = "1x7 0x0 stale";

for (const file of [MINIMAL_RULES, RULES]) {
  const assertFiring = (series: readonly InputSeries[], namesByTime: Readonly<Record<string, readonly string[]>>) => {
    const checks = Object.entries(namesByTime).map(([time, names]) => ({
      expr: 'group by (alertname, node_name) (ALERTS{alertstate="firing", node_name!=""})',
      eval_time: time,
      exp_samples: names.map((name) => ({ labels: `{alertname="CorosyncQuorumLost",node_name="${name}"}`, value: 1 })),
    }));
    assertRuleTests([{ interval: "15s", input_series: [...UP, ...series], promql_expr_test: checks }], "15s", [file]);
  };
  const [first, second] = TARGETS;
  const peer = node("n1", first, "1x120");

  test(`${file}: a renamed node has no alert under its old name once it has quorum`, () => {
    assertFiring([...peer, ...node("old", second, FENCED), ...node("new", second, "_x11 1x109")], { "4m": [] });
    const series = [...peer, ...node("old", second, LONG_LOSS), ...node("new", second, "_x21 1x99")];
    assertFiring(series, { "5m": ["old"], "5m15s": [], "7m": [], "20m": [] });
  });

  test(`${file}: a renamed node that is later off for long has a ticket only under its new name`, () => {
    const sees = (name: string, values: string) => ({
      series: `votequorum_node_state{cluster_name="shop",node_name="n1",${first},peer_name="${name}",state="member"}`,
      values,
    });
    const renamed = [...node("old", second, "1x7 stale"), ...node("new", second, "_x8 1x7 stale")];
    const views = [sees("old", "1x7 stale"), sees("new", "_x8 1x7 0x105")];
    const tickets = {
      expr: 'group by (alertname, node_name) (ALERTS{alertstate="firing"})',
      eval_time: "28m",
      exp_samples: [{ labels: '{alertname="CorosyncNodeLost",node_name="new"}', value: 1 }],
    };
    const input_series = [...UP, ...peer, ...renamed, ...views];
    assertRuleTests([{ interval: "15s", input_series, promql_expr_test: [tickets] }], "1m", [file]);
  });

  test(`${file}: the page stays if the target is back without quorum, or in another cluster`, () => {
    const before = [...peer, ...node("old", second, LONG_LOSS)];
    assertFiring([...before, ...node("new", second, "_x21 0x99")], { "6m": ["old"] });
    assertFiring([...before, ...node("node1", second, "_x21 1x99", "debian")], { "7m": ["old"] });
  });

  test(`${file}: a fenced node pages beside its only peer, also if their instance is the same or missing`, () => {
    for (const [ofPeer, own] of [TARGETS, [first, first], ['job="v"', 'job="v"']] as const) {
      // The peer misses the scrape at 1:00, which must not make it look like a new name.
      const survivor = node("n1", ofPeer, "1x3 stale 1x115");
      assertFiring([...survivor, ...node("n2", own, LONG_LOSS)], { "5m": ["n2"], "7m15s": ["n2"] });
      // The full rules leave a single sample to the node's own alert.
      if (file !== MINIMAL_RULES) continue;
      assertFiring([...survivor, ...node("n2", own, FENCED)], { "3m45s": ["n2"], "4m45s": ["n2"] });
    }
  });
}
