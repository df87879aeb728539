#!/bin/sh
# find-node.sh VERSION VARIABLE: prints the path of that Node.js, which is the value of the environment variable, or else
# conda-forge's build in build/.
set -eu
cd "$(dirname "$0")/.."

version=$1
variable=$2
given=$(printenv "$variable" || true)
prefix=$PWD/build/node-$version
node=${given:-$prefix/bin/node}

if [ -z "$given" ] && [ ! -x "$node" ] && command -v micromamba >/dev/null; then
  echo "==> installing Node.js $version in $prefix" >&2
  micromamba create --quiet --yes --prefix "$prefix" --channel conda-forge "nodejs=$version" >&2
fi
case $("$node" --version 2>/dev/null) in
  "v${version%%.*}."*) echo "$node" ;;
  *)
    echo "error: the tests need Node.js $version: set $variable to the path of its node, or install micromamba" >&2
    exit 1
    ;;
esac
