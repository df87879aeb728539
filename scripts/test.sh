#!/bin/sh
# `npm test`: everything that answers within minutes. One file: node --import tsx --test test/quorum/apply.test.ts
set -eu
cd "$(dirname "$0")/.."
[ "$(id -u)" -eq 0 ] || {
  echo "error: the tests run corosync in network namespaces, which needs root" >&2
  exit 1
}
sh scripts/bootstrap.sh monitoring

# The clusters of the end-to-end tests mostly wait, so the checks run beside them.
sh scripts/check.sh >build/check.log 2>&1 &
check=$!
status=0
others=$(find test -name '*.test.ts' ! -name '*.browser.test.ts' ! -name '*.slow.test.ts' ! -path 'test/packaging/*' ! -path 'test/e2e/*')
# shellcheck disable=SC2086 # a list of files
node --import tsx --test --test-force-exit --test-timeout=240000 --test-concurrency=4 --test-reporter=spec \
  test/e2e/*.test.ts $others || status=1
wait $check || status=1
cat build/check.log >&2
exit $status
