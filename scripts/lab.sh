#!/bin/sh
# `npm run lab`: a private corosync cluster to play with; see `npm run lab -- --help`.
set -eu
cd "$(dirname "$0")/.."

fail() {
  echo "error: $* Nothing was installed or built." >&2
  exit 1
}

[ "$(id -u)" -eq 0 ] ||
  fail 'The demo cluster needs root to create network namespaces. Run this command again as root.'
unshare --net --mount mount -t tmpfs tmpfs /run 2>/dev/null ||
  fail 'The demo cluster needs network and mount namespaces, which are not permitted here. Use a virtual machine or a privileged container.'

case " $* " in
  *' --monitoring '*) sh scripts/bootstrap.sh monitoring ;;
  *) sh scripts/bootstrap.sh lab ;;
esac
exec node --import tsx lab/main.ts "$@"
