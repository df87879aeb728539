#!/bin/sh
# `npm start` and `npm run lab`: installs and builds what it can, then starts the demo. See docs/lab.md.
set -eu
cd "$(dirname "$0")/.."

case " $* " in
  *' --help '* | *' --mode=recording '*) stage=none ;;
  *' --monitoring '*) stage='--try monitoring' ;;
  *' --mode=cluster '*) stage='--try lab' ;;
  *) if grep -q @votequorum /proc/net/unix; then stage='--try run'; else stage='--try lab'; fi ;;
esac
# shellcheck disable=SC2086 # a list of words
sh scripts/bootstrap.sh $stage
exec node --import tsx demo/main.ts "$@"
