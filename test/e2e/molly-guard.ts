// Debian's molly-guard with packaging/molly-guard, on a node of the lab. A harmless command replaces `reboot`.
import { execFileSync } from "node:child_process";
import type { TestContext } from "node:test";
import type { ClusterNode } from "../../lab/cluster.ts";
import { launchCommand } from "../../lab/launcher.ts";
import { folderOf } from "../helpers/folder.ts";

/** Runs a shell command in which `$REBOOT` is guarded. Resolves with its output, and its exit code if that is not 0. */
type GuardedShell = (command: string) => Promise<string>;

/** script(1) runs a command in a terminal. */
export const IN_TERMINAL = "script -qec $REBOOT /dev/null";

export function installMollyGuard(t: TestContext, node: ClusterNode): GuardedShell {
  const folder = folderOf(t, {
    reboot: '#!/bin/sh\necho "The host reboots"\n',
    command: `#!/bin/sh\nexec ${launchCommand().join(" ")} "$@"\n`,
    // $PATIENCE replaces the 60 seconds for a reply.
    timeout: '#!/bin/bash\nexec /usr/bin/timeout "${@/#60/${PATIENCE:-60}}"\n',
  });
  execFileSync("sh", ["-ec", "apt-get download molly-guard; dpkg -x *.deb ."], { cwd: folder, stdio: "ignore" });
  // The node has its own /etc. An overlay in a mount namespace keeps the rest off this host.
  const setUp = `
    mount -t tmpfs tmpfs /mnt
    mkdir /mnt/upper /mnt/work /mnt/bin
    mount -t overlay overlay /usr -o lowerdir=/usr,upperdir=/mnt/upper,workdir=/mnt/work
    install -D packaging/molly-guard /etc/molly-guard/run.d/40-votequorum-exporter
    install -D "$(find ${folder} -path '*/lib/molly-guard/molly-guard')" /usr/lib/molly-guard/molly-guard
    # Where versions 0.7 and 0.8 expect the real command.
    install ${folder}/reboot /usr/lib/molly-guard/reboot
    install ${folder}/reboot /usr/sbin/reboot.no-molly-guard
    install ${folder}/command /mnt/bin/votequorum-exporter
    install ${folder}/timeout /mnt/bin/timeout
    export PATH=/mnt/bin:$PATH REBOOT=/mnt/bin/reboot
    ln -s /usr/lib/molly-guard/molly-guard $REBOOT`;
  return (command) => {
    const script = `${setUp}\n${command} || echo "exit code $?"`;
    return node.run(`unshare --mount sh -ec '${script.replaceAll("'", `'\\''`)}'`);
  };
}
