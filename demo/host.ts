// The exporter on the corosync that runs on this host.
import { launchCommand } from "../lab/launcher.ts";
import { spawn } from "../lab/process.ts";
import { temporaryFolder } from "./folder.ts";
import type { Options } from "./options.ts";
import { freeAddress, listenFlag, urlOf } from "./ports.ts";
import { say } from "./prompt.ts";

export async function watchHost({ flags, listenFlags, scheme, page }: Options): Promise<void> {
  const args = [...flags, ...listenFlags];
  if (listenFlags.length === 0) {
    const address = await freeAddress({ ...page, host: "" });
    args.push(listenFlag(address));
    say(`The status page is at ${urlOf(scheme, address)}, the metrics at /metrics. Ctrl-C stops it.`);
  }
  // An installed exporter keeps its journal and its socket.
  const env = { STATE_DIRECTORY: "build", RUNTIME_DIRECTORY: temporaryFolder() };
  // A clean stop, because the next start continues the journal.
  const wrapper = ["setpriv", "--pdeathsig=TERM"];
  spawn([...launchCommand({ env, wrapper }), ...args], { stdio: ["ignore", "inherit", "inherit"] }).on("exit", (code) =>
    process.exit(code ?? 1),
  );
}
