// Imitates containers with namespaces. They share the network and /dev/shm of their node.

/** Without --fork, the shell stays outside the new namespace, where it can pass SIGTERM on. Its child is process 1. */
const RUN_AS_FIRST_PROCESS = `
  setpriv --pdeathsig KILL "$@" &
  trap 'kill $!; wait $!; exit $?' TERM
  wait $!`;

/** A character device 0:0 hides the file of that name in the lower layers of an overlay. */
const HIDE_COROSYNC = `
  mount -t tmpfs tmpfs /run
  mkdir /run/hidden /run/votequorum-exporter
  mknod /run/hidden/corosync c 0 0
  mount -t overlay -o lowerdir=/run/hidden:/usr/sbin overlay /usr/sbin
  mount -t tmpfs tmpfs /etc/corosync
  exec env container=oci "$@"`;

/** Runs a command with the same process ID at each start. Its service can be stopped and killed, but not frozen. */
export const IN_PID_NAMESPACE: readonly string[] = ["unshare", "--pid", "sh", "-c", RUN_AS_FIRST_PROCESS, "sh"];

/** Runs the exporter as its image does: without a view of corosync's process, program, configuration and PID file. */
export const AS_IN_IMAGE: readonly string[] = [
  "unshare",
  "--mount",
  "sh",
  "-ec",
  HIDE_COROSYNC,
  "sh",
  ...IN_PID_NAMESPACE,
];
