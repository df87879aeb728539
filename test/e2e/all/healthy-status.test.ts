// What docs/install.md tells a new user to expect of a healthy cluster.
// @needs lab prometheus
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporters, untilConfigured } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { says } from "../../helpers/says.ts";
import { assertExample } from "../../helpers/example.ts";

test("three healthy nodes print what the manual shows", async () => {
  await using cluster = await startCluster({ nodes: 3, totem: { config_version: 3 }, resolveNames: true });
  await Promise.all((await startExporters(cluster)).map(untilConfigured));
  await until("the example matches", async () => {
    assertExample("healthy-three", await says(cluster.node(1), "status --cluster", / 0$/));
    return true;
  });
});

test("two healthy nodes without two_node or a quorum device print the warning that the manual explains", async () => {
  await using cluster = await startCluster({ nodes: 2, totem: { config_version: 2 }, resolveNames: true });
  await Promise.all((await startExporters(cluster)).map(untilConfigured));
  await until("the example matches", async () => {
    assertExample("healthy-two", await says(cluster.node(1), "status --cluster", / 1$/));
    return true;
  });
});
