#!/bin/sh
# `npm run test:all`: what `npm test` leaves out: sanitizers, a browser, packages, and longer tests on real clusters.
set -eu
cd "$(dirname "$0")/.."
sh scripts/bootstrap.sh test-all

status=0
run() {
  node --import tsx --test --test-force-exit --test-timeout=1200000 --test-reporter=spec "$@" || status=1
}
sh scripts/test-sanitizers.sh || status=1
# Again, as all of its tools are there now.
sh scripts/check.sh >build/check.log 2>&1 &
check=$!
run --test-concurrency=2 test/*/*.slow.test.ts test/*/*.browser.test.ts
wait $check || status=1
cat build/check.log >&2
# After the tests that keep the processors busy, because a late token changes what a cluster reports.
incidents=test/e2e/all/incidents.test.ts
others=$(find test/e2e/all -name '*.test.ts' ! -path $incidents)
# shellcheck disable=SC2086 # a list of files
run --test-concurrency=3 $others
# Alone, because its rules allow a node only four seconds to boot.
run $incidents
# One after the other, because they build the same packages.
run --test-concurrency=1 test/packaging/*.test.ts
exit $status
