// Compiles each test file into one module with all that it imports from this repository. Such a bundle starts in a third
// of the time that tsx needs, and starting is most of the time of a unit test.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";

/** The path of each test file in the repository, by the absolute path of the file that Node.js runs for it. */
export type TestPrograms = ReadonlyMap<string, string>;

/** Modules find files relative to their own URL, which in a bundle would be that of the test. */
const keepModuleUrls: Plugin = {
  name: "keep-module-urls",
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path))),
      loader: "ts",
    }));
  },
};

/** Writes FOLDER/test/NAME.test.js for test/NAME.test.ts. The folder has to be in the repository, for its packages. */
export async function bundleTests(tests: readonly string[], folder: string): Promise<TestPrograms> {
  await build({
    entryPoints: [...tests],
    bundle: true,
    packages: "external",
    platform: "node",
    target: "node20",
    format: "esm",
    sourcemap: true,
    sourcesContent: false,
    outbase: ".",
    outdir: folder,
    plugins: [keepModuleUrls],
  });
  return new Map(tests.map((test) => [resolve(folder, test.replace(/\.ts$/, ".js")), test]));
}
