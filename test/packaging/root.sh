#!/bin/sh
# Makes a Debian with systemd, corosync and Node.js in build/roots, once, and prints where: root.sh bookworm|trixie|testing
set -eu
cd "$(dirname "$0")/../.."
root=$PWD/build/roots/$1
mkdir -p build/roots
exec 9>"$root.lock"
flock 9
if [ ! -d "$root" ]; then
  rm -rf --one-file-system "$root.new"
  packages=ca-certificates,corosync,corosync-qnetd,nodejs,procps,systemd-sysv,wget
  debootstrap --variant=minbase --include=$packages "$1" "$root.new" >"build/roots/$1.log" || {
    tail -n 5 "build/roots/$1.log" >&2
    exit 1
  }
  mv "$root.new" "$root"
fi
echo "$root"
