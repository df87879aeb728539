// Whether this machine has what the demo or a test needs.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { SEARCH_PATH } from "./process.ts";
import { PYTHON } from "./smtp.ts";

export type Need =
  /** Not the root of a user namespace, who cannot become another user. */
  | "root"
  /** The native addons, and the tools that build them. */
  | "addon"
  /** Real clusters in namespaces. */
  | "lab"
  /** A running corosync on this host that accepts this user. */
  | "host"
  /** The right to run a corosync outside of namespaces. */
  | "loopback"
  /** One real corosync, in namespaces or not. */
  | "corosync"
  | "prometheus"
  | "journal-remote"
  /** The mail server of the tests. */
  | "aiosmtpd"
  | "openssl";

/** A shell script that runs its arguments as root, if need be of a user namespace. */
export const PRIVILEGED = pathOf("../scripts/privileged.sh");

const probes: Readonly<Record<Need, () => string | undefined>> = {
  root: () => (isRoot() && succeeds(["setpriv", "--reuid=65534", "true"]) ? undefined : "root"),
  addon: () => missingProgram("g++", "make", "python3") ?? missingAddon(),
  lab: () =>
    missingNamespaces() ??
    missingProgram("corosync", "corosync-qnetd", "corosync-qdevice", "ip", "nft") ??
    lacks(["addon"]),
  host: missingHostCorosync,
  loopback() {
    if (!isRoot()) return "root";
    return hasOwnCluster() ? "a host without a cluster of its own" : undefined;
  },
  corosync: () => lacks(["lab"]) && (lacks(["loopback"]) ?? missingProgram("corosync") ?? lacks(["addon"])),
  prometheus: () => missingProgram("prometheus", "promtool", "prometheus-alertmanager", "amtool"),
  "journal-remote": () => missingProgram("journalctl", "systemd-journal-remote"),
  aiosmtpd: () => (succeeds([PYTHON, "-c", "import aiosmtpd"]) ? undefined : "python3-aiosmtpd"),
  openssl: () => missingProgram("openssl"),
};

export const allNeeds = Object.keys(probes) as readonly Need[];

const probed = new Map<Need, string | undefined>();

/** The first thing that this machine lacks, in words such as "root". */
export function lacks(needs: readonly Need[]): string | undefined {
  for (const need of needs) {
    if (!probed.has(need)) probed.set(need, probes[need]());
    const missing = probed.get(need);
    if (missing !== undefined) return missing;
  }
  return undefined;
}

function missingProgram(...names: readonly string[]): string | undefined {
  const folders = [...SEARCH_PATH.split(":"), "/lib/systemd"];
  return names.find((name) => !folders.some((folder) => existsSync(`${folder}/${name}`)));
}

function missingAddon(): string | undefined {
  if (!existsSync("/usr/include/corosync/votequorum.h")) return "corosync's headers";
  const isBuilt = ["votequorum", "cmap", "process"].every((name) =>
    existsSync(pathOf(`../native/build/Release/${name}.node`)),
  );
  return isBuilt ? undefined : "the native addons";
}

function missingNamespaces(): string | undefined {
  const unshare = ["unshare", "--net", "--mount"];
  const mount = ["mount", "-t", "tmpfs", "tmpfs", "/run"];
  return succeeds(["sh", PRIVILEGED, ...unshare, ...mount]) ? undefined : "namespaces";
}

function missingHostCorosync(): string | undefined {
  if (!hasAbstractSocket("votequorum")) return "a running corosync";
  if (isRoot()) return undefined;
  const { stderr, stdout } = spawnSync("corosync-cmapctl", ["-g", "totem.version"], {
    env: { PATH: SEARCH_PATH },
    encoding: "utf8",
    // A frozen corosync never answers.
    timeout: 1_000,
    killSignal: "SIGKILL",
  });
  return `${stdout}${stderr}`.includes("CS_ERR_ACCESS") ? "root, or access to its corosync" : undefined;
}

/** Running or not. Pacemaker and pmxcfs would connect to any corosync that appears, and trust its quorum. */
function hasOwnCluster(): boolean {
  if (hasAbstractSocket("cmap")) return true;
  const path = "/etc/corosync/corosync.conf";
  // Debian's example has only a loopback address.
  const realAddress = /^\s*(ring\d_addr|bindnetaddr)\s*:(?!\s*127\.)/m;
  return existsSync(path) && realAddress.test(readFileSync(path, "utf8"));
}

/** Unlike the process list, this shows only a corosync in our own network namespace. */
function hasAbstractSocket(name: string): boolean {
  return readFileSync("/proc/net/unix", "utf8").includes(`@${name}`);
}

function succeeds([program = "", ...args]: readonly string[]): boolean {
  const env = { ...process.env, PATH: SEARCH_PATH };
  return spawnSync(program, args, { env, stdio: "ignore" }).status === 0;
}

function isRoot(): boolean {
  return process.getuid?.() === 0;
}

function pathOf(relative: string): string {
  return fileURLToPath(new URL(relative, import.meta.url));
}
