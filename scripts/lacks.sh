#!/bin/sh
# lacks.sh NEED...: prints the first thing that this machine lacks for them. Fails if it lacks nothing.
set -eu
cd "$(dirname "$0")/.."
PATH=$PATH:/usr/sbin:/sbin:/lib/systemd

lack() {
  echo "$1"
  exit 0
}

programs() {
  for program; do
    command -v "$program" >/dev/null || lack "$program"
  done
}

# Running or not. Pacemaker and pmxcfs would connect to any corosync that appears, and trust its quorum.
has_corosync() {
  ! grep -q '@cmap' /proc/net/unix || return 0
  # Debian's example has only a loopback address.
  grep -sE '^\s*(ring[0-9]_addr|bindnetaddr)\s*:' /etc/corosync/corosync.conf | grep -qvE ':\s*127\.'
}

probe() {
  case $1 in
    # Not the root of a user namespace, who cannot become another user.
    root) { [ "$(id -u)" -eq 0 ] && setpriv --reuid=65534 true 2>/dev/null; } || lack root ;;
    namespaces) sh scripts/privileged.sh unshare --net --mount mount -t tmpfs tmpfs /run 2>/dev/null || lack namespaces ;;
    # The native addons, and the tools that build them.
    addon)
      programs g++ make python3
      [ -e /usr/include/corosync/votequorum.h ] || lack "corosync's headers"
      for addon in votequorum cmap process; do
        [ -e native/build/Release/$addon.node ] || lack 'the native addons'
      done
      ;;
    # Real clusters in namespaces.
    lab)
      probe namespaces
      programs corosync corosync-qnetd corosync-qdevice ip nft
      probe addon
      ;;
    host)
      # Unlike the process list, this shows only a corosync in our own network namespace.
      grep -q '@votequorum' /proc/net/unix || lack 'a running corosync'
      [ "$(id -u)" -eq 0 ] || ! timeout -s KILL 1 corosync-cmapctl -g totem.version 2>&1 | grep -q CS_ERR_ACCESS ||
        lack 'root, or access to its corosync'
      ;;
    # The right to run a corosync outside of namespaces.
    loopback)
      [ "$(id -u)" -eq 0 ] || lack root
      ! has_corosync || lack 'a host without a cluster of its own'
      ;;
    # One real corosync, in namespaces or not.
    corosync)
      [ -z "$(probe lab)" ] || probe loopback
      programs corosync
      probe addon
      ;;
    prometheus) programs prometheus promtool prometheus-alertmanager amtool ;;
    journal-remote) programs journalctl systemd-journal-remote ;;
    openssl) programs openssl ;;
    *) lack "a probe for $1 in scripts/lacks.sh" ;;
  esac
}

for need; do
  probe "$need"
done
exit 1
