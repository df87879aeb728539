// The tools that watch the native addons during their tests. The tests apply these variables to the processes that load an addon.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";

export type Environment = Readonly<Record<string, string>>;

/** AddressSanitizer, LeakSanitizer and UndefinedBehaviorSanitizer. */
export function sanitizers(): Environment {
  execFileSync("sh", ["scripts/build-native.sh", "--debug"], { stdio: "inherit" });
  const suppressions = "build/leaks.supp";
  // What Node.js itself keeps until its end. Of a leak in the addon the nearest three frames are elsewhere.
  writeFileSync(suppressions, "leak:/bin/node\n");
  return {
    TEST_PRELOAD: ["libasan.so", "libubsan.so"].map(libraryOfGcc).join(" "),
    TEST_ROUNDS: "2",
    ADDON_DIRECTORY: "native/build/Debug",
    // LeakSanitizer crashes on thread-local variables of addons unless intercept_tls_get_addr is off.
    ASAN_OPTIONS: "malloc_context_size=3:exitcode=99:intercept_tls_get_addr=0",
    UBSAN_OPTIONS: "print_stacktrace=1:halt_on_error=1:exitcode=98",
    LSAN_OPTIONS: `suppressions=${suppressions}:print_suppressions=0`,
  };
}

export function valgrind(): Environment {
  const command = [
    "valgrind --quiet --error-exitcode=97 --smc-check=all-non-file",
    // The sanitizers find leaks.
    "--leak-check=no",
    // Otherwise some threads never run.
    "--fair-sched=yes",
    // votequorum_dispatch() puts 1 MiB on the stack.
    "--max-stackframe=4194304",
  ];
  return {
    TEST_ROUNDS: "1",
    TEST_RUNNER: command.join(" "),
    // Otherwise valgrind translates the same code again and again.
    TEST_NODE_OPTIONS: "--jitless",
  };
}

function libraryOfGcc(name: string): string {
  return execFileSync("gcc", [`-print-file-name=${name}`], { encoding: "utf8" }).trim();
}
