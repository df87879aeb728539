#!/bin/sh
# Makes a Debian with systemd, corosync and Node.js in build/roots, once, and prints where: root.sh bookworm|trixie|testing
# With "bare" after the release it has none of them, like the base of an image.
set -eu
cd "$(dirname "$0")/../.."
root=$PWD/build/roots/$1
packages=ca-certificates,corosync,corosync-qnetd,nodejs,procps,rpm,systemd-sysv,wget
if [ "${2-}" = bare ]; then
  root=$root-bare
  packages=apt
fi
mkdir -p build/roots
exec 9>"$root.lock"
flock 9
if [ ! -d "$root" ]; then
  rm -rf --one-file-system "$root.new"
  debootstrap --variant=minbase --include=$packages "$1" "$root.new" >"$root.log" || {
    tail -n 5 "$root.log" >&2
    exit 1
  }
  mv "$root.new" "$root"
fi
echo "$root"
