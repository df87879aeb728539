#!/bin/sh
# Prints the path of libstdc++ 11, which RHEL 9 has: $OLDEST_LIBSTDCXX, or conda-forge's build in build/.
set -eu
cd "$(dirname "$0")/.."

prefix=$PWD/build/libstdcxx-11
library=${OLDEST_LIBSTDCXX:-$prefix/lib/libstdc++.so.6}

if [ -z "${OLDEST_LIBSTDCXX-}" ] && [ ! -e "$library" ] && command -v micromamba >/dev/null; then
  echo "==> installing libstdc++ 11 in $prefix" >&2
  micromamba create --quiet --yes --prefix "$prefix" --channel conda-forge libstdcxx-ng=11 >&2
fi
# Its newest symbols, and the first of libstdc++ 12.
if ! grep -qsF GLIBCXX_3.4.29 "$library" || grep -qF GLIBCXX_3.4.30 "$library"; then
  echo "error: the tests need libstdc++ 11: set OLDEST_LIBSTDCXX to the path of its libstdc++.so.6, or install micromamba" >&2
  exit 1
fi
realpath "$library"
