// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporters } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { IN_TERMINAL, installMollyGuard } from "../molly-guard.ts";

test("molly-guard asks before a reboot that costs or may cost quorum, and only if a person can answer", async (t) => {
  await using cluster = await startCluster({ nodes: 2, qdevice: "ffsplit" });
  const [own, peer] = await startExporters(cluster);
  const node = cluster.node(1);
  const shell = installMollyGuard(t, node);

  // On a busy machine ok-to-stop can take longer than molly-guard waits.
  const question = (command: string, answer: RegExp) =>
    until("a question", async () => {
      const output = await shell(command);
      assert.match(output, answer);
      return output.includes("[y/N]") && output;
    });
  async function passes(command: string): Promise<void> {
    const output = await shell(command);
    assert.match(output, /The host reboots/);
    assert.doesNotMatch(output, /\[y\/N\]/);
  }
  async function asks(answer: RegExp): Promise<void> {
    const refused = await question(`echo n | ${IN_TERMINAL}`, answer);
    assert.match(refused, /exit code 1/);
    assert.doesNotMatch(refused, /The host reboots/);
    assert.match(await question(`echo y | ${IN_TERMINAL}`, answer), /The host reboots/);
    await passes("$REBOOT </dev/null");
    // An interactive shell starts jobs in the background of its terminal.
    await passes(`script -qec "bash -ic \\"$REBOOT & wait\\"" /dev/null`);
  }

  await peer?.service.stop();
  await asks(/UNKNOWN: .*Cannot query node2: connection refused on port 10064/s);
  const nobodyReplies = `mkfifo /mnt/keys; PATIENCE=0.1 ${IN_TERMINAL} <>/mnt/keys`;
  assert.match(await question(nobodyReplies, /UNKNOWN/), /The host reboots/);
  // script(1) types Ctrl-D at the end of its input.
  const replies = ["nein", "nn", "cancel", "q", "yikes", ""];
  for (const keys of ["true", ...replies.map((reply) => `echo ${reply}`)]) {
    assert.doesNotMatch(await question(`${keys} | ${IN_TERMINAL}`, /UNKNOWN/), /The host reboots/, keys);
  }

  await cluster.qnetd.kill();
  await asks(/NO: without node1, 0 to 1 of 3 votes /);

  await node.writeFile("/etc/votequorum-exporter/client.yml", "peers: all\n");
  await asks(/UNKNOWN: .*client.yml:1: peers/);

  await own?.service.stop();
  await passes(IN_TERMINAL);
});
