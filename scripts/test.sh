#!/bin/sh
# `npm test`: everything that answers within minutes, as far as this machine can run it.
# `npm run test:unit` (--unit): the quick ones that need only Node.js.
# One file: node --import tsx --test test/state/quorum/apply.test.ts
set -eu
cd "$(dirname "$0")/.."

files=$(find test -name '*.test.ts' ! -name '*.browser.test.ts' ! -name '*.slow.test.ts' ! -path 'test/packaging/*' ! -path 'test/e2e/*' | sort)
runner='node --import tsx test/runner/main.ts 4 300'

if [ "${1-}" = --unit ]; then
  sh scripts/bootstrap.sh none
  # These use real disks, sockets and processes, and wait for their timeouts.
  files=$(echo "$files" | grep -vE '^test/(commands/[^/]*$|service/http/|journal/|net/|process/)|-failures\.test')
  # shellcheck disable=SC2086 # lists of words
  exec env TEST_UNIT=1 $runner $files
fi

sh scripts/bootstrap.sh --try monitoring
sh scripts/lacks.sh lab >/dev/null || runner="sh scripts/privileged.sh $runner"

# The clusters of the end-to-end tests mostly wait, so the checks run beside them.
nice sh scripts/check.sh >build/check.log 2>&1 &
check=$!
status=0
: >build/summary.txt
# shellcheck disable=SC2086 # lists of words
TEST_SUMMARY=build/summary.txt $runner test/e2e/*.test.ts $files || status=1
wait $check || {
  echo 'error: a check has failed, see above' >>build/check.log
  status=1
}
cat build/check.log build/summary.txt
exit $status
