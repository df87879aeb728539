import assert from "node:assert/strict";
import { test } from "node:test";
import { command } from "../../src/commands/status.ts";
import { readCommandLine } from "../../src/config/flags/command-line.ts";
import { serve } from "../why/exporters.ts";

test("status --cluster names a problem of another node's exporter, such as a full disk", async () => {
  const full = { events: [], status: { problems: ["Cannot write the journal."] } };
  using served = await serve([{ events: [] }, full, { events: [] }], ["n1", "n2", "n3"], 0);
  const lines: string[] = [];
  await command.run(readCommandLine(["--cluster", `--url=${served.urlOf(1)}`], command.flags), {
    env: {},
    addonDirectory: "",
    build: { version: "", revision: "" },
    print: (line) => lines.push(line),
  });
  assert.match(lines.join("\n"), /On n2: Cannot write the journal\./);
});
