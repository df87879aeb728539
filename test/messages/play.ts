// Sets up a real cluster and a real ntfy for a row, and judges what ntfy has stored.
import { hashSync } from "bcryptjs";
import { createAuthority } from "../../lab/certificates.ts";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import {
  type Exporter,
  type ExporterOptions,
  startExporter,
} from "../../lab/exporter.ts";
import { startNtfy } from "../../lab/ntfy.ts";
import type { Outcome } from "../incidents/judge.ts";
import { playSteps } from "../incidents/steps.ts";
import { buildRelease } from "../packaging/release.ts";
import type { MessageIncident } from "./rows.ts";

const FOLDER = "/etc/votequorum-exporter";
/** 0.2.0 */
const RELEASE = "5f84993";
const URGENT_WITHIN_MS = 2_000;

export async function playWithNtfy(
  incident: MessageIncident,
): Promise<Outcome> {
  const { nodes, twoRings = false, steps, story, lastBody } = incident;
  await using cluster = await startCluster({
    nodes,
    twoRings,
    timers: "default",
    clusterName: "shop",
    resolveNames: true,
  });
  const ntfy = await startNtfy(cluster);
  const exporters = await startVariant(cluster, incident, ntfy.url);
  let urgentMs = Infinity;
  // It fails when a step stops ntfy.
  ntfy.nextUrgent().then(
    () => (urgentMs = Date.now()),
    () => undefined,
  );
  const stage = {
    cluster,
    exporters,
    monitoring: undefined,
    receiver: ntfy.service,
  };
  await playSteps(stage, ["wait 15"]);
  const { startMs, lossesMs } = await playSteps(stage, steps);

  const messages = await ntfy.messages();
  const titles = messages.map(
    ({ priority, title }) => `${priority} ${title}\n`,
  );
  const delaysMs = lossesMs.map((lossMs) => urgentMs - lossMs);
  const hasLastBody = lastBody?.test(messages.at(-1)?.message ?? "") ?? true;
  return {
    wrong: [
      ...(story.test(titles.join("")) ? [] : [`expected ${story}`]),
      ...(hasLastBody ? [] : [`expected ${lastBody} at the end`]),
      ...(delaysMs.some((ms) => ms > URGENT_WITHIN_MS) ? ["too late"] : []),
    ],
    summary: [
      `${messages.length} messages`,
      ...delaysMs.map((ms) => `urgent after ${ms} ms`),
    ].join(", "),
    notifications: messages.flatMap(({ time, priority, title, message }) => [
      `  after ${Math.round(time - startMs / 1_000)} s, priority ${priority}: ${title}`,
      ...message.split("\n").map((line) => `      ${line}`),
    ]),
  };
}

async function startVariant(
  cluster: Cluster,
  { variant }: MessageIncident,
  url: string,
): Promise<readonly Exporter[]> {
  const isSecured = variant === "secured";
  const options = isSecured ? await secure(cluster) : {};
  const flags = [
    `--notify.url=ntfy+${url}`,
    ...(isSecured ? [`--web.config.file=${FOLDER}/web.yml`] : []),
  ];
  const exporters: Exporter[] = [];
  for (const node of cluster.nodes) {
    exporters.push(
      variant === "mixed" && exporters.length === 0
        ? await startExporter(node, [], {
            launcher: await buildRelease(RELEASE),
          })
        : await startExporter(node, flags, options),
    );
  }
  return exporters;
}

/** Writes the files of docs/web-config.md. */
export async function secure({ nodes }: Cluster): Promise<ExporterOptions> {
  const { ca, issue } = await createAuthority();
  const login = { username: "prometheus", password: "s3cret" };
  const users = { [login.username]: hashSync(login.password, 10) };
  for (const node of nodes) {
    const { cert, key } = await issue(node.name, [
      `DNS:${node.name}`,
      `IP:${node.address}`,
    ]);
    const web = { tls_server_config: { cert, key }, basic_auth_users: users };
    const client = { basic_auth: login, tls_config: { ca } };
    await node.writeFile(`${FOLDER}/web.yml`, JSON.stringify(web));
    await node.writeFile(`${FOLDER}/client.yml`, JSON.stringify(client));
  }
  return { tls: { ca }, login };
}
