// The terminal of the demo.
import { createInterface, type Interface } from "node:readline";
import { errorText } from "../src/text.ts";

const { stdin: input, stdout: output } = process;
/** Set while a person is expected to type. */
let waiting: Interface | undefined;

/** Prints above the line that is being typed. */
export function say(text: string): void {
  if (text === "") return;
  if (waiting !== undefined) output.write("\r\x1b[K");
  output.write(`${text}\n`);
  waiting?.prompt(true);
}

/**
 * Runs commands until "exit". The end of an input that is not a terminal only ends the prompt.
 * @param perform resolves with what to print
 */
export async function prompt(help: string, perform: (line: string) => Promise<string>): Promise<void> {
  const lines = createInterface({ input, output, prompt: "lab> " });
  function ask(): void {
    waiting = input.isTTY ? lines : undefined;
    waiting?.prompt();
  }
  // Ctrl-C and Ctrl-D.
  if (input.isTTY) lines.on("close", () => process.exit());
  ask();
  for await (const typed of lines) {
    waiting = undefined;
    const line = typed.trim();
    if (!input.isTTY) say(`${lines.getPrompt()}${line}`);
    if (line === "exit" || line === "quit") process.exit();
    if (line === "help") say(help);
    else if (line !== "") say(await perform(line).catch(errorText));
    ask();
  }
}
