// The exporter beside a real corosync-qnetd with three clusters, and which tickets people get.
// @needs lab prometheus
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { startExporters } from "../../../lab/exporter.ts";
import { launchCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { configure, type Device, startDevice } from "../../qnetd/device.ts";

test("a qnetd failure raises one ticket for all its clusters, a disconnected cluster raises its own, and a qnetd restart raises none", async () => {
  await using device = await startDevice(["north", "south", "east"]);
  const { qnetd, exporter, clusters } = device;
  const healthy = { north: "11", south: "11", east: "11" };
  await shows(device, healthy);

  await qnetd.stop();
  await shows(device, undefined);
  await qnetd.start();
  await shows(device, healthy);

  // Like a port check: corosync-qnetd counts it as a client.
  const idle = connect(5403, device.address);
  await once(idle, "connect");
  await clusters[0]?.node(2).unplug();
  await shows(device, { ...healthy, north: "10" });
  assert.ok(!idle.closed);
  idle.destroy();
  await clusters[0]?.node(2).heal();
  await shows(device, healthy);
  assert.deepEqual(tickets(device), []);

  qnetd.freeze();
  await shows(device, undefined);
  await until(
    "the nodes had no vote for long enough to report it",
    async () => {
      const votes = "max_over_time(votequorum_qdevice_cast_vote[75s]) == 0";
      return (await device.prometheus.query(votes)).length === 6;
    },
    300_000,
  );
  await qnetd.kill();
  await exporter.stop();
  await exporter.start();
  await shows(device, undefined);
  await until("a ticket", () => tickets(device).length > 0);
  await qnetd.start();
  await shows(device, healthy);
  assert.deepEqual(tickets(device), ["CorosyncQnetdDown"]);

  // A cluster that is off pages. It comes back with the name of another one.
  const south = clusters[1];
  assert.ok(south);
  await Promise.all(south.nodes.map((node) => node.powerOff()));
  await shows(device, { ...healthy, south: "00" });
  await configure(south, "cluster_name: south", "cluster_name: north");
  await Promise.all(south.nodes.map((node) => node.boot()));
  await startExporters(south);
  const isReported = () => tickets(device).length > 2;
  await until("a ticket for each", isReported, 300_000);
  await shows(device, { ...healthy, south: "00" });
  assert.deepEqual(tickets(device).slice(1).sort(), [
    "CorosyncQdeviceNotVoting north",
    "CorosyncQnetdClusterDisconnected south",
  ]);
  const command = [...launchCommand(), "qnetd", "forget", "south"];
  await device.machine.run(command.join(" "));
  await shows(device, { north: "11", east: "11" });
});

/** Awaits the votes of the nodes of each cluster. undefined: corosync-qnetd does not answer. */
async function shows(
  { scrape, machine }: Device,
  expected: Readonly<Record<string, string>> | undefined,
): Promise<void> {
  const isShown = until(`votes are ${JSON.stringify(expected)}`, async () => {
    const found = await scrape();
    const votes: Record<string, string> = {};
    for (const { labels, value } of found.all("corosync_qnetd_node_vote")) {
      const name = labels["cluster_name"] ?? "";
      votes[name] = `${votes[name] ?? ""}${value}`;
    }
    assert.deepEqual(votes, expected ?? {});
    const isUp = expected !== undefined;
    assert.equal(found.value("corosync_qnetd_up"), Number(isUp));
    return true;
  });
  await isShown.catch(async (cause: unknown) => {
    const truth = await machine.run("corosync-qnetd-tool -lv || true");
    throw new Error(`corosync-qnetd says: ${truth}`, { cause });
  });
}

/** All tickets about quorum devices, with their cluster. */
function tickets({ webhook }: Device): readonly string[] {
  return webhook.notifications
    .filter(({ receiver }) => receiver === "tickets")
    .flatMap(({ alerts }) => alerts)
    .filter(({ status }) => status === "firing")
    .map(({ labels }) => [labels["alertname"], labels["cluster_name"]].join(" ").trim())
    .filter((name) => /Qnetd|Qdevice/.test(name));
}
