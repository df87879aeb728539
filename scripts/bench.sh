#!/bin/sh
# `npm run bench`: measures on real clusters and writes docs/reference/performance.md; takes about an hour and 6 GB of memory.
# With names of parts (see test/bench/main.ts) it measures only those.
set -eu
cd "$(dirname "$0")/.."
sh scripts/bootstrap.sh bench
gcc -O2 -Wall -Wextra -o build/listener test/bench/listener.c -lvotequorum
gcc -O2 -Wall -Wextra -o build/cpu-time test/bench/cpu-time.c
# The environment that the packages give the exporter.
eval "$(grep '^ *export' packaging/start.sh)"
exec node --import tsx test/bench/main.ts "$@"
