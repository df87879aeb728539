#!/bin/sh
# What can be checked without running anything. Goes on after a failure, so that one run shows all.
set -u
cd "$(dirname "$0")/.." || exit 1

status=0
check() {
  echo "==> check: $*" >&2
  "$@" || status=1
}
check npx --no-install prettier --check --log-level warn .
check npm run --silent typecheck
check npm run --silent lint
check npx --no-install tsx scripts/generate.ts --check
# Addresses of a registry do not belong in the lock file.
check sh -c '! grep -n "\"resolved\"" package-lock.json'
if command -v clang-format >/dev/null; then
  check clang-format --dry-run -Werror native/*.cc native/*.h
fi
if command -v shellcheck >/dev/null; then
  check shellcheck .ci/run scripts/*.sh packaging/*.sh packaging/molly-guard
fi
exit $status
