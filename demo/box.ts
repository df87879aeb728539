// Frames what a receiver got, so that it stands out from the output of commands.
import { printable } from "../src/text.ts";

export function box(receiver: string, kind: string, texts: readonly string[]): string {
  const time = new Date().toTimeString().slice(0, 8);
  const lines = texts.flatMap((text) => text.split("\n")).map((line) => `│ ${printable(line)}`);
  return [`╭ ${receiver}, ${time}, ${kind}`, ...lines, "╰"].join("\n");
}
