#!/bin/sh
# Runs a command with the rights that the lab needs: root runs it as it is, anybody else as the root of a user namespace.
# That has a network of its own, and no more rights on this host than the user.
set -eu
PATH=$PATH:/usr/sbin:/sbin
[ "$(id -u)" -ne 0 ] || exec "$@"

# The machines of the lab change their /etc in an overlay, which cannot copy files of the real root.
# shellcheck disable=SC2016 # expanded by the inner shell
exec unshare --map-root-user --net --mount sh -ec '
  mount -t tmpfs tmpfs /dev/shm
  cp -R /etc/. /dev/shm 2>/dev/null || true
  mount --no-mtab --move /dev/shm /etc
  if command -v ip >/dev/null; then ip link set lo up; fi
  exec "$@"' sh "$@"
