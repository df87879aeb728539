#!/bin/sh
# `npm run test:debian`: runs `test:platform` on another Debian, with its own compiler, corosync, Node.js, Prometheus and
# Alertmanager: test-debian.sh RELEASE [COMMAND...]
# That Debian is kept in build/roots, with what was installed and built in it. It sees this checkout as /src.
set -eu
cd "$(dirname "$0")/.."

fail() {
  echo "error: $*" >&2
  exit 2
}

if [ "${1-}" != --inside ]; then
  case ${1-} in
    bookworm | trixie | testing) release=$1 ;;
    *) fail "release '${1-}': expected bookworm, trixie or testing, as in: npm run test:debian trixie" ;;
  esac
  shift
  [ $# -gt 0 ] || set -- npm run test:platform
  unshare --mount true 2>/dev/null || fail "running another Debian needs root, and the right to mount"

  sh scripts/bootstrap.sh debian
  root=$(sh test/packaging/root.sh "$release")
  # Two overlays must not write to the same folder.
  exec flock "$root.tests.lock" unshare --mount --pid --fork --kill-child sh scripts/test-debian.sh --inside "$root" "$@"
fi

root=$2
shift 2
checkout=$PWD
umask 022

# In an overlay, because the tests of the packages need this root without a compiler.
mkdir -p "$root.tests/changes" "$root.tests/work" "$root.tests/root" native/build
cd "$root.tests"
mount -t overlay overlay -o "lowerdir=$root,upperdir=changes,workdir=work" root
cd root
mount -t proc proc proc
mount --rbind /sys sys
mount --rbind /dev dev
for folder in dev/shm run tmp; do
  mount -t tmpfs tmpfs $folder
done

# apt reaches the mirror as this host does: by its names, through its proxy, and with its rule for the age of a mirror.
cp --remove-destination /etc/hosts /etc/resolv.conf etc/
apt-config dump Acquire::http Acquire::Check-Valid-Until >etc/apt/apt.conf.d/99host

# What was compiled on this host does not count there.
mkdir -p src var/cache/src/build var/cache/src/native/build
mount --bind "$checkout" src
for folder in build native/build; do
  mount --bind var/cache/src/$folder src/$folder
done

# Not chroot: a process that enters a machine of the lab would be back in the root of this host.
mkdir -p host
pivot_root . host
cd /src
umount --lazy /host

# This shell stays as process 1, and reaps what the tests leave behind.
# shellcheck disable=SC2016 # expanded by the inner shell
env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 TERM="${TERM-dumb}" TEST_STRICT="${TEST_STRICT-}" \
  http_proxy="${http_proxy-}" DEBIAN_FRONTEND=noninteractive sh -ec '
  echo "==> updating $(. /etc/os-release && echo "$PRETTY_NAME")" >&2
  { apt-get update && apt-get dist-upgrade -y && apt-get install -y --no-install-recommends git libnode-dev npm; } \
    >build/apt.log 2>&1 || { tail build/apt.log >&2; exit 1; }
  git config --system safe.directory /src
  sh scripts/bootstrap.sh monitoring
  dpkg-query --show corosync nodejs prometheus prometheus-alertmanager >&2
  exec "$@"' sh "$@"
