// Simulates incidents with the real metrics and rules in promtool.
// @needs prometheus
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { DEAD, MEMBER, type NodeInfo } from "../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../src/state/quorum/flags.ts";
import type { State } from "../../src/state/quorum/state.ts";
import { metricsOf } from "../helpers/metrics-of.ts";
import { at, cmap, config, connected, nodelist, quorum, run } from "../helpers/events.ts";
import { assertRuleTests, type InputSeries, type RuleTest } from "./promtool.ts";

/** The partitions. Other nodes are off. */
interface Cluster {
  readonly partitions: readonly (readonly number[])[];
  /** Whether the quorum device votes; undefined if there is none. */
  readonly qdevice?: boolean;
  /** Nodes whose exporter is stopped. */
  readonly unwatched?: readonly number[];
  /** False if Prometheus is down or has no such targets. */
  readonly isTarget?: boolean;
}

interface Incident {
  readonly name: string;
  readonly minutes: number;
  readonly nodes?: number;
  readonly cluster: (seconds: number) => Cluster;
  /** Number of alerts per name that fired. */
  readonly fires: Readonly<Record<string, number>>;
  /** Maximum seconds until each page fires, with scrapes every 15 s. Rarer ones delay it by as much. */
  readonly within?: Readonly<Record<string, number>>;
}

const five = [1, 2, 3, 4, 5];
const together: Cluster = { partitions: [five] };

/** Incidents start after a minute. */
const START = 60;

const rules = readFileSync("alerts/votequorum.rules.yml", "utf8");

const incidents: readonly Incident[] = [
  {
    name: "one node isolated for a minute",
    minutes: 10,
    cluster: (t) => (t < 60 ? { partitions: [[1, 2, 3, 4], [5]] } : together),
    fires: {},
  },
  {
    name: "one node isolated, powered off by its watchdog 2 s later, back after 5 minutes",
    minutes: 20,
    cluster: (t) => (t < 2 ? { partitions: [[1, 2, 3, 4], [5]] } : reboot(five, t < 300 ? 5 : 0, t > 290)),
    fires: {},
  },
  {
    name: "partition 3|2 for 5 minutes: the nodes have sent the alert, and the rule fires as well",
    minutes: 20,
    cluster: (t) =>
      t < 300
        ? {
            partitions: [
              [1, 2, 3],
              [4, 5],
            ],
          }
        : together,
    fires: { CorosyncQuorumLost: 2 },
  },
  {
    name: "two nodes lose power at once",
    minutes: 20,
    cluster: () => ({ partitions: [[1, 2, 3]] }),
    fires: { CorosyncQuorumAtRisk: 1, CorosyncNodeLost: 2 },
    within: { CorosyncQuorumAtRisk: 150 },
  },
  {
    name: "one node is down for 15 minutes of maintenance",
    minutes: 30,
    cluster: (t) => (t < 900 ? { partitions: [[1, 2, 3, 4]] } : together),
    fires: { CorosyncNodeLost: 1 },
  },
  {
    name: "every node rebooted in turn, 75 s each",
    minutes: 12,
    cluster: (t) => reboot(five, Math.floor(t / 75) + 1, t % 75 > 70),
    fires: {},
  },
  {
    name: "every node of three rebooted in turn, 4 minutes each",
    minutes: 16,
    nodes: 3,
    cluster: (t) => reboot([1, 2, 3], Math.floor(t / 240) + 1, t % 240 > 235),
    fires: {},
  },
  {
    name: "qnetd dead",
    minutes: 20,
    cluster: () => ({ partitions: [five], qdevice: false }),
    fires: { CorosyncQdeviceNotVoting: 1 },
  },
  {
    name: "qnetd and a node dead: no margin left",
    minutes: 20,
    cluster: () => ({ partitions: [[1, 2, 3, 4]], qdevice: false }),
    fires: { CorosyncQdeviceNotVoting: 1, CorosyncQuorumAtRisk: 1, CorosyncNodeLost: 1 },
    within: { CorosyncQuorumAtRisk: 150 },
  },
  {
    name: "the whole switch dead for 5 minutes",
    minutes: 20,
    cluster: (t) => (t < 300 ? { partitions: five.map((node) => [node]) } : together),
    fires: { CorosyncQuorumLost: 5, CorosyncClusterDown: 1 },
    within: { CorosyncClusterDown: 150 },
  },
  {
    name: "the whole switch flapping for 2 minutes, 10 s down, 10 s up",
    minutes: 10,
    cluster: (t) => (t < 120 && t % 20 < 10 ? { partitions: five.map((node) => [node]) } : together),
    fires: {},
  },
  {
    name: "the whole cluster loses power for 10 minutes, then boots one by one",
    minutes: 20,
    cluster: (t) => ({ partitions: [five.filter((node) => t > 600 + node * 30)] }),
    fires: { CorosyncClusterDown: 1 },
    within: { CorosyncClusterDown: 150 },
  },
  {
    name: "the whole cluster loses power, and its nodes boot 45 s apart",
    minutes: 12,
    cluster: (t) => ({ partitions: [five.filter((node) => t > 200 + node * 45)] }),
    fires: { CorosyncClusterDown: 1 },
  },
  {
    name: "after a cold start, one node stays cut off",
    minutes: 12,
    cluster: (t) => ({ partitions: t < 200 ? [] : [[1], t < 350 ? [] : [2, 3, 4, 5]] }),
    fires: { CorosyncClusterDown: 1, CorosyncQuorumLost: 1 },
    within: { CorosyncQuorumLost: 350 + 120 },
  },
  {
    name: "the whole site loses power, and Prometheus is back after 20 minutes",
    minutes: 30,
    cluster: (t) => ({ partitions: [], isTarget: t > 1200 }),
    fires: { CorosyncClusterDown: 1 },
    within: { CorosyncClusterDown: 1200 + 150 },
  },
  {
    name: "the cluster is taken out of Prometheus' targets",
    minutes: 30,
    cluster: () => ({ partitions: [five], isTarget: false }),
    fires: {},
  },
  {
    name: "an exporter is stopped",
    minutes: 20,
    cluster: () => ({ partitions: [five], unwatched: [3] }),
    fires: { VotequorumExporterDown: 1 },
  },
];

for (const interval of [15, 30, 60]) {
  test(`each simulated incident fires exactly the expected alerts, with scrapes every ${interval} s`, async () => {
    const tests = [];
    for (const each of incidents) tests.push(await ruleTest(each, interval));
    assertRuleTests(tests, "10s");
  });
}

/** A second cluster, with the same node names, is always healthy. */
async function ruleTest(incident: Incident, interval: number): Promise<RuleTest> {
  const end = `${incident.minutes}m`;
  const south = { ...incident, nodes: 5, cluster: () => together };
  const samples = (counts: Readonly<Record<string, number>>) =>
    Object.entries(counts).map(([alertname, value]) => ({ labels: `{alertname="${alertname}"}`, value }));
  return {
    interval: `${interval}s`,
    input_series: [...(await scrapes("north", incident, interval)), ...(await scrapes("south", south, interval))],
    promql_expr_test: [
      {
        // promtool does not print the name of a failed test, but the expression.
        expr: `# ${incident.name}\ncount by (alertname) (last_over_time(ALERTS{alertstate="firing"}[${end}]))`,
        eval_time: end,
        exp_samples: samples(incident.fires),
      },
      ...Object.entries(incident.within ?? {}).map(([alertname, seconds]) => ({
        expr: `# ${incident.name}\ncount by (alertname) (ALERTS{alertname="${alertname}",alertstate="firing"})`,
        eval_time: `${START + seconds + interval - 15}s`,
        exp_samples: samples({ [alertname]: 1 }),
      })),
    ],
  };
}

function reboot(nodes: readonly number[], node: number, isBooting: boolean): Cluster {
  const others = nodes.filter((each) => each !== node);
  // A booting node is alone for some seconds.
  return { partitions: isBooting ? [others, [node]] : [others] };
}

/** All series of a cluster in the format of promtool. */
async function scrapes(
  clusterName: string,
  { nodes = 5, minutes, cluster }: Incident,
  interval: number,
): Promise<readonly InputSeries[]> {
  const all = five.slice(0, nodes);
  const hasQdevice = cluster(0).qdevice !== undefined;
  const well = { partitions: [all], ...(hasQdevice && { qdevice: true }) };
  const count = (minutes * 60) / interval + 1;
  const series = new Map<string, string[]>();
  for (const nodeId of all) {
    for (let index = 0; index < count; index += 1) {
      // Targets are scraped at different times within the interval.
      const seconds = index * interval - START - nodeId * 2;
      const now = seconds < 0 ? well : cluster(seconds);
      for (const [name, value] of await scrape(clusterName, all, nodeId, now)) {
        const values = series.get(name) ?? Array<string>(count).fill("stale");
        values[index] = value;
        series.set(name, values);
      }
    }
  }
  return [...series].map(([name, values]) => ({ series: name, values: values.join(" ") }));
}

const scrapesByView = new Map<string, ReadonlyMap<string, string>>();

/** The series of one scrape that the rules use. */
async function scrape(
  clusterName: string,
  all: readonly number[],
  nodeId: number,
  { partitions, qdevice, unwatched = [], isTarget = true }: Cluster,
): Promise<ReadonlyMap<string, string>> {
  if (!isTarget) return new Map();
  const members = partitions.find((each) => each.includes(nodeId));
  const isUp = members !== undefined && !unwatched.includes(nodeId);
  const target = `instance="${clusterName}${nodeId}:10064",job="votequorum"`;
  const view = JSON.stringify([target, all, isUp && members, qdevice]);
  const known = scrapesByView.get(view);
  if (known !== undefined) return known;

  const samples = new Map([[`up{${target}}`, isUp ? "1" : "0"]]);
  if (isUp) {
    const state = stateOf(clusterName, all, nodeId, members, qdevice);
    const text = await metricsOf(() => state, 0).render();
    for (const line of text.split("\n")) {
      const [, name = "", labels = "", value = ""] = /^(\w+)\{(.*)\} (\S+)$/.exec(line) ?? [];
      if (name !== "" && rules.includes(name)) {
        samples.set(`${name}{${target},${labels}}`, value);
      }
    }
  }
  scrapesByView.set(view, samples);
  return samples;
}

/** The events of a node with these members. */
function stateOf(
  clusterName: string,
  all: readonly number[],
  nodeId: number,
  members: readonly number[],
  qdevice: boolean | undefined,
): State {
  const expectedVotes = all.length + (qdevice === undefined ? 0 : 1);
  const totalVotes = members.length + (qdevice === true ? 1 : 0);
  const neededVotes = Math.floor(expectedVotes / 2) + 1;
  const isQuorate = totalVotes >= neededVotes;
  const info = (id: number): NodeInfo => ({
    nodeId: id,
    state: members.includes(id) ? MEMBER : DEAD,
    votes: 1,
    expectedVotes,
    flags:
      (isQuorate ? flagBits.quorate : 0) |
      (qdevice === undefined ? 0 : flagBits.qdevice_registered) |
      (qdevice === true ? flagBits.qdevice_cast_vote : 0),
    qdeviceVotes: qdevice === undefined ? 0 : 1,
    highestExpected: expectedVotes,
    totalVotes,
    quorum: neededVotes,
  });
  const others = all.filter((id) => id !== nodeId);
  const { stats } = cmap(0);
  const links = others.flatMap((id) => {
    const isConnected = members.includes(id);
    return cmap(0, { nodeId: id, connected: isConnected }).stats?.links ?? [];
  });
  return run([
    connected(0),
    {
      kind: "cmap",
      at: at(0),
      config: { ...config(all, clusterName), ownNodeId: nodeId, hasQdevice: qdevice !== undefined },
      stats: stats && { ...stats, links },
    },
    nodelist(0, members),
    quorum(0, isQuorate),
    { kind: "poll", at: at(0), askedAt: at(0), nodes: [info(nodeId), ...others.map(info)] },
  ]).state;
}
