// The process of the demo's cluster: real nodes with exporters, and a prompt to break and repair them.
import { startCluster } from "../lab/cluster.ts";
import { COMMANDS, type Lab, perform } from "../lab/commands.ts";
import { startExporters } from "../lab/exporter.ts";
import { startMonitoring } from "../lab/monitoring.ts";
import { errorText } from "../src/text.ts";
import { forward } from "./forward.ts";
import { type Options, readOptions } from "./options.ts";
import { reachOutside } from "./outside.ts";
import { pagerScreen } from "./pager.ts";
import { startPhone } from "./phone.ts";
import { portOf, urlOf } from "./ports.ts";
import { prompt, say } from "./prompt.ts";
import { connectReceivers } from "./receivers.ts";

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

const outside = reachOutside();
try {
  const options = await readOptions(process.argv.slice(2));
  const lab = await startLab(options);
  const pages = await publish(lab, options);
  say(["\nA real corosync cluster is running, with an exporter on each node:", ...pages, TOUR].join("\n"));
  outside.report({ kind: "serving" });
  await prompt(COMMANDS, (line) => perform(lab, line));
} catch (error) {
  outside.report({ kind: "failed", error: errorText(error) });
}

async function startLab(options: Options): Promise<Lab> {
  const cluster = await startCluster({ ...options.cluster, clusterName: "demo", resolveNames: true });
  const monitoring = options.hasMonitoring ? await startMonitoring(cluster, 1, 2, "minimal") : undefined;
  monitoring?.webhook.subscribe((notification) => say(pagerScreen(notification)));
  await connectReceivers(cluster, options.config, outside);
  const flags = [await startPhone(cluster.hostAddress), ...(monitoring?.flags ?? []), ...options.flags];
  // The flags may ask for a certificate or a password that the lab does not have.
  const exporters = await startExporters(cluster, flags, { waitFor: "port" });
  return { cluster, exporters, monitoring };
}

/** Makes the pages available on this host. Resolves with a line for each. */
async function publish({ cluster, monitoring }: Lab, { page, scheme }: Options): Promise<readonly string[]> {
  const lines: string[] = [];
  const links = new Map<string, string>();
  function relink(html: string): string {
    return html.replace(/(?<=href=")http:\/\/[^/"]+/g, (url) => links.get(url) ?? url);
  }
  async function add(name: string, target: string, port: number): Promise<string> {
    const server = await outside.listen({ ...page, port });
    forward(server, target, relink);
    const url = urlOf(target.replace(/:.*/, ""), { ...page, port: portOf(server) });
    lines.push(`  ${name.padEnd(14)}${url}`);
    return url;
  }
  for (const [index, { name, address }] of cluster.nodes.entries()) {
    const port = page.port === 0 ? 0 : page.port + index;
    links.set(`http://${name}:10064`, await add(name, `${scheme}://${address}:10064`, port));
  }
  if (monitoring !== undefined) {
    await add("Prometheus", monitoring.prometheus.url, 9090);
    for (const [index, { url }] of monitoring.alertmanagers.entries()) await add("Alertmanager", url, 9093 + index);
  }
  return lines;
}
