// The receivers that most people configure: ntfy and a heartbeat over HTTPS, and an Alertmanager.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { createAuthority } from "../../lab/certificates.ts";
import type { Cluster } from "../../lab/cluster.ts";
import { startAlertmanager } from "../../lab/monitoring.ts";

const SYSTEM_AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt";
const AUTHORITIES = "/etc/votequorum-exporter/ca.pem";

interface UsualReceivers extends Disposable {
  /** These make an exporter use them. */
  readonly flags: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly heartbeats: () => number;
}

export async function startUsualReceivers(cluster: Cluster): Promise<UsualReceivers> {
  const { ca, issue } = await createAuthority();
  const authorities = readFileSync(SYSTEM_AUTHORITIES, "utf8") + ca;
  for (const node of cluster.nodes) await node.writeFile(AUTHORITIES, authorities);
  let heartbeats = 0;
  const server = createServer(await issue("receivers", [`IP:${cluster.hostAddress}`]), (request, response) => {
    if (request.url === "/heartbeat") heartbeats += 1;
    response.end("OK");
  }).listen(0, cluster.hostAddress);
  await once(server, "listening");
  const address = `${cluster.hostAddress}:${(server.address() as AddressInfo).port}`;
  const silent = { route: { receiver: "none" }, receivers: [{ name: "none" }] };
  const alertmanager = await startAlertmanager(cluster, JSON.stringify(silent));
  return {
    flags: [
      `--notify.url=ntfy+https://${address}/topic`,
      `--heartbeat.url=https://${address}/heartbeat`,
      `--alertmanager.url=${alertmanager.url}`,
    ],
    env: { SSL_CERT_FILE: AUTHORITIES, NODE_EXTRA_CA_CERTS: "" },
    heartbeats: () => heartbeats,
    [Symbol.dispose]: () => server.close(),
  };
}
