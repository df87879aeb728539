// A real webhook and a real Alertmanager that can fail, and what they tell people.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { Cluster } from "../../../lab/cluster.ts";
import { type Notification, startAlertmanager } from "../../../lab/monitoring.ts";
import { type Told, type Word, wordOf } from "./recording.ts";

type Failure = "hangs" | "rejects";

interface RealReceivers extends Disposable {
  readonly flags: readonly string[];
  readonly told: readonly Told[];
  readonly failing: () => readonly string[];
  /** Stops Alertmanager. @param how what the webhook does meanwhile */
  readonly fail: (how: Failure) => Promise<void>;
  readonly repair: () => Promise<void>;
}

const names = ["webhook", "alertmanager"] as const;

export async function startReceivers(cluster: Cluster, nowMs: () => number): Promise<RealReceivers> {
  const told = names.map((name) => ({ name, kind: name, words: [] as Word[], lost: [] as Word[] }));
  let failure: Failure | undefined;
  const server = createServer((request, response) => {
    const failsBy = request.url === "/webhook" ? failure : undefined;
    if (failsBy === "rejects") {
      response.writeHead(404).end();
      return;
    }
    json(request).then(
      (body) => {
        const words = (body as Notification).alerts.map((alert) => wordOf(alert, nowMs()));
        const receiver = told.find(({ name }) => request.url === `/${name}`);
        receiver?.[failsBy === "hangs" ? "lost" : "words"].push(...words);
        if (failsBy === undefined) response.end();
      },
      // The sender was killed.
      () => undefined,
    );
  });
  await once(server.listen(0, cluster.hostAddress), "listening");
  const { port } = server.address() as AddressInfo;
  const origin = `http://${cluster.hostAddress}:${port}`;
  const config = JSON.stringify({
    route: { receiver: "all", group_by: ["..."], group_wait: "1s", group_interval: "2s" },
    receivers: [{ name: "all", webhook_configs: [{ url: `${origin}/alertmanager` }] }],
  });
  const { service, url } = await startAlertmanager(cluster, config);
  return {
    flags: [`--webhook.url=${origin}/webhook`, `--alertmanager.url=${url}`],
    told,
    failing: () => (failure === undefined ? [] : names),
    async fail(how) {
      failure = how;
      await service.stop();
    },
    async repair() {
      if (failure !== undefined) await service.start();
      failure = undefined;
    },
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
