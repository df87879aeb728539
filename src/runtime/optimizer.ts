// Keeps V8 from optimizing code that runs once a second. It would do that all through the first hour of a service, and
// spend more CPU time on it than the faster code saves.
import { setFlagsFromString } from "node:v8";

/**
 * The bytes of bytecode that a function runs between two looks of the optimizer, about 40 times V8's default. A higher
 * value saves no more, and delays the first check of a password.
 */
const INTERRUPT_BUDGET = 5_000_000;
/**
 * Later versions of Node.js do not know --interrupt-budget. They print an error if it is set at run time, and refuse to
 * start if it is on their command line, which is why the launcher does not pass it.
 */
const LAST_NODE_WITH_FLAG = 20;

export function optimizeOnlyHotCode(): void {
  if (Number.parseInt(process.versions.node) > LAST_NODE_WITH_FLAG) return;
  setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET}`);
}
