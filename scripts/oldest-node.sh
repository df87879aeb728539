#!/bin/sh
# Prints the path of the oldest Node.js that the packages accept: $OLDEST_NODE, or conda-forge's build in build/.
set -eu
cd "$(dirname "$0")/.."

version=$(sed -n 's/^Depends: nodejs (>= \([0-9.]*\)).*/\1/p' packaging/deb/control)
prefix=$PWD/build/node-$version
node=${OLDEST_NODE:-$prefix/bin/node}

if [ -z "${OLDEST_NODE-}" ] && [ ! -x "$node" ] && command -v micromamba >/dev/null; then
  echo "==> installing Node.js $version in $prefix" >&2
  micromamba create --quiet --yes --prefix "$prefix" --channel conda-forge "nodejs=$version" >&2
fi
case $("$node" --version 2>/dev/null) in
  "v${version%%.*}."*) echo "$node" ;;
  *)
    echo "error: the tests need Node.js $version: set OLDEST_NODE to the path of its node, or install micromamba" >&2
    exit 1
    ;;
esac
