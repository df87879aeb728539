// Writes to standard output or standard error, and can wait until that is done. Node.js queues what a pipe does not
// accept at once, and would drop it when the process exits.
import type { Writable } from "node:stream";
import { isatty } from "node:tty";
import type { Terminal } from "../runtime/command.ts";
import { errorCodeOf } from "../text.ts";

export interface Output {
  readonly print: (line: string) => void;
  /**
   * Waits until everything is written, and resolves with the first error. A reader that exits early, like `head`, is not
   * an error.
   */
  readonly flush: () => Promise<Error | undefined>;
}

/**
 * Creates an output that opens its stream only when the first line is printed. The services print nothing, so their
 * logger has the file descriptors to itself.
 */
export function createOutput(open: () => Writable): Output {
  let stream: Writable | undefined;
  let lastWrite = Promise.resolve();
  let failure: Error | undefined;

  function write(text: string): Promise<void> {
    return new Promise((resolve) => {
      // The error event is ignored, because the callback of the write gets the same error.
      stream ??= open().on("error", () => undefined);
      stream.write(text, (error) => {
        if (error) failure ??= error;
        resolve();
      });
    });
  }

  return {
    print(line) {
      lastWrite = write(`${line}\n`);
    },
    async flush() {
      await lastWrite;
      return errorCodeOf(failure) === "EPIPE" ? undefined : failure;
    },
  };
}

export function standardTerminal(): Terminal | undefined {
  if (!isatty(1)) return undefined;
  // A serial console reports a size of 0.
  return { columns: process.stdout.columns || 80, rows: process.stdout.rows || 24, hasKeyboard: isatty(0) };
}
