// Boots Debian with systemd on a cluster node, instead of the node's own corosync.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ClusterNode } from "../../lab/cluster.ts";
import { run as runShell } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";

const folder = fileURLToPath(new URL(".", import.meta.url));

export interface Debian {
  /** The words before a command that is to run in it as root. */
  readonly enter: () => readonly string[];
  /** Runs a shell script as root. Resolves with its output, and rejects if a command fails. */
  run(script: string): Promise<string>;
  /** Copies the one file of this host that matches a pattern of the shell. */
  upload(pattern: string, path: string): Promise<void>;
}

/**
 * Resolves when systemd has booted and corosync runs. Ends with the node.
 * @param release for example "trixie"; by default a copy of this host
 */
export async function bootDebian(node: ClusterNode, release: string | undefined): Promise<Debian> {
  const root = release === undefined ? "/" : execFileSync("sh", [`${folder}root.sh`, release], { encoding: "utf8" });
  const boot = node.spawn(["sh", `${folder}boot.sh`, root.trim()], { stdio: ["ignore", "inherit", "inherit"] });

  function enter(): readonly string[] {
    const pid = String(boot.pid);
    const children = `/proc/${pid}/task/${pid}/children`;
    const init = readFileSync(children, "utf8").trim();
    return [
      ...["nsenter", "--target", init, "--mount", "--pid", "--net", "--uts"],
      ...["--cgroup", "--root", "--wd"],
      ...["env", "-i", "PATH=/usr/sbin:/usr/bin", "HOME=/root", "LC_ALL=C"],
      "DEBIAN_FRONTEND=noninteractive",
    ];
  }
  const run = async (script: string) => runShell(script, enter());
  await until("systemd has booted", async () => {
    const state = await run("systemctl is-system-running || true");
    return /running|degraded/.test(state);
  });
  const config = await node.run("cat /etc/corosync/corosync.conf");
  await run(`cat >/etc/corosync/corosync.conf <<'END'\n${config}END
    systemctl start corosync`);
  async function upload(pattern: string, path: string): Promise<void> {
    await runShell(`cat ${pattern} | ${enter().join(" ")} sh -c 'cat >${path}'`);
  }
  return { enter, run, upload };
}
