#!/bin/sh
# `npm run chains`: records random chains of faults on real clusters. test/chains/record-main.ts lists the arguments.
set -eu
cd "$(dirname "$0")/.."
sh scripts/bootstrap.sh lab
exec node --import tsx test/chains/record-main.ts "$@"
