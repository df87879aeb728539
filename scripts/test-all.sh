#!/bin/sh
# `npm run test:all`: what `npm test` leaves out: sanitizers, a browser, packages, and longer tests on real clusters.
set -eu
cd "$(dirname "$0")/.."
sh scripts/bootstrap.sh test-all

status=0
failures=build/failures.txt
: >$failures
run() {
  concurrency=$1
  shift
  TEST_FAILURES=$failures node --import tsx test/runner/main.ts "$concurrency" 1200 "$@" || status=1
}
sh scripts/test-sanitizers.sh >build/sanitizers.log 2>&1 &
sanitizers=$!
# shellcheck disable=SC2046 # a list of files
run 2 $(find test -name "*.slow.test.ts" -o -name "*.browser.test.ts" | sort)
wait $sanitizers || {
  echo '✖ the sanitizers: see build/sanitizers.log' >>$failures
  status=1
}
cat build/sanitizers.log
# After the tests that keep the processors busy, because a late token changes what a cluster reports.
incidents=test/e2e/all/incidents.test.ts
# The largest first, so that none runs alone at the end.
others=$(find test/e2e/all -name '*.test.ts' ! -path $incidents -exec ls -S {} +)
# shellcheck disable=SC2086 # a list of files
run 3 $others
# Alone, because its rules allow a node only four seconds to boot.
run 1 $incidents
# One after the other, because they build the same packages.
run 1 test/packaging/*.test.ts
# Otherwise the output would end with the success of the last run, also after an earlier one has failed.
cat $failures
exit $status
