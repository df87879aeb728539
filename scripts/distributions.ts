// distributions.ts DEPENDS ADDON...: prints the distributions of docs/platforms.md that can load these addons, and whose
// corosync meets DEPENDS, the field of the .deb.
// Fails if they were built on Debian 12 and one cannot load them, because that build is the one for all of them.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** The newest symbol version that each library provides, such as "3.4.29" for GLIBCXX_3.4.29. */
type Versions = Readonly<Record<"GLIBC" | "GLIBCXX" | "CXXABI", string>>;

const LIBSTDCXX_11 = { GLIBCXX: "3.4.29", CXXABI: "1.3.13" };
const LIBSTDCXX_12 = { GLIBCXX: "3.4.30", CXXABI: "1.3.13" };
const LIBSTDCXX_13 = { GLIBCXX: "3.4.32", CXXABI: "1.3.14" };
const LIBSTDCXX_14 = { GLIBCXX: "3.4.33", CXXABI: "1.3.15" };

interface Distribution extends Versions {
  readonly name: string;
  /** Only where the .deb is installed, because the .rpm asks for no version of corosync's libraries. */
  readonly corosync?: string;
}

const DISTRIBUTIONS: readonly Distribution[] = [
  { name: "RHEL 9", GLIBC: "2.34", ...LIBSTDCXX_11 },
  { name: "Debian 12", corosync: "3.1.7", GLIBC: "2.36", ...LIBSTDCXX_12 },
  { name: "Proxmox VE 8", corosync: "3.1.7", GLIBC: "2.36", ...LIBSTDCXX_12 },
  { name: "SLES 15 SP6", GLIBC: "2.38", ...LIBSTDCXX_13 },
  { name: "Ubuntu 24.04", corosync: "3.1.7", GLIBC: "2.39", ...LIBSTDCXX_14 },
  { name: "RHEL 10", GLIBC: "2.39", ...LIBSTDCXX_14 },
  { name: "SLES 16", GLIBC: "2.40", ...LIBSTDCXX_14 },
  { name: "Debian 13", corosync: "3.1.9", GLIBC: "2.41", ...LIBSTDCXX_14 },
  { name: "Proxmox VE 9", corosync: "3.1.9", GLIBC: "2.41", ...LIBSTDCXX_14 },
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
  return isAtMost(version, provided[family]);
}

function hasCorosyncFor(depends: string, { corosync }: Distribution): boolean {
  const needed = depends.match(/(?<=\blib(?:votequorum|cmap|corosync-common)\d+ \(>= )[^)]+/g) ?? [];
  return corosync === undefined || needed.every((version) => isAtMost(version, corosync));
}

function isAtMost(version: string, limit: string): boolean {
  return version.localeCompare(limit, "en", { numeric: true }) <= 0;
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

const [depends = "", ...addons] = process.argv.slice(2);
const requirements = addons.flatMap(requirementsOf);
const served = DISTRIBUTIONS.filter(
  (distribution) =>
    hasCorosyncFor(depends, distribution) && requirements.every((requirement) => isMet(requirement, distribution)),
);
const unserved = DISTRIBUTIONS.filter((each) => !served.includes(each));
const names = (distributions: typeof DISTRIBUTIONS) => distributions.map(({ name }) => name).join(", ");

const unmet = requirements.filter((requirement) => unserved.some((distribution) => !isMet(requirement, distribution)));

if (unserved.length === 0) {
  console.log(`The packages are for ${names(served)}.`);
} else if (isDebian12() && unmet.length > 0) {
  console.error(`error: the packages would not install on ${names(unserved)}. Do without these symbols in native/:`);
  for (const requirement of unmet) console.error(`  ${describe(requirement)}`);
  process.exitCode = 1;
} else {
  console.log(
    `The packages are for ${names(served) || "this distribution"}. For ${names(unserved)}, build them in the container of docs/install.md.`,
  );
}
