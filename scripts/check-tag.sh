#!/bin/sh
# Fails unless a release's tag names the version in package.json, which is the one that the packages get: check-tag.sh TAG
set -eu
cd "$(dirname "$0")/.."
expected=v$(node --print 'require("./package.json").version')
[ "${1-}" = "$expected" ] || {
  echo "error: tag '${1-}': expected $expected, as in package.json. Delete the tag, or change the version and tag again" >&2
  exit 1
}
