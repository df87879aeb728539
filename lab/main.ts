// `npm start` and `npm run lab`: a cluster with exporters on this host, and a prompt to break and repair it.
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { errorText } from "../src/text.ts";
import { type ClusterOptions, startCluster } from "./cluster.ts";
import { COMMANDS, type Lab, perform } from "./commands.ts";
import { startExporters } from "./exporter.ts";
import { forward } from "./forward.ts";
import { startMonitoring } from "./monitoring.ts";
import { PROFILES } from "./profiles.ts";

const PROFILE_LINES = Object.entries(PROFILES).map(
  ([name, { description }]) => `                   ${name}: ${description}`,
);

const HELP = `Starts a real corosync cluster on this host, with an exporter on each node. Ctrl-C stops it.
Usage: npm run lab -- [options] [-- flags of the exporters]
  --nodes=N      1 to 32, default 3; 2 nodes use two_node, unless there is a quorum device
  --two-rings    two corosync networks
  --qdevice      a quorum device
  --profile=X    instead of the above, a cluster with production timeouts:
${PROFILE_LINES.join("\n")}
  --monitoring   Prometheus with the shipped rules, and two Alertmanagers

${COMMANDS}
`;

const TOUR = `
A one-minute tour: open the first URL, then type these commands one at a time.
  status            all is well
  cut node1         node1 loses its network, and seconds later its quorum
  status --cluster  compare what the nodes see
  ok-to-stop node2  would the cluster survive a reboot of node2 now?
  heal node1        node1 rejoins
  why               what happened?
Metrics are at /metrics. "help" lists all commands; "exit" or Ctrl-C stops the demo.
`;

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      nodes: { type: "string", default: "3" },
      "two-rings": { type: "boolean", default: false },
      qdevice: { type: "boolean", default: false },
      profile: { type: "string" },
      monitoring: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) {
    say(HELP);
    return;
  }
  const options =
    values.profile === undefined
      ? customCluster(values)
      : profileCluster(values.profile);
  say("Starting the cluster …");
  const cluster = await startCluster({
    ...options,
    clusterName: "demo",
    resolveNames: true,
  });
  const monitoring = values.monitoring
    ? await startMonitoring(cluster)
    : undefined;
  const flags = [...(monitoring?.flags ?? []), ...positionals];
  const exporters = await startExporters(cluster, flags);

  say("\nA real corosync cluster is running, with an exporter on each node:");
  const links = new Map<string, string>();
  for (const [index, { url }] of exporters.entries()) {
    const { name } = cluster.node(index + 1);
    const localUrl = await forward(url, 10064 + index, links);
    links.set(`http://${name}:10064`, localUrl);
    say(`  ${name.padEnd(14)}${localUrl}`);
  }
  if (monitoring !== undefined) {
    const { prometheus, alertmanagers } = monitoring;
    say(`  Prometheus    ${await forward(prometheus.url, 9090)}`);
    for (const [index, { url }] of alertmanagers.entries()) {
      say(`  Alertmanager  ${await forward(url, 9093 + index)}`);
    }
  }
  say(TOUR);
  await prompt({ cluster, exporters, monitoring });
}

function customCluster(flags: {
  readonly nodes: string;
  readonly qdevice: boolean;
  readonly "two-rings": boolean;
}): ClusterOptions {
  const nodes = Number(flags.nodes);
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > 32) {
    throw new TypeError(`--nodes=${flags.nodes}: expected 1 to 32`);
  }
  return {
    nodes,
    twoRings: flags["two-rings"],
    qdevice: flags.qdevice,
    quorum: nodes === 2 && !flags.qdevice ? { two_node: 1 } : {},
  };
}

function profileCluster(name: string): ClusterOptions {
  const profile = new Map(Object.entries(PROFILES)).get(name);
  if (profile !== undefined) return profile;
  throw new TypeError(
    `--profile=${name}: expected one of ${Object.keys(PROFILES).join(", ")}`,
  );
}

async function prompt(lab: Lab): Promise<void> {
  const { stdin: input, stdout: output } = process;
  const lines = createInterface({ input, output, prompt: "lab> " });
  // Ctrl-C and Ctrl-D. Do not exit at the end of an input that is not a terminal.
  if (input.isTTY) lines.on("close", () => process.exit());
  if (input.isTTY) lines.prompt();
  for await (const typed of lines) {
    const line = typed.trim();
    if (!input.isTTY) say(`${lines.getPrompt()}${line}`);
    if (line === "exit" || line === "quit") process.exit();
    if (line === "help") say(COMMANDS);
    else if (line !== "") say(await perform(lab, line).catch(errorText));
    if (input.isTTY) lines.prompt();
  }
}

function say(text: string): void {
  if (text !== "") process.stdout.write(`${text}\n`);
}

try {
  await main();
} catch (error) {
  process.stderr.write(`error: ${errorText(error)}\n`);
  process.exit(error instanceof TypeError ? 2 : 1);
}
