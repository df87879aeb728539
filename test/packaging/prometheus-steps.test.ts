// The steps of docs/alerting/prometheus.md under systemd, with a Prometheus and an Alertmanager that already have a job
// and a route. Both run on node1. The commands are taken from the page, and run as root.
// @needs lab
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parse, stringify } from "yaml";
import { startCluster } from "../../lab/cluster.ts";
import { startWebhook } from "../../lab/monitoring.ts";
import { run } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { bootDebian, type Debian } from "./debian.ts";
import { buildPackages } from "./packages.ts";

const PROMETHEUS_CONFIG = "/etc/prometheus/prometheus.yml";
const ALERTMANAGER_CONFIG = "/etc/prometheus/alertmanager.yml";
const NODE_CONFIG = "/etc/votequorum-exporter/config.yml";

interface PrometheusAdditions {
  readonly scrape_configs: readonly [object];
  readonly rule_files: readonly string[];
  readonly alerting: object;
}

interface ExampleRoutes {
  readonly route: { readonly routes: readonly [object] };
  readonly inhibit_rules: readonly object[];
}

const manual = readFileSync("docs/alerting/prometheus.md", "utf8");

/** The first block in this language after these words. */
function blockAfter(words: string, language = "sh"): string {
  const [, rest = ""] = manual.split(words);
  const [, block] = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "s").exec(rest) ?? [];
  return block?.replaceAll("sudo ", "") ?? assert.fail(`No block follows "${words}"`);
}

function write(host: Debian, path: string, text: string): Promise<string> {
  return host.run(`cat >${path} <<'END'\n${text}\nEND`);
}

test("the manual's steps lead to a page through an existing Alertmanager, and each check fails while its link is broken", async (t) => {
  await buildPackages();
  await using cluster = await startCluster({ nodes: 3, start: false, timers: "default" });
  const hosts = cluster.nodes.map(({ address, name }) => `${address} ${name}\n`).join("");
  const nodes: Debian[] = [];
  for (const node of cluster.nodes) {
    const debian = await bootDebian(node, undefined);
    await debian.upload("build/packages/*.deb", "/tmp/package.deb");
    await debian.run(
      `printf '${hosts}${cluster.node(1).address} monitor1 am1\n' >>/etc/hosts; dpkg -i /tmp/package.deb`,
    );
    nodes.push(debian);
  }
  const [monitor = assert.fail(), second = assert.fail(), third = assert.fail()] = nodes;

  const check = (what: string) => monitor.run(blockAfter(`**Check the ${what}`));
  const passes = (what: string, lines: number) =>
    until(
      `the check of the ${what} prints ${lines} lines`,
      async () => (await check(what)).trim().split("\n").length === lines,
    );
  const fails = (what: string) =>
    until(`the check of the ${what} fails`, () =>
      check(what).then(
        () => false,
        () => true,
      ),
    );

  const webhook = await startWebhook(cluster.hostAddress);
  const ownJob = { job_name: "dead", static_configs: [{ targets: ["localhost:1"] }] };
  const ownRoute = { matchers: ['severity="critical"'], receiver: "pager" };
  const receivers = ["pager", "tickets"].map((name) => ({ name, webhook_configs: [{ url: webhook.url }] }));
  const writeRoutes = (routes: readonly object[], inhibit_rules: readonly object[]) =>
    write(
      monitor,
      ALERTMANAGER_CONFIG,
      stringify({ route: { receiver: "tickets", routes }, inhibit_rules, receivers }),
    );
  await write(monitor, PROMETHEUS_CONFIG, stringify({ scrape_configs: [ownJob] }));
  await writeRoutes([ownRoute], []);
  // Without a default route, Alertmanager finds no address for its gossip.
  await write(monitor, "/etc/default/prometheus-alertmanager", "ARGS=--cluster.listen-address=");
  await monitor.run("systemctl start prometheus prometheus-alertmanager");
  await until("both servers are ready", () =>
    monitor.run("curl -fs localhost:9090/-/ready && curl -fs am1:9093/-/ready"),
  );

  const additions = parse(blockAfter("## 1.", "yaml")) as PrometheusAdditions;
  await run(`${monitor.enter().join(" ")} sh -c 'cat >votequorum.rules.yml' <alerts/votequorum.rules.yml`);
  async function loadPrometheus(config: object, jobSettings: object = {}): Promise<void> {
    // A shorter interval than the manual's keeps the waits short.
    const job = { ...additions.scrape_configs[0], scrape_interval: "2s", ...jobSettings };
    await write(monitor, PROMETHEUS_CONFIG, stringify({ ...config, scrape_configs: [ownJob, job] }));
    await monitor.run(blockAfter(`# ${PROMETHEUS_CONFIG}`));
  }

  await t.test("a wrong scheme, or a closed port on one node, fails the check of the scrape", async () => {
    await loadPrometheus({}, { scheme: "https" });
    await until("Prometheus has tried all nodes", () =>
      monitor.run(`promtool query instant http://localhost:9090 'count(up{job="votequorum"})' | grep '=> 3 '`),
    );
    await assert.rejects(check("scrape"));
    await loadPrometheus({});
    await passes("scrape", 3);
    await third.run(
      "nft 'add table ip closed; add chain ip closed input { type filter hook input priority 0; }; add rule ip closed input tcp dport 10064 drop'",
    );
    await fails("scrape");
    await third.run("nft delete table ip closed");
    await passes("scrape", 3);
  });

  await t.test(
    "a target label that replaces one of ours fails the check of the labels, until it is dropped",
    async () => {
      const runbook = readFileSync("docs/runbooks/VotequorumLabelsClash.md", "utf8");
      const cure = parse(/```yaml\n(.*?)```/s.exec(runbook)?.[1] ?? assert.fail()) as object;
      const targets = cluster.nodes.map(({ name }) => `${name}:10064`);
      for (const label of ["node_name", "cluster_name"]) {
        const static_configs = [{ targets, labels: { [label]: "discovered" } }];
        await loadPrometheus({}, { static_configs });
        await fails("labels");
        const printed = await monitor.run(`${blockAfter("**Check the labels").trim()} || true`);
        assert.match(printed, new RegExp(`^FAILED .*exported_${label}=`));
        await loadPrometheus({}, { static_configs, ...cure });
        await passes("labels", 1);
        await passes("scrape", 3);
      }
    },
  );

  await t.test("the checks of the rules and of the way to Alertmanager fail until Prometheus has both", async () => {
    await assert.rejects(check("rules"));
    await assert.rejects(check("way to Alertmanager"), /no URL specified/);
    await loadPrometheus(additions);
    await passes("way to Alertmanager", 1);
    await passes("rules", 1);
  });

  await t.test("routes that are not reloaded, or stand after the older ones, fail their check", async () => {
    const { route, inhibit_rules } = parse(readFileSync("alerts/alertmanager.example.yml", "utf8")) as ExampleRoutes;
    await writeRoutes([ownRoute, ...route.routes], inhibit_rules);
    await assert.rejects(check("inhibit rules"));
    await monitor.run(blockAfter("## 2."));
    await passes("inhibit rules", 1);
    await assert.rejects(check("routes"));
    await writeRoutes([...route.routes, ownRoute], inhibit_rules);
    await assert.rejects(check("routes"));
    await monitor.run(blockAfter("## 2."));
    await passes("routes", 1);
    assert.match(await check("routes"), /receiver: pager/);
  });

  async function assertOnlyThirdNodeFails(): Promise<void> {
    await assert.rejects(check("nodes"));
    const printed = await monitor.run(`${blockAfter("**Check the nodes").trim()} || true`);
    assert.deepEqual(printed.match(/(?<=^FAILED .*node_name=")\w+/gm), ["node3"]);
  }

  await t.test("one node without the Alertmanager fails the check of the nodes", async () => {
    async function addAlertmanager(node: Debian): Promise<void> {
      await write(node, NODE_CONFIG, blockAfter("## 3.", "yaml") + (await node.run(`cat ${NODE_CONFIG}`)));
      await node.run(blockAfter("## 3."));
    }
    for (const node of [monitor, second]) await addAlertmanager(node);
    await until("Prometheus has seen the Alertmanager of two nodes", () =>
      monitor.run(
        "promtool query instant http://localhost:9090 'count(votequorum_alerts_pending == 0)' | grep '=> 2 '",
      ),
    );
    await assertOnlyThirdNodeFails();
    await addAlertmanager(third);
    await passes("nodes", 3);
  });

  await t.test("a node that cannot reach its Alertmanager fails the check of the nodes", async () => {
    const working = await third.run(`cat ${NODE_CONFIG}`);
    async function configure(text: string): Promise<void> {
      await write(third, NODE_CONFIG, text);
      await third.run("systemctl reload votequorum-exporter");
    }
    await configure(working.replaceAll("am1:9093", "am1:1"));
    await until("Prometheus has seen the other Alertmanager of that node", () =>
      monitor.run("promtool query instant http://localhost:9090 votequorum_alerts_pending | grep am1:1"),
    );
    await assertOnlyThirdNodeFails();
    await configure(working);
    await passes("nodes", 3);
  });

  await t.test("the test alert reaches the pager, with the site's labels", async () => {
    await check("page");
    const { receiver, alerts } = await until("Alertmanager has sent something", () => webhook.notifications[0]);
    const sent = alerts.map(({ labels }) => [receiver, labels["alertname"], labels["datacenter"]]);
    assert.deepEqual(sent, [["pager", "CorosyncTestAlert", "north"]]);
    await check("receiver");
  });

  await t.test("with routes by team, the check of the receiver fails while the node lacks that label", async () => {
    async function testWith(nodeConfig: string): Promise<void> {
      await write(monitor, NODE_CONFIG, nodeConfig);
      await monitor.run(blockAfter("## 3."));
      await check("page");
    }
    // The test alert from before would take the new route too, but a restart makes Alertmanager forget it.
    await writeRoutes([{ matchers: ['team="db"'], receiver: "pager" }], []);
    await monitor.run("systemctl restart prometheus-alertmanager");
    await until("Alertmanager is ready", () => monitor.run("curl -fs am1:9093/-/ready"));
    const withTeam = await monitor.run(`cat ${NODE_CONFIG}`);
    await testWith(withTeam.replace("  team: db\n", ""));
    await assert.rejects(check("receiver"));
    await testWith(withTeam);
    await check("receiver");
  });
});
