// Time from corosync's callback until a quorum loss is visible and the alert arrives at Alertmanager.
import { once } from "node:events";
import { createServer, get, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Cluster } from "../../lab/cluster.ts";
import { startExporter } from "../../lab/exporter.ts";
import type { LaunchOptions } from "../../lab/launcher.ts";
import { collect } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { quantile, type Row, type Section } from "./measure.ts";

const LOSSES = 20;

/** In milliseconds since the callback. */
interface Delays {
  readonly visible: number;
  readonly alert: number;
}

/** @param otherLauncher the start.sh of another version, which takes turns with this one */
export async function measureDelays(cluster: Cluster, otherLauncher?: string): Promise<Section> {
  const loseQuorum = await prepareLosses(cluster);
  const own: Delays[] = [];
  const other: Delays[] = [];
  while (own.length < LOSSES) {
    own.push(await loseQuorum({}));
    if (otherLauncher !== undefined) other.push(await loseQuorum({ launcher: otherLauncher }));
  }
  return {
    title: "Delay after a quorum loss",
    text: `Measured from the callback of a minimal C program (\`test/bench/listener.c\`), with ${LOSSES} losses, each just after a start of the exporter. Visible: a client of the event stream has received it, and scrapes show it. Alert: Alertmanager has received the alert.`,
    table: [
      ["ms", "median", "90 %", "longest"],
      ...rowsOf(own, ""),
      ...(other.length > 0 ? rowsOf(other, ", other version") : []),
    ],
  };
}

function rowsOf(losses: readonly Delays[], suffix: string): readonly Row[] {
  return (["visible", "alert"] as const).map((what) => {
    const times = losses.map((delays) => delays[what]);
    const quantiles = [0.5, 0.9, 1].map((share) => quantile(times, share));
    return [what + suffix, ...quantiles];
  });
}

/** Resolves with a function that starts an exporter on node1, cuts that node off, and heals it. */
async function prepareLosses(cluster: Cluster): Promise<(options: LaunchOptions) => Promise<Delays>> {
  const node = cluster.node(1);
  const listener = node.spawn([`${process.cwd()}/build/listener`], { stdio: ["ignore", "pipe", "inherit"] });
  const callbacks = collect(listener.stdout);
  let alertMs: number | undefined;
  const alertmanager = createServer((request, response) => {
    void text(request).then(() => {
      if (request.method === "POST") alertMs ??= monotonicMs();
      // No alert is open.
      response.end("[]");
    });
  }).listen(0, cluster.hostAddress);
  await once(alertmanager, "listening");
  const { port } = alertmanager.address() as AddressInfo;
  const flag = `--alertmanager.url=http://${cluster.hostAddress}:${port}`;

  return async (options) => {
    // Start without an open alert, which would last a minute.
    await node.run("rm -f /var/lib/corosync/journal.jsonl");
    const exporter = await startExporter(node, [flag], options);
    await exporter.shows("quorum", (scrape) => {
      return scrape.value("votequorum_quorate") === 1;
    });
    const request = get(`${exporter.url}/api/v1/events/stream`);
    const [stream] = (await once(request, "response")) as [IncomingMessage];
    let shownMs: number | undefined;
    stream.on("data", (event) => {
      if (String(event).includes("quorum-lost")) shownMs ??= monotonicMs();
    });
    const earlier = callbacks().length;
    alertMs = undefined;
    await node.cut();
    await until("the loss is seen by all", () => {
      return callbacks().length > earlier && shownMs && alertMs;
    });
    const calledMs = Number.parseFloat(callbacks().slice(earlier));
    const delays = { visible: Number(shownMs) - calledMs, alert: Number(alertMs) - calledMs };
    stream.destroy();
    await exporter.service.kill();
    await node.heal();
    await cluster.untilComplete();
    return delays;
  };
}

/** The clock of the C program. */
function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
