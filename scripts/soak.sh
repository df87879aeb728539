#!/bin/sh
# `npm run soak`: random faults on a real cluster. test/soak/main.ts lists the arguments.
set -eu
cd "$(dirname "$0")/.."
sh scripts/bootstrap.sh lab
exec node --import tsx test/soak/main.ts "$@"
