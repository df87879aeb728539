#!/bin/sh
# Prints the path of the oldest Node.js that the packages accept: $OLDEST_NODE, or conda-forge's build in build/.
set -eu
cd "$(dirname "$0")/.."

version=$(sed -n 's/^Depends: nodejs (>= \([0-9.]*\)).*/\1/p' packaging/deb/control)
exec sh scripts/find-node.sh "$version" OLDEST_NODE
