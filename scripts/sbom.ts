// sbom.ts FOLDER VERSION: prints a CycloneDX document of what the packages bundle, whose program is in FOLDER.
// Not `npm sbom`, which the npm of Debian 13 lacks.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";

/** Only headers, which are compiled into the addons. */
const COMPILED_IN = "node_modules/node-addon-api";

const Project = v.object({ name: v.string(), license: v.string() });
const Dependency = v.object({
  version: v.string(),
  license: v.string(),
  integrity: v.pipe(v.string(), v.startsWith("sha512-")),
});
const LockFile = v.object({ packages: v.record(v.string(), v.unknown()) });

function component(path: string, entry: unknown): object {
  const { version, license, integrity } = v.parse(Dependency, entry);
  const name = path.replace(/^.*node_modules\//, "");
  const digest = Buffer.from(integrity.replace("sha512-", ""), "base64");
  return {
    type: "library",
    "bom-ref": path,
    name,
    version,
    purl: `pkg:npm/${name.replace("@", "%40")}@${version}`,
    licenses: [{ expression: license }],
    // Of the tarball in the registry.
    hashes: [{ alg: "SHA-512", content: digest.toString("hex") }],
  };
}

const [folder, version] = v.parse(v.tuple([v.string(), v.string()]), process.argv.slice(2));
const { packages } = v.parse(LockFile, JSON.parse(readFileSync("package-lock.json", "utf8")));
const { "": project, ...dependencies } = packages;
const { name, license } = v.parse(Project, project);

const sbom = {
  bomFormat: "CycloneDX",
  specVersion: "1.5",
  version: 1,
  metadata: { component: { type: "application", name, version, licenses: [{ expression: license }] } },
  components: Object.entries(dependencies)
    .filter(([path]) => path === COMPILED_IN || existsSync(join(folder, path)))
    .map(([path, entry]) => component(path, entry)),
};
console.log(JSON.stringify(sbom, undefined, 2));
