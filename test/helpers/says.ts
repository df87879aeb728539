import assert from "node:assert/strict";
import type { ClusterNode } from "../../lab/cluster.ts";
import { runCommand } from "../../lab/launcher.ts";
import { until } from "../../lab/until.ts";

/** Repeats a command until its output matches, as one line with the exit code as the last word. Resolves with the output. */
export function says(node: ClusterNode, command: string, pattern: RegExp): Promise<string> {
  return until(`${command} on ${node.name}: ${pattern}`, async () => {
    const { stdout, stderr, exitCode } = await runCommand(node, command.split(" "));
    assert.equal(stderr, "");
    assert.match(`${stdout} ${exitCode}`.replace(/\s+/g, " "), pattern);
    return stdout;
  });
}
