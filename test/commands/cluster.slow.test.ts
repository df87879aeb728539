// `status --cluster` and `doctor` on real clusters.
// @needs lab
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { says } from "../helpers/says.ts";

test("status --cluster on an isolated node does not report its peers as down, and doctor fails without quorum or after a refused corosync reload", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  await startExporters(cluster);
  const [cutOff, other] = [cluster.node(1), cluster.node(2)];
  await says(cutOff, "status --cluster", /^VOTEQUORUM OK: 3 nodes agree.* 0$/);
  await says(other, "doctor", / WARN There is only one link .* 0$/);

  await cutOff.cut();
  await says(
    cutOff,
    "status --cluster",
    /^VOTEQUORUM CRITICAL: no quorum on node1 \| .* - No data from node2, node3: there may be quorum, .* 2$/,
  );
  await says(cutOff, "doctor", /FAIL .*no quorum, 1 of 3 votes.* 1$/);

  // corosync refuses another address for a link in use.
  const conf = await readFile(other.configFile, "utf8");
  await writeFile(other.configFile, conf.replace("10.0.0.3", "10.0.0.33"));
  await other.run("corosync-cfgtool -R || true");
  await says(other, "doctor", /FAIL .*refused the last reload.* 1$/);
});
