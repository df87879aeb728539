// The ways from an incident to running services, beside a real Pacemaker with one resource.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { ClusterNode } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import {
  breakFencing,
  installPacemaker,
  isPacemakerRunning,
  runsResource,
  startPacemakerWithLauncher,
  untilSettled,
} from "../../../lab/pacemaker.ts";
import { until } from "../../../lab/until.ts";
import { says } from "../../helpers/says.ts";
import { commandIn, runbookAfter, sectionOf } from "../../helpers/texts.ts";
import { keepingQuorum, type Row } from "./judge.ts";
import type { Mode } from "./modes.ts";
import { type Consoles, followRunbooks, type Interruption } from "./reader.ts";
import { type Stage, untilComplete } from "./stage.ts";

const inModes =
  (...names: readonly string[]) =>
  ({ name }: Mode) =>
    names.includes(name);

const CONF = "/etc/corosync/corosync.conf";
/** As pcs writes the file. With a version, corosync itself refuses to run with an old one. */
const WITHOUT_CONFIG_VERSION = { replace: ["config_version: 1", ""] } as const;

export const recoveryRows: readonly Row[] = [
  {
    name: "power-failure",
    appliesTo: inModes("two_node", "ffsplit-pair"),
    async play(stage) {
      await startServices(stage);
      await reset(stage.listed());
      return recover(stage, consolesOf(stage, []), stage.first, []);
    },
  },
  {
    name: "power-failure-with-dead-nodes",
    appliesTo: inModes("two_node", "pair", "wait_for_all", "ffsplit-pair"),
    async play(stage) {
      const { first, listed, cluster } = stage;
      await startServices(stage);
      await breakFencing(first);
      await cluster.qnetd.kill();
      await reset(listed(), [first]);
      const consoles = { ...consolesOf(stage, listed().slice(1)), runOnQnetdHost: () => Promise.resolve() };
      return recover(stage, consoles, first, ["go on without it"]);
    },
  },
  {
    name: "message-halfway",
    appliesTo: inModes("pair"),
    async play(stage) {
      const { first, listed } = stage;
      using phone = await startPhone(stage);
      await startServices(stage);
      await breakFencing(first);
      await reset(listed(), [first], [`--notify.url=${phone.url}`]);
      return await recover(stage, consolesOf(stage, listed().slice(1)), first, ["go on without it"], {
        afterStep: /force it on that node/,
        async message() {
          assert.equal(await isPacemakerRunning(first), false);
          return until("forced quorum is reported", () => phone.messages.find((each) => each.includes("forced")));
        },
        links: ["Go on without the missing nodes"],
      });
    },
  },
  {
    name: "forgotten-planned-work",
    appliesTo: inModes("two_node"),
    async play(stage) {
      const { active, idle } = await startServices(stage);
      await idle.run(
        `crm_standby --node ${idle.name} --update on; crm_resource --ban --resource web --node ${idle.name}`,
      );
      await idle.run(`stonith_admin --reboot ${active.name}`);
      await idle.run("crm_attribute --name maintenance-mode --update true");
      const section = sectionOf("runbooks/CorosyncNodeLost.md", "Check the services");
      const obey = (program: string) =>
        idle.run(commandIn(section, program).replace("NODE", idle.name).replace("NAME", "web"));
      assert.match(await obey("crm_mon -1r"), /management is DISABLED[^]*standby/);
      assert.match(await obey("crm_mon -1 --include"), /prevents web/);
      assert.deepEqual(await nodesWithResource(stage), []);
      for (const program of ["crm_standby", "crm_attribute", "crm_resource --clear"]) await obey(program);
      await until("the resource runs", () => runsResource(idle));
      assert.deepEqual(await nodesWithResource(stage), [idle]);
      return `the resource runs on ${idle.name}`;
    },
  },
  {
    name: "node-left-in-maintenance",
    appliesTo: inModes("two_node"),
    async play(stage) {
      const { active, idle } = await startServices(stage);
      await idle.run(`crm_attribute --node ${idle.name} --name maintenance --update true`);
      await idle.run(`stonith_admin --reboot ${active.name}`);
      const section = sectionOf("runbooks/CorosyncNodeLost.md", "Check the services");
      await until("the resource is stopped", async () =>
        /: maintenance[^]*web.*Stopped/.test(await idle.run(commandIn(section, "crm_mon -1r"))),
      );
      await idle.run(commandIn(section, "crm_attribute --node").replace("NODE", idle.name));
      await until("the resource runs", () => runsResource(idle));
      assert.deepEqual(await nodesWithResource(stage), [idle]);
      return `the resource runs on ${idle.name}`;
    },
  },
  {
    name: "qnetd-and-node-dead",
    appliesTo: inModes("ffsplit-pair"),
    async play(stage) {
      const { active, idle } = await startServices(stage);
      await breakFencing(idle);
      await stage.cluster.qnetd.kill();
      await active.powerOff();
      await says(idle, "status --cluster", /CRITICAL: no quorum/);
      const way = await recover(stage, consolesOf(stage, [active]), idle, ["go on without the dead nodes"]);
      assert.equal((await idle.quorumtool()).members[0]?.votes, 1, "quorum was forced although qnetd could be started");
      return way;
    },
  },
  {
    name: "failed-fencing",
    appliesTo: inModes("two_node", "plain"),
    async play(stage) {
      const { active, idle } = await startServices(stage);
      for (const node of stage.listed()) await breakFencing(node);
      // The resource stays on a node that hangs, until a step has that node powered off.
      active.pause();
      await active.unplug();
      await until("fencing has failed", () => idle.run("stonith_admin --history '*' --verbose | grep -i failed"));
      await says(idle, "status --cluster", /WARNING: .* is missing/);
      assert.deepEqual(await nodesWithResource(stage), [active]);
      return recover(stage, consolesOf(stage, [active]), idle, ["confirm that (?:it|the node) is off"]);
    },
  },
  {
    name: "start-fenced-node-behind-firewall",
    appliesTo: inModes("two_node"),
    settings: ({ quorum }) => ({ quorum: { ...quorum, wait_for_all: 0 } }),
    async play(stage) {
      const { active: fenced, idle: survivor } = await startServices(stage);
      await survivor.run(`stonith_admin --reboot ${fenced.name}`);
      await until("the resource has moved", () => runsResource(survivor));
      await reset([fenced]);
      // Comments and spacing must not count as an old file.
      await fenced.run(`sed -i -e '1i # A comment' -e 's/^ */\\t/; s/$/ /; G' ${CONF}`);
      await fenced.run(`nft 'add table ip wall; add chain ip wall in { type filter hook input priority 0; }
        add rule ip wall in udp dport 5405 drop'`);
      async function correct(diagnosis: string): Promise<void> {
        assert.match(diagnosis, /firewall/);
        await fenced.run("nft delete table ip wall");
      }
      let way = "";
      await keepingQuorum([survivor], async () => {
        way = await recover(stage, { ...consolesOf(stage, []), correct }, fenced, ["start the node"]);
      });
      await untilSettled(stage.cluster);
      return way;
    },
  },
  {
    name: "start-node-with-old-conf",
    appliesTo: inModes("plain"),
    settings: () => WITHOUT_CONFIG_VERSION,
    async play(stage) {
      const { first, listed } = stage;
      const [, member = assert.fail(), ...others] = listed();
      await startServices(stage);
      await member.run(`stonith_admin --reboot ${first.name}`);
      await reset([first]);
      await dropLastNodeFromConf(stage, first);
      const oldIds = listed().slice(0, -1).map(stage.idOf).sort().join(", ");
      await says(first, "doctor", new RegExp(`FAIL The node lists differ: \\S+ has the IDs ${oldIds}, but`));
      const copyConf = async () => first.writeFile(CONF, await member.run(`cat ${CONF}`));
      let way = "";
      await keepingQuorum([member, ...others], async () => {
        // Without `correct`, the row fails unless the node joins at its first start.
        way = await recover(stage, { ...consolesOf(stage, []), copyConf }, first, ["start the node"]);
      });
      return way;
    },
  },
  {
    name: "reinstalled-node",
    appliesTo: inModes("plain", "ffsplit-pair"),
    async play(stage) {
      const { first, listed } = stage;
      const [, member = assert.fail(), ...others] = listed();
      await startServices(stage);
      await member.run(`stonith_admin --reboot ${first.name}`);
      await reset([first]);
      await first.writeFile(CONF, asDefaultCluster(await first.run(`cat ${CONF}`)));
      await first.corosync.start();
      await says(first, "status --cluster", /^VOTEQUORUM WARNING: Debian's default cluster has replaced the real one/);
      const copyConf = async () => first.writeFile(CONF, await member.run(`cat ${CONF}`));
      let way = "";
      await keepingQuorum([member, ...others], async () => {
        way = await recover(stage, { ...consolesOf(stage, []), copyConf }, first, ["Start a node"]);
      });
      await untilComplete(stage);
      await says(first, "status --cluster", /^VOTEQUORUM OK/);
      return way;
    },
  },
  {
    name: "old-conf-blocks-the-cluster",
    appliesTo: inModes("plain"),
    // With the lab's short timers, the others settle between the attempts of the node. With four nodes, the token
    // need not pass between the two that cannot reach each other, and all of them can then be members.
    settings: () => ({ ...WITHOUT_CONFIG_VERSION, nodes: 3, totem: { token: 5_000 } }),
    async play(stage) {
      const { first, listed } = stage;
      const [, member = assert.fail()] = listed();
      await Promise.all(listed().map(stage.exporterOf));
      await stage.stop([first]);
      await dropLastNodeFromConf(stage, first);
      await first.corosync.start();
      const cause = `Node lists differ: ${first.name}'s list lacks \\S+ The list on ${first.name} lacks a node that is running`;
      const firstLines = {
        why: cause,
        doctor: `ok The exporter answers at \\S+ FAIL ${cause}`,
        "status --cluster": `VOTEQUORUM CRITICAL: cluster membership is stuck, and services are blocked on [^-]* - ${cause}`,
      };
      let steps = "";
      for (const [command, start] of Object.entries(firstLines)) {
        const pattern = new RegExp(`^(?!.*firewall for)${start}.*#if-the-node-lists-differ \\d$`);
        steps = await runbookAfter(member, command, pattern);
      }
      assert.match(
        steps,
        /Copy the right `\/etc\/corosync\/corosync\.conf`[^]*whose list lacks the other[^]*power off the chosen/,
      );
      await first.writeFile(CONF, await member.run(`cat ${CONF}`));
      await first.powerOff();
      await says(member, "status", /^VOTEQUORUM WARNING: quorate, 2 of 3 votes/);
      await first.boot();
      await untilComplete(stage);
      return "the block has ended, and the node has joined";
    },
  },
];

/** Makes the file of a node that was off while the last node was added. */
async function dropLastNodeFromConf({ listed, idOf }: Stage, node: ClusterNode): Promise<void> {
  const conf = await node.run(`cat ${CONF}`);
  const lastId = idOf(listed().at(-1) ?? assert.fail());
  const last =
    conf.match(/^\s*node \{[^}]*\}\n/gm)?.find((each) => each.includes(`nodeid: ${lastId}\n`)) ?? assert.fail(conf);
  await node.writeFile(CONF, conf.replace(last, ""));
}

/** The name, nodes and votes are those of Debian's file. The other settings stay, because the lab needs them. */
function asDefaultCluster(conf: string): string {
  return conf
    .replace(/cluster_name: .*/, "cluster_name: debian")
    .replace(/^quorum \{.*?^\}/ms, "quorum {\n  provider: corosync_votequorum\n}")
    .replace(
      /^nodelist \{.*?^\}/ms,
      "nodelist {\n  node {\n    name: node1\n    nodeid: 1\n    ring0_addr: 127.0.0.1\n  }\n}",
    );
}

/** Resolves with the node that runs the resource, and another one. */
async function startServices(stage: Stage): Promise<{ readonly active: ClusterNode; readonly idle: ClusterNode }> {
  const { listed, cluster, first: idle, second: active } = stage;
  // corosync reads only at its start that Pacemaker may connect.
  await stage.stop(listed());
  for (const node of listed()) await installPacemaker(cluster, node, { hasResource: true });
  await stage.start(listed(), listed().length);
  await untilComplete(stage);
  await Promise.all(listed().map(stage.exporterOf));
  await Promise.all(listed().map(startPacemakerWithLauncher));
  await untilSettled(cluster);
  // Left to itself, Pacemaker always chooses the same node. The preference is too weak to keep the resource from moving.
  const preference = `<rsc_location id="prefer" rsc="web" node="${active.name}" score="1"/>`;
  await active.run(`cibadmin --create --scope constraints --xml-text '${preference}'`);
  await until("the resource runs", () => runsResource(active));
  await untilSettled(cluster);
  return { active, idle };
}

/** The nodes lose power at once. Only the exporter starts at boot, as pcs leaves it. */
async function reset(nodes: readonly ClusterNode[], booting = nodes, flags: readonly string[] = []): Promise<void> {
  for (const node of nodes) node.pause();
  await Promise.all(nodes.map((node) => node.powerOff()));
  for (const node of booting) {
    await node.bootHost();
    await startExporter(node, flags);
    await says(node, "status", /runbook \S+#start-a-node/);
  }
}

interface Phone extends Disposable {
  readonly url: string;
  /** Each has its title and its text. */
  readonly messages: readonly string[];
}

async function startPhone({ cluster }: Stage): Promise<Phone> {
  const messages: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      messages.push(`${String(request.headers["title"])}\n${body}`);
      response.end();
    });
  });
  await once(server.listen(0, cluster.hostAddress), "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `ntfy+http://${cluster.hostAddress}:${port}/topic`, messages, [Symbol.dispose]: () => server.close() };
}

async function recover(
  stage: Stage,
  consoles: Consoles,
  node: ClusterNode,
  links: readonly string[],
  interruption?: Interruption,
): Promise<string> {
  const way = await followRunbooks(consoles, node.name, links, interruption);
  const where = await until("the resource runs on exactly one of the remaining nodes", async () => {
    const [only, ...others] = await nodesWithResource(stage);
    return only !== undefined && others.length === 0 && consoles.running.includes(only.name) && only.name;
  });
  return `${way}; the resource runs on ${where}`;
}

async function nodesWithResource({ listed }: Stage): Promise<readonly ClusterNode[]> {
  const runs = await Promise.all(listed().map(runsResource));
  return listed().filter((_, index) => runs[index]);
}

function consolesOf(stage: Stage, missing: readonly ClusterNode[]): Consoles {
  const { cluster, listed, mode } = stage;
  return {
    running: listed().flatMap((node) => (missing.includes(node) ? [] : node.name)),
    missing: missing.map(({ name }) => name),
    hasQuorumDevice: mode.qdevice !== undefined,
    run: (name, command) => runPrinted(stage, cluster.node(name), command),
    async runOnQnetdHost(command) {
      assert.equal(command, "systemctl start corosync-qnetd");
      await cluster.qnetd.start();
    },
    powerOff: (name) => cluster.node(name).powerOff(),
    ringAddressOf: (name) => cluster.node(name).ringAddresses[0] ?? assert.fail(),
  };
}

/** The lab has no systemd, so this does what the units would do. */
async function runPrinted(stage: Stage, node: ClusterNode, command: string): Promise<string> {
  const [program, ...args] = command.split(" ");
  if (program === "votequorum-exporter") return (await runCommand(node, args)).stdout;
  // Its exit code 2 only means that there is no quorum.
  if (command === "corosync-quorumtool -s") return node.run(`${command} || [ $? = 2 ]`);
  if (program !== "systemctl") return node.run(command);
  switch (args.join(" ")) {
    case "start corosync":
      if (node.corosync.pid === undefined) await node.corosync.start();
      break;
    case "start corosync-qdevice":
      if (!(await node.quorumtool()).flags.includes("Qdevice")) await stage.startQdevices([node]);
      break;
    case "start pacemaker":
      if (!(await isPacemakerRunning(node))) await startPacemakerWithLauncher(node);
      break;
    case "stop corosync":
      await stage.stop([node]);
      break;
    case "is-active corosync":
      return node.corosync.pid === undefined ? "inactive" : "active";
    case "is-active pacemaker || systemctl stop corosync":
      if (!(await isPacemakerRunning(node))) await stage.stop([node]);
      break;
    default:
      assert.fail(`The lab cannot run "${command}"`);
  }
  return "";
}
