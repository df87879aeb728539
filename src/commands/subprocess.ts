// Runs a program of the host, with limits on its time and its output.
import { execFile, type ExecFileException } from "node:child_process";
import { constants } from "node:os";

const MAX_OUTPUT_BYTES = 8 * 1024 * 1024;

/** A program gets these signals through its own fault, such as a failed assertion. */
const CRASH_SIGNALS = ["SIGABRT", "SIGSEGV", "SIGFPE"] as const;

/** A shell reports these failures of a program as exit codes. For a signal, it adds 128 to the signal's number. */
const SHELL_CANNOT_EXECUTE = 126;
const SHELL_SIGNALS = { first: 129, last: 192 };
const SHELL_CRASHES = CRASH_SIGNALS.map((name) => 128 + constants.signals[name]);
/** The shell's own code for a missing program, 127, is also that of a program that cannot load a library. */
const NOT_FOUND = 128;

/**
 * The deadline kills this shell in place of the program; the last command keeps the shell from replacing itself with it.
 * The program inherits the ignored signals, so it also survives Ctrl-C and the closing of its output.
 */
const SHIELD_SCRIPT = `trap "" HUP INT PIPE; command -v "$0" >/dev/null || exit ${NOT_FOUND}; "$0" "$@"; exit $?`;

/**
 * "failed" means a crash or an exit code that reports failure, and "aborted" that the program could not be started or was
 * killed from outside.
 */
export type ToolFailure = "not-installed" | "too-slow" | "too-large" | "failed" | "aborted";

interface ToolResult {
  /** The program's output, which may be partial if it failed. */
  readonly stdout: string;
  readonly stderr: string;
  readonly failure: ToolFailure | undefined;
}

export interface ToolOptions {
  /**
   * If true, the program is not killed at the deadline: the caller gets "too-slow", and the program runs on. Set this for a
   * program that would leave files behind if it were killed.
   */
  readonly mustFinish?: boolean;
}

/** Runs a program, and never rejects. */
export type RunTool = (name: string, args: readonly string[], options?: ToolOptions) => Promise<ToolResult>;

/** Creates a function that runs programs. All its calls share one deadline, `timeoutMs` from now. */
export function createToolRunner(env: NodeJS.ProcessEnv, timeoutMs: number): RunTool {
  const options = {
    // Colours would break journalctl's JSON.
    env: { ...env, SYSTEMD_COLORS: "0" },
    maxBuffer: MAX_OUTPUT_BYTES,
    killSignal: "SIGKILL",
  } as const;
  const deadlineMs = performance.now() + timeoutMs;
  return (name, args, { mustFinish = false } = {}) =>
    new Promise((resolve) => {
      const remainingMs = Math.max(0, Math.ceil(deadlineMs - performance.now()));
      const signal = AbortSignal.timeout(remainingMs);
      const [file, words] = mustFinish ? ["/bin/sh", ["-c", SHIELD_SCRIPT, name, ...args]] : [name, args];
      const classify = mustFinish ? classifyShellError : classifyExecError;
      const child = execFile(file, words, { ...options, signal }, (error, stdout, stderr) => {
        // A process that waits for a broken disk cannot be killed, and must not keep this one alive.
        child.unref();
        resolve({ stdout, stderr, failure: error === null ? undefined : classify(error) });
      });
    });
}

function classifyShellError(error: ExecFileException): ToolFailure {
  const { code } = error;
  if (code === NOT_FOUND) return "not-installed";
  if (SHELL_CRASHES.some((crash) => crash === code)) return "failed";
  const isSignal = typeof code === "number" && code >= SHELL_SIGNALS.first && code <= SHELL_SIGNALS.last;
  return isSignal || code === SHELL_CANNOT_EXECUTE ? "aborted" : classifyExecError(error);
}

function classifyExecError({ code, signal }: ExecFileException): ToolFailure {
  if (typeof code === "number" || CRASH_SIGNALS.some((crash) => crash === signal)) return "failed";
  switch (code) {
    case "ENOENT":
      return "not-installed";
    case "ABORT_ERR":
      return "too-slow";
    case "ERR_CHILD_PROCESS_STDIO_MAXBUFFER":
      return "too-large";
    case null:
    case undefined:
    default:
      return "aborted";
  }
}
