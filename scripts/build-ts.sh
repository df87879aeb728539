#!/bin/sh
# Compiles src/ to dist/, and renders the docs that the exporter serves. Types are checked by `npm run check`.
set -eu
cd "$(dirname "$0")/.."

# Packages that were added since the last build. An installed package has no lock file.
if [ -n "$(find package-lock.json -newer node_modules/.package-lock.json 2>/dev/null)" ]; then
  npm install --ignore-scripts --silent
  touch node_modules/.package-lock.json
fi

PATH=$PWD/node_modules/.bin:$PATH
tsc -p src --noCheck --types null
# What remains of a source file that was moved or deleted must not get into a package.
find dist -name '*.js.map' | while read -r map; do
  module=${map%.js.map}
  [ -e "src/${module#dist/}.ts" ] || rm -f "$map" "$module.js"
done
# Not the revision of another repository that this folder happens to be in.
git --git-dir=.git describe --always --dirty --exclude='*' >dist/revision 2>/dev/null || rm dist/revision
cp src/service/http/*.js dist/service/http/
cp src/service/pages/*.js src/service/pages/*.css dist/service/pages/
# All three files, because the compiler leaves out what it finds by itself in a folder called node_modules.
tsc scripts/docs.ts src/service/pages/html.ts src/service/pages/layout.ts --noCheck --noResolve --ignoreConfig --target es2023 --module nodenext \
  --rewriteRelativeImportExtensions --rootDir . --outDir build/docs
node build/docs/scripts/docs.js
