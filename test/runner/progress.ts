// A reporter for whole suites: one line for each file that ends, and all that is known about each failure.
import { relative, resolve } from "node:path";
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";
import type { TestPrograms } from "./bundle.ts";

export async function* reportProgress(
  events: AsyncIterable<TestEvent>,
  programs: TestPrograms,
): AsyncGenerator<string> {
  const sourceOf = (path: string) => relative(".", programs.get(resolve(path)) ?? path);
  /** A file that crashes says why only there. */
  const outputByPath = new Map<string, string>();
  let ended = 0;
  for await (const event of events) {
    if (event.type === "test:stdout" || event.type === "test:stderr") {
      const path = sourceOf(event.data.file);
      outputByPath.set(path, (outputByPath.get(path) ?? "") + event.data.message);
    } else if (event.type === "test:complete" && programs.has(resolve(event.data.name))) {
      const { name, details } = event.data;
      ended += 1;
      const seconds = Math.round(details.duration_ms / 1_000);
      yield `${details.passed ? "✔" : "✖"} ${ended}/${programs.size} ${sourceOf(name)} (${seconds} s)\n`;
    } else if (event.type === "test:fail") {
      const { name, file = name, details } = event.data;
      const output = outputByPath.get(sourceOf(file)) ?? "";
      outputByPath.delete(sourceOf(file));
      yield `\n✖ ${name}\n${inspect(details.error.cause)}\n${output}\n`;
    }
  }
}
