// Starts, stops, kills and access errors of a real corosync.
// @needs lab
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { type Cluster, type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { asUser } from "../../lab/machine.ts";
import { until } from "../../lab/until.ts";
import { follow } from "../native/standin.ts";
import { needs } from "../helpers/needs.ts";
import { watchArguments, type Watched, watched } from "./watched.ts";

let cluster: Cluster;
before(async () => {
  cluster = await startCluster({ nodes: 3 });
});
after(() => cluster.end());

function watch(node: ClusterNode, wrapper: readonly string[] = []): Watched {
  const command = [...wrapper, process.execPath, ...watchArguments];
  const child = node.spawn(command, { stdio: ["ignore", "pipe", "inherit"] });
  return watched(follow(child));
}

test("a new link is read with down_count 1, and the link to a stopped node is still read as connected when it leaves", async () => {
  const corosync = watch(cluster.node(1));
  const { stats } = await corosync.next("cmap", ({ stats }) => stats?.links.length === 2);
  assert.deepEqual(
    stats?.links.map(({ downCount, connected }) => [downCount, connected]),
    [
      [1, true],
      [1, true],
    ],
  );
  await cluster.node(3).corosync.stop();
  await corosync.next("nodelist", ({ members }) => !members.includes(3));
  const after = await corosync.next("cmap");
  assert.equal(after.stats?.links.find(({ nodeId }) => nodeId === 3)?.connected, true);
  await cluster.node(3).corosync.start();
});

test("exporters on the host and in a container report the same ID for a corosync process, and its restart changes that ID", async () => {
  const node = cluster.node(1);
  const corosync = watch(node);
  const { life } = await corosync.next("connected");
  const container = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"];
  const contained = watch(node, container);
  assert.equal((await contained.next("connected")).life, life);
  // Wait for all connections, because a kill while connecting leaves a folder of libqb behind.
  await contained.next("cmap");
  await corosync.next("cmap");
  await node.corosync.kill();
  assert.equal((await corosync.next("disconnected")).hasPidFile, true);
  // Otherwise several MiB are lost with each crash of corosync.
  await until("libqb's folders are removed", () => {
    const entries = readdirSync(node.path("/dev/shm"), { withFileTypes: true });
    return !entries.some((entry) => entry.isDirectory());
  });
  await node.corosync.start();
  assert.notEqual((await corosync.next("connected")).life, life);
});

test("a clean stop of corosync is not reported as a crash", async () => {
  const node = cluster.node(3);
  const corosync = watch(node);
  await corosync.next("cmap");
  await node.corosync.stop();
  await corosync.next("disconnected", ({ hasPidFile }) => hasPidFile === false);
  await node.corosync.start();
});

test(
  "corosync's socket has the inode that ss shows, whether it is abstract or in the file system",
  needs("root"),
  async () => {
    await using single = await startCluster({ nodes: 1, start: false });
    const node = single.node(1);
    // Debian's libqb puts them in /tmp, which a node shares with this host.
    await node.run(`mkdir /var/log/upper /var/log/work
    mount -t overlay -o lowerdir=/tmp,upperdir=/var/log/upper,workdir=/var/log/work overlay /tmp`);
    for (const name of ["@votequorum", "/votequorum"]) {
      await node.boot();
      const { socketInode } = await watch(node).next("connected");
      assert.match(await node.run("ss --unix --listening"), new RegExp(`${name}@* +${socketInode} `));
      await node.powerOff();
      await node.writeFile("/etc/libqb/force-filesystem-sockets", "");
    }
  },
);

test("a key that is set at run time is read without a reload", async () => {
  await cluster.untilComplete();
  const node = cluster.node(3);
  const corosync = watch(node);
  await corosync.next("token");
  const key = "quorum.device.timeout";
  await node.run(`corosync-cmapctl -s ${key} u32 1234`);
  const { config } = await corosync.next("cmap", ({ config }) => config.quorum[key] === 1234);
  // The lab sets it in corosync.conf.
  assert.equal(config.knetPingTimeoutSeconds, 0.8);
});

test("the command in the log gives a refused user access to corosync", needs("root"), async () => {
  const node = cluster.node(2);
  const corosync = watch(node, asUser(65534));
  const { message } = await corosync.next("log");
  const command = "corosync-cmapctl -s uidgid.uid.65534 u8 1";
  assert.ok(message.includes(command), message);
  await node.run(command);
  await corosync.next("poll");
});
