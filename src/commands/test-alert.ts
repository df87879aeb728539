// `test-alert`: asks the running exporter to send a test alert, with its own configuration, user and network.
import type { TestResult } from "../notify/pager.ts";
import { errorText } from "../text.ts";
import { ask, controlSocketPath } from "../cluster/client.ts";
import type { Command } from "./command.ts";
import { bad, type Finding, good, printFindings } from "./layout.ts";

/** Longer than the exporter waits for an Alertmanager. */
const TIMEOUT_MS = 30_000;

export const command: Command = {
  flags: { values: [], switches: [] },
  async run(_line, { env, print }) {
    const socketPath = controlSocketPath(env);
    const asked = ask({ socketPath }, "POST", "/-/test-alert", TIMEOUT_MS);
    const findings = await asked.then(examine, (error: unknown) => {
      return [bad(`No exporter at ${socketPath}: ${errorText(error)}`)];
    });
    return printFindings(findings, print);
  },
};

function examine(answer: unknown): readonly Finding[] {
  const results = answer as readonly TestResult[];
  if (results.length === 0) return [bad("No --alertmanager.url is configured")];
  return results.map(({ url, error }) =>
    error ? bad(`${url}: ${error}`) : good(`${url} accepted the test alert`),
  );
}
