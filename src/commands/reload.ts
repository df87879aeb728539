// `reload`: what `systemctl reload` runs. Unlike SIGHUP, it waits for the result.
import * as v from "valibot";
import { flagTable } from "../config/flags/flag-table.ts";
import { ask, controlTarget } from "../peers/ask.ts";
import { failureText } from "../peers/failure.ts";
import type { Command } from "../runtime/command.ts";
import { printable } from "../text.ts";

/** The server of the exporter closes a silent connection after 10 s. */
const TIMEOUT_MS = 9_000;

export const command: Command<"reload"> = {
  flags: flagTable.reload,
  async run(_line, { env, print }) {
    const { value, failure } = await ask(controlTarget(env), {
      method: "POST",
      path: "/-/reload",
      schema: v.object({ error: v.optional(v.string()) }),
      timeoutMs: TIMEOUT_MS,
    });
    if (failure) {
      print(`Cannot query the exporter: ${printable(failureText(failure))}`);
      return 1;
    }
    if (value.error !== undefined) {
      print(`Not reloaded: ${printable(value.error)}`);
      return 1;
    }
    print("The configuration is reloaded");
    return 0;
  },
};
