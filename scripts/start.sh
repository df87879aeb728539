#!/bin/sh
# `npm start`: watches this host's corosync, or a private cluster when none runs here. Arguments are the exporter's flags.
set -eu
cd "$(dirname "$0")/.."

# Unlike the process list, this shows only a corosync in our own network namespace.
if grep -q '@votequorum' /proc/net/unix; then
  sh scripts/bootstrap.sh run
  echo '==> watching the corosync of this host, by default at http://localhost:10064' >&2
  exec packaging/start.sh --journal.path=build/journal.jsonl "$@"
fi
echo '==> corosync is not running on this host: starting a demo cluster of three nodes' >&2
exec sh scripts/lab.sh -- "$@"
