// The rules and routes at a large site: a ruler adds a label, other jobs have many targets, and clusters have teams.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { after, test } from "node:test";
import * as v from "valibot";
import { parse } from "yaml";
import { needs } from "../helpers/needs.ts";
import { firingAt, margin, type Node, play, PUSHED_DEATH, REMOVAL, SCRAPED_DEATH, sees, valueAt } from "./nodes.ts";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn, RULES } from "./shipped.ts";

const withPrometheus = needs("prometheus");
const folder = mkdtempSync(join(tmpdir(), "sites-"));
after(() => rmSync(folder, { recursive: true }));

/** JSON is YAML. */
function written(name: string, content: object): string {
  const path = join(folder, name);
  writeFileSync(path, JSON.stringify(content));
  return path;
}

/** Two nodes of one of the clusters that are called "twins". */
function twins(hash: number, fate: Pick<Node, "up" | "exporter"> = {}): readonly Node[] {
  const { exporter = "1x80" } = fate;
  const metrics = {
    corosync_config_hash: exporter.replace(/^1/, `${hash}`),
    [sees("n1")]: exporter,
    [sees("n2")]: exporter,
  };
  return ["n1", "n2"].map((name) => ({ cluster: "twins", name, instance: `${name}.${hash}`, ...fate, metrics }));
}

test("the same alerts fire if every rule adds a label, as in Thanos Ruler", withPrometheus, () => {
  const files = WITH_PUSH_RULES.map((file) => {
    const groups = groupsIn(file).map((group) => ({
      ...group,
      rules: group.rules.map((rule) => ({ ...rule, labels: { ...rule.labels, ruler: "a" } })),
    }));
    return written(basename(file), { groups });
  });
  const dead = ["scraped", "pushed", "relabelled", "twins"].map((name) => `CorosyncClusterDown ${name}` as const);
  play(
    [
      { cluster: "risk", metrics: margin("0x8 2x71", "2x8 0x71") },
      { cluster: "healed", metrics: { votequorum_quorate: "1 0x11 1x68", votequorum_missing_voters: "0 3x11 0x68" } },
      { cluster: "scraped", ...SCRAPED_DEATH },
      { cluster: "pushed", ...PUSHED_DEATH },
      { cluster: "removed", ...REMOVAL },
      { cluster: "relabelled", target: 'instance="address"', ...SCRAPED_DEATH },
      ...twins(100),
      ...twins(200, { up: "1x28 0x51", exporter: "1x28 stale" }),
    ],
    [
      valueAt("3m20s", 'count(cluster:votequorum_just_healed:group{ruler="a"})', 1),
      firingAt("11m", [...dead, "CorosyncQuorumAtRisk risk", "CorosyncConfigMismatch twins"]),
    ],
    { files },
  );
});

// promtool cannot evaluate late. The effect is that `time()` lags behind the start of an alert.
test(
  "five dead clusters are one page also if the rules are evaluated a minute late, as in Mimir",
  withPrometheus,
  () => {
    const groups = groupsIn(RULES).map((group) => ({
      ...group,
      rules: group.rules.map((rule) =>
        rule.expr.includes("ALERTS_FOR_STATE")
          ? { ...rule, expr: rule.expr.replaceAll("time()", "(time() - 60)") }
          : rule,
      ),
    }));
    play(
      ["a", "b", "c", "d", "e"].map((cluster) => ({ cluster, ...SCRAPED_DEATH })),
      [firingAt("3m40s", []), valueAt("3m50s", 'count(ALERTS{alertname="CorosyncManyClustersDown"})', 5)],
      { files: [written("late.yml", { groups })] },
    );
  },
);

test(
  "the manual's selector reaches every `up` that has none, and dead clusters still page with it",
  withPrometheus,
  () => {
    const manual = readFileSync("docs/alerting/prometheus-setups.md", "utf8");
    const [, script = ""] = /\bsed -i '(.+)' /.exec(manual) ?? [];
    const files = WITH_PUSH_RULES.map((file) => {
      const text = execFileSync("sed", [script.replace("votequorum", "v"), file], { encoding: "utf8" });
      return written(`selected-${basename(file)}`, v.parse(v.looseObject({}), parse(text)));
    });
    for (const { expr } of files.flatMap(groupsIn).flatMap(({ rules }) => rules)) {
      assert.doesNotMatch(expr, /\bup\b(?!\{job)/);
    }
    play(
      [
        { cluster: "scraped", ...SCRAPED_DEATH },
        { cluster: "removed", ...REMOVAL },
      ],
      [firingAt("5m", ["CorosyncClusterDown scraped"])],
      { files },
    );
  },
);

test("the manual's route sends a team the alerts of its clusters, and no others", withPrometheus, () => {
  const routeSchema = v.looseObject({ routes: v.tupleWithRest([v.looseObject({})], v.unknown()) });
  const manual = readFileSync("docs/alerting/alertmanager.md", "utf8");
  const [, block = ""] = /## Route to a team.*?```yaml\n(.*?)```/s.exec(manual) ?? [];
  const [changes] = v.parse(v.tuple([routeSchema]), parse(block));
  const example = v.parse(
    v.looseObject({ route: v.looseObject({ routes: v.tuple([routeSchema]) }) }),
    parse(readFileSync("alerts/alertmanager.example.yml", "utf8")),
  );
  const [general] = example.route.routes;
  const [pages, ...tickets] = general.routes;
  const ofTeam = { ...general, ...changes, routes: [{ ...pages, ...changes.routes[0] }, ...tickets] };
  const config = written("alertmanager.yml", {
    ...example,
    route: { ...example.route, routes: [ofTeam, general] },
    receivers: ["pager", "tickets", "shop-pager", "shop-tickets"].map((name) => ({ name })),
  });
  const receiverOf = (labels: string) =>
    execFileSync("amtool", ["config", "routes", "test", `--config.file=${config}`, ...labels.split(" ")], {
      encoding: "utf8",
    }).trim();

  const page = "alertname=CorosyncQuorumLost severity=critical source=node";
  assert.equal(receiverOf(`${page} cluster_name=shop`), "shop-pager");
  assert.equal(receiverOf(`${page} cluster_name=shop2`), "pager");
  assert.equal(receiverOf("alertname=CorosyncManyClustersDown severity=critical cluster_name=billing"), "shop-pager");
  assert.equal(receiverOf("alertname=CorosyncQuorumForced severity=warning cluster_name=billing"), "shop-tickets");
  assert.equal(receiverOf("alertname=CorosyncNodeReset severity=warning cluster_name=shop"), "shop-tickets");
  assert.equal(receiverOf("alertname=CorosyncQnetdDown severity=warning"), "tickets");
});
