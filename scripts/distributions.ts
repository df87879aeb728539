// distributions.ts ADDON...: prints the distributions of docs/platforms.md that can load these addons.
// Fails if they were built on Debian 12 and one cannot, because that build is the one for all of them.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** The newest symbol version that each library provides, such as "3.4.29" for GLIBCXX_3.4.29. */
type Versions = Readonly<Record<"GLIBC" | "GLIBCXX" | "CXXABI", string>>;

const LIBSTDCXX_11 = { GLIBCXX: "3.4.29", CXXABI: "1.3.13" };
const LIBSTDCXX_12 = { GLIBCXX: "3.4.30", CXXABI: "1.3.13" };
const LIBSTDCXX_13 = { GLIBCXX: "3.4.32", CXXABI: "1.3.14" };
const LIBSTDCXX_14 = { GLIBCXX: "3.4.33", CXXABI: "1.3.15" };

const DISTRIBUTIONS: readonly (Versions & { readonly name: string })[] = [
  { name: "RHEL 9", GLIBC: "2.34", ...LIBSTDCXX_11 },
  { name: "Debian 12", GLIBC: "2.36", ...LIBSTDCXX_12 },
  { name: "Proxmox VE 8", GLIBC: "2.36", ...LIBSTDCXX_12 },
  { name: "SLES 15 SP6", GLIBC: "2.38", ...LIBSTDCXX_13 },
  { name: "Ubuntu 24.04", GLIBC: "2.39", ...LIBSTDCXX_14 },
  { name: "RHEL 10", GLIBC: "2.39", ...LIBSTDCXX_14 },
  { name: "SLES 16", GLIBC: "2.40", ...LIBSTDCXX_14 },
  { name: "Debian 13", GLIBC: "2.41", ...LIBSTDCXX_14 },
  { name: "Proxmox VE 9", GLIBC: "2.41", ...LIBSTDCXX_14 },
];

/** A version that an addon needs. The dynamic linker and rpm both refuse it without. */
interface Requirement {
  readonly addon: string;
  readonly family: keyof Versions;
  readonly version: string;
}

function objdump(...args: readonly string[]): string {
  return execFileSync("objdump", args, { encoding: "utf8" });
}

function requirementsOf(addon: string): readonly Requirement[] {
  const headers = objdump("--private-headers", addon);
  return (["GLIBC", "GLIBCXX", "CXXABI"] as const).flatMap((family) => {
    const versions = headers.match(new RegExp(`(?<= ${family}_)\\S+`, "g"));
    return (versions ?? []).map((version) => ({ addon, family, version }));
  });
}

/** Letters sort after digits, so no distribution is promised a version such as GLIBC_ABI_DT_RELR. */
function isMet({ family, version }: Requirement, provided: Versions): boolean {
  return version.localeCompare(provided[family], "en", { numeric: true }) <= 0;
}

function describe({ addon, family, version }: Requirement): string {
  const name = `${family}_${version}`;
  const symbols = objdump("--dynamic-syms", "--demangle", addon)
    .split("\n")
    .flatMap((line) => line.split(`(${name})`).slice(1))
    .map((symbol) => symbol.trim());
  return `${addon} needs ${name} for ${symbols.join(", ")}`;
}

function isDebian12(): boolean {
  return readFileSync("/etc/os-release", "utf8").includes("VERSION_CODENAME=bookworm");
}

const requirements = process.argv.slice(2).flatMap(requirementsOf);
const served = DISTRIBUTIONS.filter((distribution) =>
  requirements.every((requirement) => isMet(requirement, distribution)),
);
const unserved = DISTRIBUTIONS.filter((each) => !served.includes(each));
const names = (distributions: typeof DISTRIBUTIONS) => distributions.map(({ name }) => name).join(", ");

if (unserved.length === 0) {
  console.log(`The packages are for ${names(served)}.`);
} else if (isDebian12()) {
  const unmet = requirements.filter((requirement) =>
    unserved.some((distribution) => !isMet(requirement, distribution)),
  );
  console.error(`error: the packages would not install on ${names(unserved)}. Do without these symbols in native/:`);
  for (const requirement of unmet) console.error(`  ${describe(requirement)}`);
  process.exitCode = 1;
} else {
  console.log(
    `The packages are for ${names(served) || "this distribution"}. For ${names(unserved)}, build them on Debian 12.`,
  );
}
