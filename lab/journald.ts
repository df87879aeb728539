// A real journald on a node, with a log that survives `powerOff()`.
import type { Machine } from "./machine.ts";
import { createService, type Service } from "./service.ts";

// The node gets its own /dev for the sake of /dev/log. That also hides this host's kernel log and watchdog.
const SET_UP = `
  mkdir /run/dev
  mount -t tmpfs -o mode=755 tmpfs /run/dev
  cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr /run/dev
  ln -s /run/systemd/journal/dev-log /run/dev/log
  mkdir /run/dev/shm
  mount --bind /dev/shm /run/dev/shm
  mount --move /run/dev /dev
  tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
  mkdir /var/log/journal
  printf '[Journal]\\nReadKMsg=no\\nAudit=\\nForwardToWall=no\\n' >/etc/systemd/journald.conf`;

/** Start it after each boot. */
export async function installJournald(machine: Machine): Promise<Service> {
  await machine.run(SET_UP);
  return createService(machine, ["/lib/systemd/systemd-journald"], async () => {
    await machine.run("journalctl --flush");
    return true;
  });
}
