// `why` beside a real Pacemaker and a real journald.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { startExporter, untilJournalIsRead } from "../../../lab/exporter.ts";
import { installJournald } from "../../../lab/journald.ts";
import { type LaunchOptions, runCommand } from "../../../lab/launcher.ts";
import { asUser } from "../../../lab/machine.ts";
import { installPacemaker, startPacemaker, untilSettled } from "../../../lab/pacemaker.ts";
import { until } from "../../../lab/until.ts";
import { assertExample } from "../../helpers/example.ts";

const NOBODY = 65_534;

interface Roles {
  readonly dc: ClusterNode;
  readonly victim: ClusterNode;
  readonly bystander: ClusterNode;
  /** Waits until the victim is fenced, and boots it. */
  readonly untilReset: () => Promise<void>;
}

async function startRoles(context: TestContext): Promise<Roles> {
  const cluster = await startCluster({ nodes: 3, start: false, resolveNames: true });
  context.after(cluster.end);
  const hosts = await Promise.all(
    cluster.nodes.map(async (node) => {
      const journald = await installJournald(node);
      await installPacemaker(cluster, node);
      await node.boot();
      await journald.start();
      await cluster.untilComplete();
      const exporter = await startExporter(node);
      await startPacemaker(node);
      return { node, journald, exporter };
    }),
  );
  const dc = await untilSettled(cluster);
  const [victim, bystander] = hosts.filter(({ node }) => node !== dc);
  assert.ok(victim !== undefined && bystander !== undefined);
  return {
    dc,
    victim: victim.node,
    bystander: bystander.node,
    async untilReset() {
      for (const node of [dc, bystander.node]) {
        await until(`${node.name} has logged the fencing`, () => node.run("journalctl | grep 'was terminated'"));
      }
      await victim.node.boot();
      await victim.journald.start();
      await victim.exporter.service.start();
      await untilJournalIsRead(victim.exporter);
      for (const { exporter } of hosts) {
        await exporter.shows("all votes", (scrape) => scrape.value("votequorum_total_votes") === 3);
      }
    },
  };
}

/** The output in one line. */
async function why(node: ClusterNode, options?: LaunchOptions): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommand(node, ["why"], options);
  assert.equal(exitCode, 0, stderr);
  return stdout.replace(/\s+/g, " ");
}

test("why names who fenced a node that had left, and ignores what an ordinary user logs", async (context) => {
  const { dc, victim, untilReset } = await startRoles(context);
  await victim.cut();
  await dc.run(
    `${asUser(NOBODY).join(" ")} logger --tag pacemaker-schedulerd 'warning: Cluster node ${victim.name} will be fenced: forged failed there'`,
  );
  await untilReset();
  assert.match(await dc.run("journalctl"), /forged/);
  const answer = await why(dc);
  assert.match(answer, new RegExp(`${victim.name} was fenced by node\\d because it had left the cluster`));
  assert.match(answer, /pacemaker-fenced: notice: Operation 'reboot'/);
  assert.doesNotMatch(answer, /forged|probably/);
});

test("after a fencing, why names the resource that failed to stop, or points to the DC if it is run elsewhere", async (context) => {
  const { dc, victim, bystander, untilReset } = await startRoles(context);
  await dc.run(`cibadmin --create --scope constraints --xml-text '<rsc_location id="place" rsc-pattern="db" node="${victim.name}" score="INFINITY"/>'
    cibadmin --create --scope resources --xml-text '<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>'
    crm_resource --wait --timeout 100s`);
  await victim.run("mount --bind /bin/false /usr/lib/ocf/resource.d/pacemaker/Dummy");
  await dc.run("crm_resource --resource db --meta --set-parameter target-role --parameter-value Stopped");
  await untilReset();
  const answer = await why(dc);
  assert.match(answer, new RegExp(`${victim.name} was fenced by node\\d because resource db failed to stop`));
  assertExample(
    "why-fenced",
    // Roles and process IDs differ from run to run.
    answer
      .replace(/node\d/g, (name) => (name === victim.name ? "node2" : "node1"))
      .replace(/controld\.\d+/, "controld.812"),
  );
  assert.doesNotMatch(answer, /power failure|probably/);
  assert.match(await why(bystander), new RegExp(`was fenced by node\\d\\..* run "why" on ${dc.name}`));
  assert.match(await why(victim), /run "why" on a node that stayed up/);
});

test("why reports a fencing by hand, with the node where it was requested", async (context) => {
  const { dc, victim, bystander, untilReset } = await startRoles(context);
  await bystander.run(`stonith_admin --reboot ${victim.name}`);
  await untilReset();
  assert.match(
    await why(dc),
    new RegExp(`${victim.name} was fenced by node\\d because a person or a script on ${bystander.name} requested it`),
  );
});
