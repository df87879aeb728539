// The process can end at any time, without a crash and without waiting for corosync.
// @needs addon
// @instruments sanitizers valgrind
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { describe, test } from "node:test";
import { until } from "../../lab/until.ts";
import { type Answer, startStandin } from "./standin.ts";

interface Ending {
  readonly title: string;
  readonly code: string;
  readonly answers?: Readonly<Record<string, Answer>>;
  /** The process exits after this call. */
  readonly exitAfter?: string;
  readonly exitCode?: number;
}

/** Several rounds, to find races. */
const ROUNDS = Number(process.env["TEST_ROUNDS"] ?? 5);
const addons = resolve(process.env["ADDON_DIRECTORY"] ?? "native/build/Release");

// Plain JavaScript, so that sanitizers and valgrind only see Node.js and the addon.
const watch = `
  import { createRequire } from "node:module";
  const addon = createRequire(import.meta.url)("${addons}/votequorum.node");
  function watch(on) {
    const thread = addon.watch({ pollIntervalMs: 50, bootId: "boot" }, () => {
      for (const event of thread.take()) on?.[event.kind]?.(thread);
    });
    return thread;
  }`;
const stay = "const timer = setInterval(() => {}, 1_000);";
const hangs: Answer = () => undefined;

const endings: readonly Ending[] = [
  { title: "right after the start", code: "watch(); process.exit();" },
  { title: "without stop()", code: "watch();" },
  { title: "right after stop()", code: "watch().stop();" },
  {
    title: "after stop() while connected",
    code: `${stay} watch({ poll(thread) { thread.stop(); clearInterval(timer); } });`,
  },
  { title: "when connected", code: `${stay} watch({ connected: () => process.exit() });` },
  { title: "at a poll", code: `${stay} watch({ poll: () => process.exit() });` },
  {
    title: "while votequorum_initialize hangs",
    code: `${stay} watch();`,
    answers: { votequorum_initialize: hangs },
    exitAfter: "votequorum_initialize",
  },
  {
    title: "while votequorum_getinfo hangs",
    code: `${stay} watch();`,
    answers: { votequorum_getinfo: hangs },
    exitAfter: "votequorum_getinfo 0",
  },
  {
    title: "by an exception while votequorum_getinfo hangs",
    code: `${stay} watch({ quorum() { queueMicrotask(() => { throw new Error(); }); } });`,
    answers: { votequorum_getinfo: hangs },
    exitCode: 1,
  },
  {
    title: "after terminating worker threads that use the addon",
    code: `
      import { Worker } from "node:worker_threads";
      const code = ${JSON.stringify(`${watch}
        import { parentPort } from "node:worker_threads";
        ${stay}
        watch({ poll: () => parentPort.postMessage("") });`)};
      for (let i = 0; i < 10; i++) {
        const worker = new Worker(code, { eval: true });
        if (i % 2 === 0) await new Promise((resolve) => worker.once("message", resolve));
        await worker.terminate();
      }
      process.exit();`,
  },
];

describe("a process that uses the votequorum addon exits without crashing or hanging", { concurrency: 2 }, () => {
  for (const ending of endings) {
    const { title, exitAfter, exitCode = 0 } = ending;
    test(title, async () => {
      for (let round = 0; round < ROUNDS; round++) {
        await using standin = await startStandin();
        Object.assign(standin.answers, ending.answers);
        const onSignal = `process.on("SIGTERM", () => process.exit());`;
        const child = standin.start(["--input-type=module", `--eval=${onSignal} ${watch} ${ending.code}`]);
        if (exitAfter !== undefined) {
          // Valgrind needs minutes.
          const timeoutMs = 600_000;
          const isCalled = () => standin.calls.includes(exitAfter);
          await until(exitAfter, isCalled, timeoutMs);
          child.kill("SIGTERM");
        }
        const { code, signal, stderr } = await child.exited;
        assert.deepEqual([code, signal], [exitCode, null], stderr);
      }
    });
  }
});
