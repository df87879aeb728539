// The steps of docs/alerting/prometheus.md under systemd, from Debian's own prometheus.yml and alertmanager.yml, and then
// the checks of docs/operate/troubleshooting.md. Both servers run on node1. The commands are taken from the pages, and
// run as root.
// @needs lab
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parse, stringify } from "yaml";
import { startCluster } from "../../lab/cluster.ts";
import { startWebhook } from "../../lab/monitoring.ts";
import { until } from "../../lab/until.ts";
import { bootDebian, type Debian } from "./debian.ts";
import { buildPackages } from "./packages.ts";

const PROMETHEUS_CONFIG = "/etc/prometheus/prometheus.yml";
const ALERTMANAGER_CONFIG = "/etc/prometheus/alertmanager.yml";
const NODE_CONFIG = "/etc/votequorum-exporter/config.yml";

interface ExampleRoutes {
  readonly route: { readonly routes: readonly [object] };
  readonly inhibit_rules: readonly object[];
}

interface Step {
  /** What the reader adds to a file. */
  readonly yaml: string;
  /** The file of the checkout that the reader copies. */
  readonly file: string;
  readonly commands: string;
  readonly check: string;
}

const guide = readFileSync("docs/alerting/prometheus.md", "utf8");
const troubleshooting = readFileSync("docs/operate/troubleshooting.md", "utf8");

function blocksIn(text: string, language: string): readonly string[] {
  const blocks = text.match(new RegExp(`(?<=\`\`\`${language}\n).*?(?=\`\`\`)`, "gs")) ?? [];
  return blocks.map((block) => block.replaceAll("sudo ", ""));
}

function stepOf(number: number): Step {
  const section =
    guide.split(/^## /m).find((each) => each.startsWith(`${number}. `)) ?? assert.fail(`No step ${number}`);
  const [actions = "", ...checks] = section.split("**Check**");
  assert.equal(checks.length, 1, `Step ${number} has one check`);
  return {
    yaml: blocksIn(actions, "yaml").join(""),
    file: /(?<=Copy \[`)[^`]+/.exec(actions)?.[0] ?? "",
    commands: blocksIn(actions, "sh").join(""),
    check: blocksIn(checks.join(""), "sh").join(""),
  };
}

/** The first block in this language under a heading of the page on troubleshooting. */
function blockForSymptom(heading: string, language = "sh"): string {
  const [, rest = ""] = troubleshooting.split(`### ${heading}\n`);
  return blocksIn(rest, language)[0] ?? assert.fail(`No block follows "${heading}"`);
}

function write(host: Debian, path: string, text: string): Promise<string> {
  return host.run(`cat >${path} <<'END'\n${text}\nEND`);
}

const [scrape, rules, routes, nodeAlerts, testPage] = [stepOf(1), stepOf(2), stepOf(3), stepOf(4), stepOf(5)];

test("the manual's steps lead from Debian's files to a delivered page, and each check fails while its link is broken", async (t) => {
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

  const passes = (check: string, lines: number) =>
    until(`${check} prints ${lines} lines`, async () => (await monitor.run(check)).trim().split("\n").length === lines);
  const fails = (check: string) =>
    until(`${check} fails`, () =>
      monitor.run(check).then(
        () => false,
        () => true,
      ),
    );
  const failsNow = (check: string, reason = /./) => assert.rejects(monitor.run(check), reason);

  const webhook = await startWebhook(cluster.hostAddress);
  // Without a default route, Alertmanager finds no address for its gossip.
  await write(monitor, "/etc/default/prometheus-alertmanager", "ARGS=--cluster.listen-address=");
  await monitor.run("systemctl start prometheus prometheus-alertmanager");
  await until("both servers are ready", () =>
    monitor.run("curl -fs localhost:9090/-/ready && curl -fs localhost:9093/-/ready"),
  );

  async function addToPrometheus(key: string, entry: string): Promise<void> {
    const config = await monitor.run(`cat ${PROMETHEUS_CONFIG}`);
    await write(monitor, PROMETHEUS_CONFIG, config.replace(`\n${key}:\n`, `$&${entry}`));
  }

  await t.test("the check of the scrape fails until Prometheus has the job", async () => {
    await failsNow(scrape.check);
    await addToPrometheus("scrape_configs", scrape.yaml);
    await monitor.run(scrape.commands);
    await passes(scrape.check, 3);
  });

  await t.test("the check of the rules fails until Prometheus has the file and its entry", async () => {
    await monitor.upload(rules.file, "votequorum.rules.yml");
    await monitor.run(rules.commands);
    await failsNow(rules.check);
    await addToPrometheus("rule_files", rules.yaml);
    await monitor.run(rules.commands);
    await passes(rules.check, 1);
  });

  const example = readFileSync(routes.file, "utf8").replaceAll("http://127.0.0.1:5001/", webhook.url);

  await t.test("the check of the routes fails with Debian's routes, and passes with the example", async () => {
    await passes(blockForSymptom("Prometheus does not reach Alertmanager"), 1);
    await failsNow(routes.check);
    await write(monitor, "alertmanager.example.yml", example);
    await monitor.run(routes.commands);
    await passes(routes.check, 1);
    assert.match(await monitor.run(routes.check), /receiver: pager/);
  });

  async function assertOnlyThirdNodeFails(): Promise<void> {
    await failsNow(nodeAlerts.check);
    const printed = await monitor.run(`${nodeAlerts.check.trim()} || true`);
    assert.deepEqual(printed.match(/(?<=^FAILED .*node_name=")\w+/gm), ["node3"]);
  }

  await t.test("the check of the nodes fails until the last node has the Alertmanager", async () => {
    async function addAlertmanager(node: Debian): Promise<void> {
      await write(node, NODE_CONFIG, nodeAlerts.yaml + (await node.run(`cat ${NODE_CONFIG}`)));
      await node.run(nodeAlerts.commands);
    }
    await failsNow(nodeAlerts.check);
    for (const node of [monitor, second]) await addAlertmanager(node);
    await until("Prometheus has seen the Alertmanager of two nodes", () =>
      monitor.run(
        "promtool query instant http://localhost:9090 'count(votequorum_alerts_pending == 0)' | grep '=> 2 '",
      ),
    );
    await assertOnlyThirdNodeFails();
    await addAlertmanager(third);
    await passes(nodeAlerts.check, 3);
  });

  const checkOfReceiver = blockForSymptom("The test page or ticket does not arrive");

  /** The receivers that have got a test alert of this node. */
  const receiversOfTest = (nodeName: string) =>
    webhook.notifications
      .filter(({ alerts }) => alerts.some(({ labels }) => labels["node_name"] === nodeName))
      .map(({ receiver }) => receiver);

  await t.test("the test alerts are the first that reach the pager and the receiver of tickets", async () => {
    await failsNow(checkOfReceiver);
    await second.run(testPage.commands);
    const { receiver, alerts } = await until("Alertmanager has sent something", () => webhook.notifications[0]);
    const sent = alerts.map(({ labels }) => [receiver, labels["alertname"], labels["node_name"]]);
    assert.deepEqual(sent, [["pager", "CorosyncTestAlert", "node2"]]);
    await monitor.run(checkOfReceiver);
    await monitor.run(checkOfReceiver.replace("=pager", "=tickets"));
    await until("the ticket has arrived", () => receiversOfTest("node2").includes("tickets"));
  });

  async function restartAlertmanager(): Promise<void> {
    await monitor.run("systemctl restart prometheus-alertmanager");
    await until("Alertmanager is ready", () => monitor.run("curl -fs localhost:9093/-/ready"));
  }

  for (const { wrong, other, node, nodeName } of [
    { wrong: "pager", other: "tickets", node: monitor, nodeName: "node1" },
    { wrong: "tickets", other: "pager", node: third, nodeName: "node3" },
  ]) {
    await t.test(`with a wrong URL for ${wrong}, only ${other} gets its test alert`, async () => {
      // A shorter group_wait than the example's keeps the wait short. The restart drops the test alerts from before.
      const mistyped = example.replace(webhook.url + wrong, "http://127.0.0.1:1/").replace("wait: 80s", "wait: 1s");
      await write(monitor, ALERTMANAGER_CONFIG, mistyped);
      await restartAlertmanager();
      await node.run(testPage.commands);
      await until(`Alertmanager has failed to reach ${wrong}`, () =>
        monitor.run(
          "curl -fs localhost:9093/metrics | grep '^alertmanager_notification_requests_failed_total.* [1-9]'",
        ),
      );
      await until(`${other} has its test alert`, () => receiversOfTest(nodeName).includes(other));
      assert.ok(!receiversOfTest(nodeName).includes(wrong));
    });
  }

  async function loadPrometheus(config: object, jobSettings: object = {}): Promise<void> {
    const [job] = parse(scrape.yaml) as readonly object[];
    // A shorter interval than the manual's keeps the waits short.
    const scrape_configs = [{ ...job, scrape_interval: "2s", ...jobSettings }];
    await write(monitor, PROMETHEUS_CONFIG, stringify({ ...config, scrape_configs }));
    await monitor.run(scrape.commands);
  }

  await t.test("a wrong scheme, or a closed port on one node, fails the check of the scrape", async () => {
    await loadPrometheus({}, { scheme: "https" });
    await fails(scrape.check);
    await loadPrometheus({});
    await passes(scrape.check, 3);
    await third.run(
      "nft 'add table ip closed; add chain ip closed input { type filter hook input priority 0; }; add rule ip closed input tcp dport 10064 drop'",
    );
    await fails(scrape.check);
    await third.run("nft delete table ip closed");
    await passes(scrape.check, 3);
  });

  await t.test("a node that cannot reach its Alertmanager fails the check of the nodes", async () => {
    const working = await third.run(`cat ${NODE_CONFIG}`);
    async function configure(text: string): Promise<void> {
      await write(third, NODE_CONFIG, text);
      await third.run("systemctl reload votequorum-exporter");
    }
    await configure(working.replaceAll("monitor1:9093", "monitor1:1"));
    await until("Prometheus has seen the other Alertmanager of that node", () =>
      monitor.run("promtool query instant http://localhost:9090 votequorum_alerts_pending | grep monitor1:1"),
    );
    await assertOnlyThirdNodeFails();
    await configure(working);
    await passes(nodeAlerts.check, 3);
  });

  await t.test(
    "a target label that replaces one of ours fails the check of the labels, until it is dropped",
    async () => {
      const check = blockForSymptom("Nodes or clusters have the wrong names");
      const runbook = readFileSync("docs/runbooks/VotequorumLabelsClash.md", "utf8");
      const cure = parse(blocksIn(runbook, "yaml")[0] ?? assert.fail()) as object;
      const targets = cluster.nodes.map(({ name }) => `${name}:10064`);
      for (const label of ["node_name", "cluster_name"]) {
        const static_configs = [{ targets, labels: { [label]: "discovered" } }];
        await loadPrometheus({}, { static_configs });
        await fails(check);
        const printed = await monitor.run(`${check.trim()} || true`);
        assert.match(printed, new RegExp(`^FAILED .*exported_${label}=`));
        await loadPrometheus({}, { static_configs, ...cure });
        await passes(check, 1);
        await passes(scrape.check, 3);
      }
    },
  );

  await t.test("the check of the routes fails while Prometheus has no Alertmanager", async () => {
    const symptom = "Prometheus does not reach Alertmanager";
    // A shell at a prompt goes on after a command has failed.
    await failsNow(`set +e\n${routes.check}`, /url: Prometheus has no Alertmanager/);
    await failsNow(blockForSymptom(symptom), /no URL specified/);
    await loadPrometheus(parse(blockForSymptom(symptom, "yaml")) as object);
    await passes(blockForSymptom(symptom), 1);
    await passes(routes.check, 1);
  });

  const { route, inhibit_rules } = parse(example) as ExampleRoutes;
  const receivers = ["pager", "tickets"].map((name) => ({ name, webhook_configs: [{ url: webhook.url }] }));
  const writeRoutes = (entries: readonly object[], inhibitRules: readonly object[]) =>
    write(
      monitor,
      ALERTMANAGER_CONFIG,
      stringify({ route: { receiver: "tickets", routes: entries }, inhibit_rules: inhibitRules, receivers }),
    );

  await t.test(
    "merged routes fail their checks if they follow the site's own, lack the inhibit rules, or are not reloaded",
    async () => {
      const ownRoute = { matchers: ['severity="critical"'], receiver: "pager" };
      const checkOfInhibitRules = blockForSymptom("One incident pages twice");
      await writeRoutes([ownRoute, ...route.routes], []);
      await monitor.run("systemctl reload prometheus-alertmanager");
      await fails(checkOfInhibitRules);
      await fails(routes.check);
      await writeRoutes([...route.routes, ownRoute], inhibit_rules);
      await failsNow(routes.check);
      await monitor.run("systemctl reload prometheus-alertmanager");
      await passes(routes.check, 1);
      await passes(checkOfInhibitRules, 1);
    },
  );

  await t.test("with routes by team, the check of the receiver fails while the node lacks that label", async () => {
    // The test alert from before would take the new route too, but a restart makes Alertmanager forget it.
    await writeRoutes([{ matchers: ['team="db"'], receiver: "pager" }], []);
    await restartAlertmanager();
    await monitor.run(testPage.commands);
    await failsNow(checkOfReceiver);
    await write(monitor, NODE_CONFIG, `${nodeAlerts.yaml}external_labels:\n  team: db`);
    await monitor.run(nodeAlerts.commands + testPage.commands);
    await monitor.run(checkOfReceiver);
  });
});
