// A cluster that is retired as the manual says raises nothing that its silences do not cover.
// @needs prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { retirementCommands } from "../helpers/retirement.ts";
import { type Node, play, sees } from "./nodes.ts";
import type { QueryTest } from "./promtool.ts";
import { MINIMAL_RULES, RULES, secondsOf } from "./shipped.ts";

const [silenceShutdown = "", silenceName = ""] = retirementCommands().silenceCluster.split("\n");
const minutesOf = (command: string) => secondsOf(/--duration=(\S+)/.exec(command)?.[1] ?? assert.fail(command)) / 60;
const silencedAlert = /alertname=(\w+)/.exec(silenceName)?.[1] ?? assert.fail(silenceName);

/** Both silences begin at minute 0, and the targets are removed at this minute. */
const REMOVED = 50;
const FIRST_END = minutesOf(silenceShutdown);
const SECOND_END = minutesOf(silenceName);
const LAST = SECOND_END + 60;

/** Each series has a value every minute. node1 is the last to stop, and loses quorum before that. */
function nodes(ending: "switched off" | "destroyed"): readonly Node[] {
  const names = ["node1", "node2", "node3"];
  return names.map((name) => {
    const isLast = name === "node1";
    const minutes = isLast ? 10 : 5;
    const rest = `0x${REMOVED - minutes - 2} stale`;
    const seen = (peer: string) => (peer === name ? `1x${minutes} stale` : isLast ? "1x5 0x4 stale" : "1x5 stale");
    return {
      cluster: "north",
      name,
      up: ending === "destroyed" ? `1x${REMOVED - 1} stale` : `1x${minutes} ${rest}`,
      exporter: `1x${minutes} ${ending === "destroyed" ? rest : "stale"}`,
      metrics: {
        votequorum_quorate: isLast ? "1x5 0x4 stale" : "1x5 stale",
        ...Object.fromEntries(names.map((peer) => [sees(peer), seen(peer)])),
      },
    };
  });
}

function firedBetween(fromMinute: number, toMinute: number, names: readonly string[]): QueryTest {
  return {
    expr: `group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[${toMinute - fromMinute}m]))`,
    eval_time: `${toMinute}m`,
    exp_samples: names.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  };
}

for (const file of [MINIMAL_RULES, RULES]) {
  for (const ending of ["switched off", "destroyed"] as const) {
    test(`${file}: a cluster that was ${ending} raises nothing when its silences end`, () => {
      const expected = [
        firedBetween(FIRST_END, SECOND_END, file === MINIMAL_RULES ? [silencedAlert] : []),
        firedBetween(SECOND_END, LAST, []),
      ];
      play(nodes(ending), expected, { files: [file], scrapeInterval: "1m", evaluationInterval: "1m" });
    });
  }
}
