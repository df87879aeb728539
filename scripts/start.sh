#!/bin/sh
# `npm start` and `npm run lab`: installs and builds what it can, then starts the demo. See docs/contribute/testing.md.
set -eu
cd "$(dirname "$0")/.."

# The command line decides which system packages are needed, and reading it needs the npm packages.
sh scripts/bootstrap.sh none
stage=$(node --import tsx demo/stage.ts "$@")
[ "$stage" = none ] || sh scripts/bootstrap.sh --try "$stage"
exec node --import tsx demo/main.ts "$@"
