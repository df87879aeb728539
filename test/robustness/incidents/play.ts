// Simulates one incident on a separate cluster, and checks the notifications.
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, type ClusterOptions, startCluster } from "../../../lab/cluster.ts";
import { startExporters, untilBootIsRecorded } from "../../../lab/exporter.ts";
import { addPrometheus, startAlerting, type Webhook } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import { DEFAULT_NODES, EXPORTER_CONF, type Incident } from "./incidents.ts";
import { combine, judge, judgeInSetup, judgeMessages, type Outcome } from "./judge.ts";
import { SHARED_NAME } from "./namesake.ts";
import { type ChosenSetup, type RunningSetup, startSetup } from "./setups.ts";
import { playSteps } from "./steps.ts";
import type { WebhookIncident } from "./webhook-incidents.ts";

/** The full rules learn of pushing nodes and of a shared name once a minute, and vmalert reads its own results late. */
const SETTLE_SETUPS_MS = 120_000;
const MAX_LOG_LINES_PER_NODE = 20;

/**
 * @param speed divides the durations in rules and routes, but not those of the incident
 * @param setups watch the cluster beside plain scraping, in real time
 */
export async function play(
  incident: Incident | WebhookIncident,
  speed = 1,
  setups: readonly ChosenSetup[] = [],
): Promise<Outcome> {
  const isForWebhook = "expected" in incident;
  await using cluster = await startCluster({
    nodes: DEFAULT_NODES,
    ...(isForWebhook ? clusterOf(incident) : incident.cluster),
    clusterName: setups.length > 0 ? SHARED_NAME : incident.name,
    start: false,
  });
  const setup = isForWebhook ? [] : (incident.setup ?? []);
  await playSteps({ cluster, exporters: [], monitoring: undefined }, setup);
  // One by one: on a busy host, corosync can crash if nodes with a quorum device all start at once.
  for (const node of cluster.nodes) await node.boot();
  await cluster.untilComplete();
  const outcome = await (isForWebhook
    ? withWebhook(incident, cluster)
    : withPrometheus(incident, cluster, speed, setups));
  if (outcome.wrong.length === 0) return outcome;
  return { ...outcome, notifications: [...outcome.notifications, ...ringLog(cluster)] };
}

/** corosync's own account shows whether an unexpected alert was false, or the cluster had a fault that no step caused. */
function ringLog({ nodes }: Cluster): readonly string[] {
  return nodes.flatMap(({ name, corosync }) =>
    corosync.stderr
      .split("\n")
      .filter((line) => /A processor failed|A new membership|was not scheduled/.test(line))
      .slice(-MAX_LOG_LINES_PER_NODE)
      .map((line) => `corosync on ${name}: ${line}`),
  );
}

/** With the shipped rules and routes. */
async function withPrometheus(
  incident: Incident,
  cluster: Cluster,
  speed: number,
  chosen: readonly ChosenSetup[],
): Promise<Outcome> {
  const { alertmanagers, steps } = incident;
  const alerting = await startAlerting(cluster, speed, alertmanagers);
  const setups = await Promise.all(chosen.map((setup, index) => startSetup(cluster, setup, index)));
  const flags = [...alerting.flags, `--config.file=${EXPORTER_CONF}`, ...(await configureNodes(cluster, setups))];
  for (const node of cluster.nodes) await node.writeFile(EXPORTER_CONF, "external_labels: {}");
  const exporters = await startExporters(cluster, flags);
  // With shortened rules, exporters that start slowly on a busy host would be reported as never scraped.
  const monitoring = await addPrometheus(cluster, alerting, speed);
  for (const { startAgent } of setups) cluster.nodes.forEach(startAgent);
  await until("Prometheus has scraped all nodes", async () => {
    const up = await monitoring.prometheus.query("votequorum_up == 1");
    return up.length === cluster.nodes.length;
  });
  for (const { untilAllReport } of setups) await untilAllReport();
  const areSetupsSlow = chosen.some(({ hasMinimalRules }) => hasMinimalRules !== true);
  await sleep(areSetupsSlow ? SETTLE_SETUPS_MS : 30_000 / speed);
  const times = await playSteps({ cluster, exporters, monitoring, setups }, steps);
  const recordingOf = ({ notifications }: Webhook) => ({ notifications, ...times });
  return combine(
    judge(incident, recordingOf(monitoring.webhook)),
    setups.map(({ setup, webhook }) => ({
      name: setup.name,
      outcome: judgeInSetup(incident, setup, recordingOf(webhook)),
    })),
  );
}

/** Resolves with the flags that make the exporters send their alerts to the setups as well. */
async function configureNodes({ nodes }: Cluster, setups: readonly RunningSetup[]): Promise<readonly string[]> {
  if (setups.length === 0) return [];
  const file = "/etc/corosync/alertmanagers.yml";
  const alertmanagers = setups.map(({ entryForNodes }) => entryForNodes);
  for (const node of nodes) await node.writeFile(file, JSON.stringify({ alertmanagers }));
  return [`--alertmanager.config.file=${file}`];
}

async function withWebhook(incident: WebhookIncident, cluster: Cluster): Promise<Outcome> {
  using receiver = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [`--webhook.url=${receiver.url}`, `--heartbeat.url=${receiver.url}`]);
  await until("a heartbeat of each node", () => receiver.requests.length >= incident.nodes);
  await Promise.all(cluster.nodes.map((node) => untilBootIsRecorded(node)));
  const stage = { cluster, exporters, monitoring: undefined, receiver };
  const times = await playSteps(stage, incident.steps);
  return judgeMessages(incident, { notifications: receiver.messages(), ...times });
}

function clusterOf({ nodes, mode }: WebhookIncident): ClusterOptions {
  return {
    nodes,
    timers: "default",
    ...(mode === "two_node" && { quorum: { two_node: 1 } }),
    ...(mode === "udpu" && { totem: { transport: "udpu", fail_recv_const: 100_000_000 } }),
    ...(mode === "qdevice" && { qdevice: "ffsplit" }),
  };
}
