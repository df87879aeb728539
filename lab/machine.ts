// A separate machine, made of namespaces: it has its own network, host name, /etc and /run.
import type { ChildProcess, SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { collect, kill, run, spawn } from "./process.ts";

export const BOOT_ID = "/proc/sys/kernel/random/boot_id";

// For the exporter's control socket. On a real host, systemd creates it.
const CREATE_RUNTIME_FOLDER = "mkdir --mode=777 /run/votequorum-exporter";

// The namespaces exist until this shell ends. /etc, /var/lib/corosync and /var/log survive `powerOff()`.
const SET_UP = `
  mount -t tmpfs tmpfs /run
  mkdir /run/etc /run/work
  mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
  rm -rf /etc/votequorum-exporter /etc/default/votequorum-exporter /etc/sysconfig/votequorum-exporter
  echo '127.0.0.1 localhost' >>/etc/hosts
  # Debian's package of corosync 3.1.10 does not contain this folder.
  if [ ! -d /var/lib/corosync ]; then
    mkdir -p /run/lib/corosync
    mount -t overlay overlay -o lowerdir=/run/lib:/var/lib /var/lib
  fi
  for folder in /etc/corosync /var/lib/corosync /var/log /run /dev/shm; do
    mount -t tmpfs tmpfs $folder
  done
  ${CREATE_RUNTIME_FOLDER}
  mkdir /var/log/corosync
  touch /etc/corosync/boot_id
  mount --bind /etc/corosync/boot_id ${BOOT_ID}
  hostname "$0"
  ip link set lo up
  echo ready
  exec sleep infinity`;

const RESET = `
  for folder in /run /dev/shm; do
    umount --lazy $folder
    mount -t tmpfs tmpfs $folder
  done
  ${CREATE_RUNTIME_FOLDER}
  cat /proc/sys/kernel/random/uuid >${BOOT_ID}`;

export interface Machine {
  readonly name: string;
  /** The process ID of the shell that owns the namespaces. */
  readonly pid: number;
  /** The path on this host of a file in the machine. */
  readonly path: (inside: string) => string;
  /** Also creates the folder. Meant for /etc and /run: most other folders are shared with this host. */
  readonly writeFile: (inside: string, content: string) => Promise<void>;
  /** Runs a shell script, and resolves with its standard output. */
  readonly run: (script: string) => Promise<string>;
  readonly spawn: (command: readonly string[], options?: SpawnOptions) => ChildProcess;
  /** Freezes everything that `spawn()` started, like a paused virtual machine. */
  readonly pause: () => void;
  readonly resume: () => void;
  readonly isPaused: () => boolean;
  /** Kills everything that `spawn()` started. */
  readonly powerOff: () => Promise<void>;
  /** Clears /run and /dev/shm, and sets a new boot ID. */
  readonly reset: () => Promise<void>;
  readonly end: () => Promise<void>;
}

export async function startMachine(name: string): Promise<Machine> {
  const namespaces = ["--net", "--mount", "--uts", "--propagation=private"];
  const holder = spawn(["unshare", ...namespaces, "sh", "-ec", SET_UP, name], { stdio: ["ignore", "pipe", "pipe"] });
  const stdout = collect(holder.stdout);
  const stderr = collect(holder.stderr);
  await Promise.race([once(holder.stdout ?? holder, "data"), once(holder, "exit")]);
  if (stdout() === "") {
    throw new Error(`Cannot create network namespaces, which needs root and the right to mount: ${stderr().trim()}`);
  }
  const pid = Number(holder.pid);
  const enter = [...["nsenter", `--target=${pid}`, "--net", "--mount", "--uts"], `--wdns=${process.cwd()}`];
  const processes = new Set<ChildProcess>();
  let isPaused = false;
  const powerOff = async (): Promise<void> => {
    isPaused = false;
    // All are stopped first, because an exporter that outlived corosync for a moment would record a crash. That does not
    // reach into a container, so the last one to be started is also killed first.
    for (const child of processes) child.kill("SIGSTOP");
    await Promise.all([...processes].reverse().map(kill));
  };
  const path = (inside: string) => `/proc/${pid}/root${inside}`;
  function setPaused(wanted: boolean): void {
    isPaused = wanted;
    const signal = wanted ? "SIGSTOP" : "SIGCONT";
    // Each child leads a process group.
    for (const child of processes) process.kill(-Number(child.pid), signal);
  }
  return {
    name,
    pid,
    path,
    async writeFile(inside, content) {
      await mkdir(dirname(path(inside)), { recursive: true });
      await writeFile(path(inside), content);
    },
    run: (script) => run(script, enter),
    spawn(command, options) {
      const child = spawn([...enter, ...command], options);
      processes.add(child);
      child.once("exit", () => processes.delete(child));
      return child;
    },
    pause: () => setPaused(true),
    resume: () => setPaused(false),
    isPaused: () => isPaused,
    powerOff,
    async reset(): Promise<void> {
      await run(RESET, enter);
    },
    async end(): Promise<void> {
      await powerOff();
      await kill(holder);
    },
  };
}

/**
 * Runs a command as another user. Sets the parent death signal again, because changing the user clears it. The command may
 * read all files, because the checkout or Node.js can be in a folder that only root can enter, such as /root.
 */
export function asUser(uid: number): readonly string[] {
  const ids = [`--reuid=${uid}`, `--regid=${uid}`, "--clear-groups"];
  const access = "+dac_read_search";
  return [...["setpriv", ...ids, `--inh-caps=${access}`, `--ambient-caps=${access}`], "--pdeathsig=KILL"];
}
