// It cannot hurt the cluster: /dev/shm belongs to all programs of the host, including Pacemaker and Proxmox VE.
// @needs lab prometheus
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";

/** libqb before 1.0.4 puts its files directly into /dev/shm. */
const FLAT_FILE = "/dev/shm/qb-votequorum-request-1-2-3-data";
const MAPS_FLAT_FILE = `
#include <fcntl.h>
#include <sys/mman.h>
__attribute__((constructor)) static void map(void) {
  mmap(0, 4096, PROT_READ, MAP_SHARED, open("${FLAT_FILE}", O_RDWR | O_CREAT, 0600), 0);
}`;

test("when corosync is killed, the exporter removes the shared memory that it has mapped, and no other file", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const library = "/etc/corosync/flat.so";
  execFileSync("cc", ["-shared", "-fPIC", "-x", "c", "-o", node.path(library), "-"], { input: MAPS_FLAT_FILE });
  const exporter = await startExporter(node, [], { env: { LD_PRELOAD: library } });
  await exporter.shows("corosync answers", (scrape) => scrape.value("votequorum_up") === 1);
  const others = ["/dev/shm/of-another-program", "/dev/shm/qb-votequorum-request-1-4-5-data"];
  await node.run(`touch ${others.join(" ")}`);

  await node.corosync.kill();
  await until("its own file is removed", () => !existsSync(node.path(FLAT_FILE)));
  assert.equal(await exporter.service.stop(), 0);
  for (const path of others) assert.ok(existsSync(node.path(path)), path);
});
