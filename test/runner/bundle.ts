// bundle.ts ESBUILD TEST…: writes a bundle NAME.test.js beside each test. mutate.ts runs this in Stryker's sandbox,
// because each change starts the tests anew, and a bundle starts in a third of the time that tsx needs.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import type * as Esbuild from "esbuild";

const [esbuildFolder = "", ...tests] = process.argv.slice(2);
const esbuild = createRequire(import.meta.url)(esbuildFolder) as typeof Esbuild;

/** Modules find files relative to their own URL, which in a bundle would be that of the test. */
const keepModuleUrls: Esbuild.Plugin = {
  name: "keep-module-urls",
  setup(build) {
    build.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path))),
      loader: "ts",
    }));
  },
};

await esbuild.build({
  entryPoints: tests,
  bundle: true,
  packages: "external",
  platform: "node",
  target: "node20",
  format: "esm",
  outbase: "test",
  outdir: "test",
  plugins: [keepModuleUrls],
});
