// The steps for TLS and a password in docs/web-config.md, as they are printed, on three nodes with systemd and the
// package. Prometheus runs as its own user. Only `ssh`, `scp` and the `sudo` and `systemctl` of Prometheus' host are
// replaced.
// @needs lab
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { appendFile, chmod, readFile } from "node:fs/promises";
import { test } from "node:test";
import { marked } from "marked";
import { parse, stringify } from "yaml";
import { startCluster } from "../../lab/cluster.ts";
import type { Machine } from "../../lab/machine.ts";
import { createService } from "../../lab/service.ts";
import { until } from "../../lab/until.ts";
import { bootDebian } from "./debian.ts";
import { buildPackages } from "./packages.ts";

const PROMETHEUS_CONFIG = "/etc/prometheus/prometheus.yml";
const WORKSTATION = "/run/workstation";
const TOOLS = "/run/tools";

/** Like the real one, it gives a new file the mode of the original. */
const SCP = `
  for target; do :; done
  while [ $# -gt 1 ]; do
    path=\${target#*:}
    case $path in */) path=$path$(basename "$1") ;; esac
    ssh "\${target%%:*}" "install -m $(stat -c %a "$1") /dev/stdin $path" <"$1"
    shift
  done`;

interface Block {
  readonly lang: string | undefined;
  readonly text: string;
}

interface Targets {
  readonly activeTargets: readonly Readonly<Record<"scrapeUrl" | "health" | "lastError", string>>[];
}

function blocksOf(markdown: string): readonly Block[] {
  return marked
    .lexer(markdown)
    .flatMap((token) => (token.type === "code" ? { lang: token.lang as string, text: `${token.text}\n` } : []));
}

async function installTool(hub: Machine, name: string, script: string): Promise<void> {
  await hub.writeFile(`${TOOLS}/${name}`, `#!/bin/sh -e\n${script}\n`);
  await chmod(hub.path(`${TOOLS}/${name}`), 0o755);
}

test("after the manual's steps for TLS and a password, Prometheus and the commands reach every node, and strangers do not", async () => {
  const manual = readFileSync("docs/web-config.md", "utf8");
  const steps = blocksOf(/^## Set up TLS.*?(?=^## )/ms.exec(manual)?.[0] ?? assert.fail());
  const clientFile = blocksOf(manual).find(({ text }) => text.includes("/client.yml\n")) ?? assert.fail();

  await buildPackages();
  await using cluster = await startCluster({ nodes: 3, start: false });
  const { hub, hubAddress, nodes } = cluster;
  const hosts = nodes.map(({ address, name }) => `${address} ${name}\n`).join("");
  await appendFile(hub.path("/etc/hosts"), hosts);
  const logins: string[] = [];
  for (const node of nodes) {
    const debian = await bootDebian(node, process.env["DEBIAN"]);
    const enter = debian.enter().join(" ");
    await debian.upload("build/packages/*.deb", "/tmp/package.deb");
    await debian.run(`printf '${hosts}' >>/etc/hosts; apt-get install -y /tmp/package.deb`);
    logins.push(`${node.name}) exec ${enter} sh -c "cd; $*" ;;`);
  }

  const job = { job_name: "votequorum", static_configs: [{ targets: nodes.map(({ name }) => `${name}:10064`) }] };
  const configure = (additions: object) =>
    hub.writeFile(
      PROMETHEUS_CONFIG,
      stringify({ global: { scrape_interval: "1s" }, scrape_configs: [{ ...job, ...additions }] }),
    );
  await configure({});
  await hub.run("install -d -o prometheus /run/prometheus");
  const url = `http://${hubAddress}:9090`;
  const prometheus = createService(
    hub,
    [
      ...["setpriv", "--reuid=prometheus", "--regid=prometheus", "--clear-groups", "--pdeathsig=KILL"],
      ...["env", "--chdir=/run/prometheus", "prometheus", `--config.file=${PROMETHEUS_CONFIG}`],
      "--storage.tsdb.path=/run/prometheus",
    ],
    async () => (await fetch(`${url}/-/ready`)).ok,
    "prometheus",
  );
  await prometheus.start();
  const scrapesAll = (scheme: string) =>
    until(`Prometheus scrapes all nodes by ${scheme}`, async () => {
      const { data } = (await (await fetch(`${url}/api/v1/targets`)).json()) as { readonly data: Targets };
      const results = data.activeTargets.map(({ scrapeUrl, health, lastError }) => [scrapeUrl, health, lastError]);
      assert.deepEqual(
        results.sort(),
        nodes.map(({ name }) => [`${scheme}://${name}:10064/metrics`, "up", ""]),
      );
      return true;
    });
  await scrapesAll("http");

  logins.push('prometheus) exec sh -c "cd /run; $*" ;;');
  await installTool(
    hub,
    "ssh",
    `[ "$1" != -t ] || shift; login=$1; shift\ncase $login in\n${logins.join("\n")}\n*) exit 255 ;;\nesac`,
  );
  await installTool(hub, "sudo", 'exec "$@"');
  await installTool(hub, "scp", SCP);
  await installTool(hub, "systemctl", `[ "$*" = "reload prometheus" ]; kill -HUP ${prometheus.pid}`);
  await hub.writeFile(`${WORKSTATION}/client.yml`, clientFile.text);
  let output = "";
  for (const { lang, text } of steps) {
    if (lang === "sh") output = await hub.run(`set -e; PATH=${TOOLS}:$PATH; cd ${WORKSTATION}\n${text}`);
    else if (text.includes("/web.yml\n")) await hub.writeFile(`${WORKSTATION}/web.yml`, text);
    else await configure(parse(text) as object);
  }

  assert.match(output, /^ok +The commands can query node2 and node3$/m);
  await scrapesAll("https");
  const scrape = (login: string) =>
    hub.run(`wget -qO- --ca-certificate=${WORKSTATION}/ca.pem ${login} https://node1:10064/metrics`);
  const password = (await readFile(hub.path(`${WORKSTATION}/password`), "utf8")).trim();
  assert.match(await scrape(`--user=prometheus --password=${password}`), /^votequorum_quorate\S* 1$/m);
  await assert.rejects(scrape(""));
});
