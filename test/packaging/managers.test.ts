// What rpm and dpkg make of the packages, on a node with systemd. install.test.ts has the details of the service.
// rpm runs on Debian, where it knows of no other package, so the dependencies of the .rpm are not checked.
// @needs lab
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { startAlertmanager } from "../../lab/monitoring.ts";
import { run } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { bootDebian, type Debian } from "./debian.ts";
import { buildPackages } from "./packages.ts";
import { buildRelease, hasRelease, needsRelease, RELEASE_FOLDER } from "./release.ts";
import { scrapeShows } from "./scrape.ts";

/** The unit lets systemctl wait only 10 s for a start, which a busy host can exceed. The tests wait for a scrape. */
const RESTART = "systemctl stop votequorum-exporter; systemctl start --no-block votequorum-exporter";

/** This is lower than the revision of any commit, so the release is the older package even if both have one version. */
const RELEASE_REVISION = "0";

await buildPackages();
if (hasRelease) {
  await buildRelease();
  await run(`sh ${RELEASE_FOLDER}/scripts/package.sh ${RELEASE_REVISION}`);
}

/** Resolves when the cluster has all its votes. */
async function bootFirstNode(cluster: Cluster): Promise<Debian> {
  const debian = await bootDebian(cluster.node(1), process.env["DEBIAN"]);
  await cluster.node(2).corosync.start();
  await cluster.node(3).corosync.start();
  await until("all nodes have joined", async () => (await cluster.node(2).quorumtool()).totalVotes === 3);
  return debian;
}

test("rpm installs the package, whose service serves a scrape and takes flags from both of their places, and removes it", async () => {
  await using cluster = await startCluster({ nodes: 3, start: false });
  const debian = await bootFirstNode(cluster);
  await debian.upload("build/packages/*.rpm", "/tmp/new.rpm");
  await debian.run("rpm --install --nodeps /tmp/new.rpm; systemctl enable --now --no-block votequorum-exporter");
  await scrapeShows(cluster.node(1), { quorate: true, losses: 0 });
  const mode = await debian.run("stat --format='%U:%G %a' /etc/votequorum-exporter/config.yml");
  assert.equal(mode, "root:votequorum-exporter 640\n");

  for (const folder of ["default", "sysconfig"]) {
    await debian.run(`echo 'ARGS="--web.telemetry-path=/${folder}"' >/etc/${folder}/votequorum-exporter; ${RESTART}`);
    const metrics = await until(`it serves /${folder}`, () => debian.run(`wget -qO - localhost:10064/${folder}`));
    assert.match(metrics, /^votequorum_up\b/m);
  }

  assert.match(await debian.run("corosync-cmapctl"), /^uidgid\./m);
  await debian.run("rpm --erase votequorum-exporter; test ! -e /usr/lib/votequorum-exporter");
  assert.equal(await debian.run("systemctl is-active votequorum-exporter || true"), "inactive\n");
  assert.doesNotMatch(await debian.run("corosync-cmapctl"), /^uidgid\./m);
});

// Both commands refuse a version that they take for older than the installed one.
const managers = [
  { suffix: "deb", install: "dpkg --install --refuse-downgrade", flagsFile: "/etc/default/votequorum-exporter" },
  { suffix: "rpm", install: "rpm --upgrade --nodeps", flagsFile: "/etc/sysconfig/votequorum-exporter" },
];

for (const { suffix, install, flagsFile } of managers) {
  test(
    `an upgrade from the .${suffix} of the last release during an incident keeps the flags, the count and the alert`,
    needsRelease,
    async () => {
      await using cluster = await startCluster({ nodes: 3, start: false });
      const node = cluster.node(1);
      const debian = await bootFirstNode(cluster);
      const silent = { route: { receiver: "none" }, receivers: [{ name: "none" }] };
      const { url } = await startAlertmanager(cluster, JSON.stringify(silent));
      await debian.upload(`${RELEASE_FOLDER}/build/packages/*.${suffix}`, `/tmp/old.${suffix}`);
      await debian.upload(`build/packages/*.${suffix}`, `/tmp/new.${suffix}`);
      await debian.run(`
      ${install} /tmp/old.${suffix}
      echo 'ARGS="--alertmanager.url=${url}"' >${flagsFile}
      ${RESTART}`);
      await scrapeShows(node, { quorate: true, losses: 0 });
      await node.cut();
      const page = await until("a page", async () => (await quorumAlerts(url))[0]);

      await debian.run(`${install} /tmp/new.${suffix}`);
      await until("the new version has sent the alert again", async () => {
        const scrape = await scrapeShows(node, { quorate: false, losses: 1 });
        assert.equal(scrape.value("votequorum_exporter_build_info", { revision: RELEASE_REVISION }), undefined);
        return Number(scrape.value("votequorum_alerts_sent_total")) > 0;
      });
      assert.deepEqual(await quorumAlerts(url), [page]);
    },
  );
}

interface Alert {
  readonly labels: Readonly<Record<string, string>>;
  readonly startsAt: string;
}

async function quorumAlerts(alertmanagerUrl: string): Promise<readonly Alert[]> {
  const alerts = (await (await fetch(`${alertmanagerUrl}/api/v2/alerts`)).json()) as readonly Alert[];
  return alerts
    .filter(({ labels }) => labels["alertname"] === "CorosyncQuorumLost")
    .map(({ labels, startsAt }) => ({ labels, startsAt }));
}
