// Finds out why no exporter runs on this host, with the tools of systemd and corosync.
import { execFile } from "node:child_process";
import { readFile, statfs } from "node:fs/promises";
import { promisify } from "node:util";
import type { Environment } from "../config/command-line.ts";
import { loadAddon } from "../corosync/addon.ts";
import { explainFailure, loadFailure } from "../corosync/errors.ts";
import type { StatusDocument } from "../api/status-document.ts";
import { errorText } from "../text.ts";
import { bad, type Finding, good, texts } from "./layout.ts";

const SERVICE = "votequorum-exporter";
const COROSYNC_CONF = "/etc/corosync/corosync.conf";

/** Runs a command whose words are separated by single spaces. `error` is set if it failed. */
async function run(env: Environment, line: string) {
  const [command = "", ...args] = line.split(" ");
  try {
    const options = { env: { ...env }, timeout: 3_000 };
    const { stdout } = await promisify(execFile)(command, args, options);
    return { output: stdout.trim() };
  } catch (error) {
    const text = errorText(error).replace(/\s+/g, " ").trim();
    return { output: "", error: text.replace("Command failed: ", "") };
  }
}

export async function examineHost(
  env: Environment,
  addonDirectory: string,
): Promise<readonly Finding[]> {
  const { output: uid } = await run(env, `id -u ${SERVICE}`);
  return [
    ...(await examineService(env)),
    ...examineLibrary(addonDirectory),
    await examineAccess(env, Number(uid)),
  ];
}

async function examineService(env: Environment): Promise<readonly Finding[]> {
  const keys = "LoadState,ActiveState,ExecMainStatus";
  const show = `systemctl show --property=${keys} ${SERVICE}`;
  const { output, error } = await run(env, show);
  if (error !== undefined) {
    return [
      good("systemd does not run here: see the standard error of the exporter"),
    ];
  }
  if (output.includes("LoadState=not-found")) {
    return [bad(`There is no service ${SERVICE}: install the package`)];
  }
  const [, state = "unknown"] = /^ActiveState=(.*)$/m.exec(output) ?? [];
  const hint = output.includes("ExecMainStatus=2")
    ? `: invalid flag or file, see /etc/default/${SERVICE}`
    : "";
  const unit = `_SYSTEMD_UNIT=${SERVICE}.service`;
  const log = await run(env, `journalctl ${unit} --lines=1 --output=cat`);
  return [
    bad(`The service is ${state}${hint}`),
    good(`Last line of "journalctl -eu ${SERVICE}": ${log.output}`),
  ];
}

function examineLibrary(directory: string): readonly Finding[] {
  try {
    loadAddon(directory, "votequorum");
    return [];
  } catch (error) {
    return [bad(explainFailure(loadFailure(error)))];
  }
}

/** Asks corosync as the user of the service, because it accepts root anyway. */
async function examineAccess(env: Environment, uid: number): Promise<Finding> {
  const read = "corosync-cmapctl -g totem.version";
  const { error } = await run(env, `runuser -u ${SERVICE} -- ${read}`);
  if (error === undefined) return good("corosync accepts the service");
  const [code] = /CS_ERR_\w+/.exec(error) ?? [];
  return code === undefined
    ? bad(`It is unknown whether corosync accepts the service: ${error}`)
    : bad(explainFailure({ call: "votequorum_initialize", code }, uid));
}

/** Why corosync does not run. */
export async function examineCorosync(
  env: Environment,
  path = COROSYNC_CONF,
): Promise<readonly Finding[]> {
  const conf = await readFile(path, "utf8").catch(errorText);
  // Administrators of Proxmox VE remove the file to separate a node from its cluster.
  if (conf.includes("ENOENT")) {
    return [bad(`${path} does not exist: this node is not part of a cluster`)];
  }
  if (!/\{|EACCES/.test(conf)) {
    return [bad(`${path} is empty: this node was removed from its cluster`)];
  }
  const { error = "" } = await run(env, "corosync -t");
  // The first error, without the warnings before it.
  const [, reason = error] =
    /error +\[MAIN *\] (.*?)(?= \w+ \d+ [\d:.]+ |$)/.exec(error) ?? [];
  const [, file] = /^\s*logfile:\s*(\S+)/m.exec(conf) ?? [];
  const log = file ? `tail ${file}` : "journalctl -eu corosync";
  return [
    ...texts(
      reason !== "" && `corosync refuses its configuration: ${reason}`,
    ).map(bad),
    good(`The log of corosync: "${log}"`),
  ];
}

/** Whether corosync runs with the nodes in its file. It is not told to reload by nodes that have removed it. */
export async function examineNodeList(
  { clusterName, config }: StatusDocument,
  path = COROSYNC_CONF,
): Promise<readonly Finding[]> {
  const conf = await readText(path);
  const [, name] = /^\s*cluster_name:\s*(.*?)\s*$/m.exec(conf) ?? [];
  // The section totem can have a nodeid as well. With udpu, nodes need none.
  const ids = conf.matchAll(/^\s*node\s*\{[^}]*?^\s*nodeid:\s*(\d+)/gm);
  const listed = [...ids].map(([, id]) => Number(id)).sort((a, b) => a - b);
  const running = config?.nodes.map(({ nodeId }) => nodeId) ?? [];
  // The exporter can monitor another corosync than that of this file system.
  const isSame = listed.length === 0 || listed.join() === running.join();
  if (name !== clusterName || isSame) return [];
  return [
    bad(
      `corosync does not run with the node IDs of ${path}: run "corosync-cfgtool -R", or restart corosync if the ID of this node was changed`,
    ),
  ];
}

/** What a running exporter does not notice: a full disk, and flags that systemd has ignored. */
export async function examineFiles(
  { STATE_DIRECTORY: folder = `/var/lib/${SERVICE}` }: Environment,
  flagFiles = [`/etc/default/${SERVICE}`, `/etc/sysconfig/${SERVICE}`],
): Promise<readonly Finding[]> {
  const disk = await statfs(folder).catch(() => undefined);
  const found = await Promise.all(
    flagFiles.map(async (file) => {
      const lines = (await readText(file)).match(/^[^#;\n]*\bARGS\s*=/gm) ?? [];
      const isIgnored = lines.some((line) => !/^[ \t]*ARGS\s*=$/.test(line));
      return texts(
        isIgnored &&
          `systemd ignores a line of ${file}: it must begin with ARGS=`,
        lines.length > 1 &&
          `${file} sets ARGS ${lines.length} times: only the last one counts`,
      );
    }),
  );
  const isFull = disk?.bavail === 0 && `The disk of ${folder} is full`;
  return texts(isFull, ...found.flat()).map(bad);
}

/** In seconds. undefined if SBD does not run, or uses disks, which have their own timeout. */
export async function sbdTimeout(): Promise<number | undefined> {
  const files = ["/run/sbd.pid", "/etc/default/sbd", "/etc/sysconfig/sbd"];
  const [pid, ...settings] = await Promise.all(files.map(readText));
  const text = settings.join("\n");
  if (!pid || /^SBD_DEVICE="?\//m.test(text)) return undefined;
  return Number(/^SBD_WATCHDOG_TIMEOUT="?(\d+)/m.exec(text)?.[1] ?? 5);
}

function readText(file: string): Promise<string> {
  return readFile(file, "utf8").catch(() => "");
}
