// A real Pacemaker on the nodes of a cluster, with a fence agent that powers them off.
import { existsSync, watch } from "node:fs";
import { rm } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { Cluster, ClusterNode } from "./cluster.ts";
import { until } from "./until.ts";

const FENCE_AGENT = fileURLToPath(new URL("fence_lab", import.meta.url));
const CIB_FILE = "/var/lib/pacemaker/cib/cib.xml";
const FENCE_REQUESTS = "/var/lib/pacemaker/fence";
const RESOURCE_STATE = "/run/web.state";
const RESOURCE = `<primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="web-options"><nvpair id="web-state" name="state" value="${RESOURCE_STATE}"/></instance_attributes>
</primitive>`;

// Pacemaker looks for fence agents in /usr/sbin. When it panics, it must not be able to reboot this host: hence the
// covered sysrq-trigger here, and no CAP_SYS_BOOT below.
const SET_UP = `
  [ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
  mount -t tmpfs tmpfs /var/lib/pacemaker
  cd /var/lib/pacemaker
  install --directory --owner=hacluster --group=haclient cib pengine cores fence sbin
  cp '${FENCE_AGENT}' sbin
  mount -t overlay overlay -o lowerdir=/var/lib/pacemaker/sbin:/usr/sbin /usr/sbin
  mkdir -p /etc/corosync/uidgid.d
  printf 'uidgid {\\n gid: haclient\\n}\\n' >/etc/corosync/uidgid.d/pacemaker`;

// Started one by one, because the children of pacemakerd would survive `powerOff()` and this process.
const DAEMONS = [
  { name: "based", user: "hacluster", socket: "cib_rw" },
  { name: "fenced", user: "root", socket: "stonith-ng" },
  { name: "execd", user: "root", socket: "lrmd" },
  { name: "attrd", user: "hacluster", socket: "attrd" },
  { name: "schedulerd", user: "hacluster", socket: "pengine" },
  { name: "controld", user: "hacluster", socket: "crmd" },
];
const ENVIRONMENT = [
  "PATH=/usr/lib/pacemaker:/usr/libexec/pacemaker:/usr/sbin:/usr/bin:/sbin:/bin",
  "PCMK_cluster_type=corosync",
  "PCMK_logfacility=daemon",
  "PCMK_logfile=none",
];

export interface PacemakerOptions {
  /** Adds a resource, which waits for the fencing of nodes that have not been seen since the start, as by default. */
  readonly hasResource?: boolean;
}

/** Call it before corosync starts. A fenced node stays off until its `boot()`. */
export async function installPacemaker(
  cluster: Cluster,
  node: ClusterNode,
  options: PacemakerOptions = {},
): Promise<void> {
  await node.run(SET_UP);
  await node.writeFile(CIB_FILE, initialCib(cluster, options));
  await node.run(`chown hacluster:haclient ${CIB_FILE}`);
  async function fence(name: string): Promise<void> {
    const request = node.path(`${FENCE_REQUESTS}/${name}`);
    if (!existsSync(request)) return;
    await cluster.node(name).powerOff();
    await rm(request, { force: true });
  }
  watch(node.path(FENCE_REQUESTS), { persistent: false }, (_, name) => {
    if (name !== null) void fence(name);
  });
}

/** By default, the first election would take 20 s, and a node that starts late would be fenced. */
function initialCib({ nodes }: Cluster, { hasResource = false }: PacemakerOptions): string {
  const names = nodes.map(({ name }) => name).join(" ");
  return `<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0">
    <configuration>
      <crm_config>
        <cluster_property_set id="cib-bootstrap-options">
          <nvpair id="deadtime" name="dc-deadtime" value="3s"/>
          <nvpair id="startup" name="startup-fencing" value="${String(hasResource)}"/>
        </cluster_property_set>
      </crm_config>
      <nodes/>
      <resources>
        <primitive id="fence" class="stonith" type="fence_lab">
          <instance_attributes id="fence-options">
            <nvpair id="fence-hosts" name="pcmk_host_list" value="${names}"/>
          </instance_attributes>
        </primitive>
        ${hasResource ? RESOURCE : ""}
      </resources>
      <constraints/>
    </configuration>
    <status/>
  </cib>`;
}

export async function startPacemaker(node: ClusterNode): Promise<void> {
  for (const { name, user, socket } of DAEMONS) await startDaemon(node, `pacemaker-${name}`, user, socket);
}

/** crm_mon also needs pacemakerd, which adopts the daemons that already run. */
export async function startPacemakerWithLauncher(node: ClusterNode): Promise<void> {
  await startPacemaker(node);
  await startDaemon(node, "pacemakerd", "root", "pacemakerd");
}

async function startDaemon(node: ClusterNode, program: string, user: string, socket: string): Promise<void> {
  const rights = [
    `--reuid=${user}`,
    "--regid=haclient",
    "--clear-groups",
    "--bounding-set=-sys_boot",
    "--inh-caps=-all",
  ];
  node.spawn(["setpriv", ...rights, "--pdeathsig=KILL", "env", ...ENVIRONMENT, program], { stdio: "ignore" });
  await until(`${program} on ${node.name} listens`, () => node.run(`grep -a '@${socket}' /proc/net/unix`));
}

export async function isPacemakerRunning(node: ClusterNode): Promise<boolean> {
  return (await node.run("cat /proc/net/unix")).includes("@crmd");
}

/** From now on, the fence agent of this node fails, as if the power switch did not answer. */
export async function breakFencing(node: ClusterNode): Promise<void> {
  await node.run(`mount --bind -o ro ${FENCE_REQUESTS} ${FENCE_REQUESTS}`);
}

/** Asks the resource itself, because Pacemaker does not know what runs in another partition. */
export async function runsResource(node: ClusterNode): Promise<boolean> {
  return existsSync(node.path(RESOURCE_STATE)) && (await isPacemakerRunning(node));
}

/** Resolves with the DC, when all nodes have joined and Pacemaker is idle. */
export async function untilSettled(cluster: Cluster): Promise<ClusterNode> {
  const first = cluster.node(1);
  for (const { name } of cluster.nodes) {
    await until(`${name} has joined Pacemaker`, () =>
      first.run(`cibadmin --query --xpath '//node_state[@uname="${name}"][@join="member"]'`),
    );
  }
  await first.run("crm_resource --wait --timeout 100s");
  return cluster.node((await first.run("crmadmin --dc_lookup --quiet")).trim());
}
