// One real corosync on 127.0.0.1, for root without namespaces. It loses quorum when it expects more votes than its own.
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PROGRAM_COMMANDS } from "../lab/commands.ts";
import { launchCommand } from "../lab/launcher.ts";
import { outcomeOf, run, spawn } from "../lab/process.ts";
import { createService } from "../lab/service.ts";
import { controlSocketPath } from "../src/config/control-socket.ts";
import { temporaryFolder } from "./folder.ts";
import type { Options } from "./options.ts";
import { startPhone } from "./phone.ts";
import { freeAddress, listenFlag, urlOf } from "./ports.ts";
import { prompt, say } from "./prompt.ts";

const TOUR = `Open the page, then type these commands one at a time.
  status     it has quorum, with a WARNING that a single node tolerates no failure
  expect 3   corosync expects 3 votes, has only its own, and loses quorum
  expect 1   it has quorum again
  why        what happened?
Metrics are at /metrics. "exit" or Ctrl-C stops the demo.
`;

export async function runLoopback({ flags, page, scheme }: Options): Promise<void> {
  const host = { name: "this host", spawn };
  const folder = temporaryFolder();
  const env = { STATE_DIRECTORY: folder, RUNTIME_DIRECTORY: folder };
  const program = launchCommand({ env });
  const address = await freeAddress(page);
  const file = join(folder, "corosync.conf");
  await writeFile(file, corosyncConf(folder));
  const corosync = createService(
    host,
    // Only a clean stop removes its files in /run and /dev/shm. It gets SIGTERM once the demo has ended, and then logs to
    // a pipe that nobody reads, so it has to survive SIGPIPE.
    ["setpriv", "--pdeathsig=TERM", "sh", "-c", 'trap "" PIPE; exec "$@"', "sh", "corosync", "-f", "-c", file],
    async () => (await run(`${isOurs(folder)}; corosync-quorumtool -s`)) !== "",
    "corosync",
  );
  const exporter = createService(
    host,
    [...program, listenFlag(address), await startPhone("127.0.0.1"), ...flags],
    () => Promise.resolve(existsSync(controlSocketPath(env))),
    "votequorum-exporter",
  );
  try {
    await corosync.start();
    await exporter.start();
  } catch (error) {
    for (const service of [exporter, corosync]) {
      if (service.pid !== undefined) await service.stop();
    }
    throw error;
  }
  say(`\nA real corosync is running, with an exporter at ${urlOf(scheme, address)}\n\n${TOUR}`);

  void prompt(TOUR, async (line) => {
    const words = line.replace(/^(sudo\s+)?votequorum-exporter\s+/, "").split(/\s+/);
    const [command = "", argument = ""] = words;
    if (command === "expect") return expectVotes(argument, folder);
    if (!PROGRAM_COMMANDS.includes(command)) return `Unknown command "${command}".\n\n${TOUR}`;
    const { stdout, stderr } = await outcomeOf(spawn([...program, ...words]));
    return stdout + stderr;
  });
}

async function expectVotes(votes: string, folder: string): Promise<string> {
  if (!/^[1-9]\d?$/.test(votes)) return `expect "${votes}": expected 1 to 99`;
  // corosync-quorumtool refuses a number that costs quorum, and the key alone does not lower it.
  await run(`${isOurs(folder)}
    corosync-cmapctl -s quorum.expected_votes u32 ${votes}
    [ ${votes} != 1 ] || corosync-quorumtool -e 1`);
  return "";
}

/** A shell command that fails if corosync's tools would reach another corosync. */
function isOurs(folder: string): string {
  return `corosync-cmapctl -g system.state_dir | grep -qF '${folder}'`;
}

function corosyncConf(folder: string): string {
  return `totem {
  version: 2
  cluster_name: demo
}
system {
  state_dir: ${folder}
  sched_rr: no
  move_to_root_cgroup: no
  allow_knet_handle_fallback: yes
}
logging {
  to_syslog: no
}
quorum {
  provider: corosync_votequorum
}
nodelist {
  node {
    nodeid: 1
    name: node1
    ring0_addr: 127.0.0.1
  }
}
`;
}
