// `reload`: what `systemctl reload` runs. Unlike SIGHUP, it waits for the result.
import { flagTable } from "../config/flags/flag-table.ts";
import type { Command } from "../runtime/command.ts";
import { printable } from "../text.ts";
import { controlSocketFailureText, requestReload } from "./service-config.ts";

export const command: Command<"reload"> = {
  flags: flagTable.reload,
  async run(_line, { env, print }) {
    const { value, failure } = await requestReload(env);
    if (failure) {
      print(printable(controlSocketFailureText(failure)));
      return 1;
    }
    if (value.error !== undefined) {
      print(`Not reloaded: ${printable(value.error)}`);
      return 1;
    }
    print("The configuration is reloaded");
    const { receivers, warnings } = value;
    if (receivers?.length === 0) print("Warning: this node has no receivers");
    for (const line of receivers ?? []) print(printable(line));
    for (const warning of warnings) print(`Warning: ${printable(warning)}`);
    return 0;
  },
};
