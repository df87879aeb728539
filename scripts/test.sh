#!/bin/sh
# `npm test`: everything that answers within minutes, as far as this machine can run it.
# `npm run test:unit` (--unit): those of them that need only Node.js.
# One file: node --import tsx --test test/quorum/apply.test.ts
set -eu
cd "$(dirname "$0")/.."

files=$(find test -name '*.test.ts' ! -name '*.browser.test.ts' ! -name '*.slow.test.ts' ! -path 'test/packaging/*' ! -path 'test/e2e/*' | sort)
kind=${1-}
[ "$kind" = --unit ] || files="test/e2e/*.test.ts $files"
# shellcheck disable=SC2086 # a list of files
set -- node --import tsx test/runner/main.ts 4 300 $files

if [ "$kind" = --unit ]; then
  sh scripts/bootstrap.sh none
  exec env TEST_UNIT=1 "$@"
fi

sh scripts/bootstrap.sh --try monitoring
sh scripts/lacks.sh lab >/dev/null || set -- sh scripts/privileged.sh "$@"

# The clusters of the end-to-end tests mostly wait, so the checks run beside them.
nice sh scripts/check.sh >build/check.log 2>&1 &
check=$!
status=0
: >build/summary.txt
TEST_SUMMARY=build/summary.txt "$@" || status=1
wait $check || {
  echo 'error: a check has failed, see above' >>build/check.log
  status=1
}
cat build/check.log build/summary.txt
exit $status
