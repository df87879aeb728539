// An exporter that cannot see corosync's PID file calls an exit a crash only if it was one.
// @needs lab root
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { AS_IN_IMAGE } from "../../../lab/container.ts";
import { type Exporter, startExporter, untilConfigured, untilJournalIsRead } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";

/** With this library, SIGUSR1 makes corosync drop its clients, and /run/stall holds it before it removes their files. */
const MISBEHAVES = `
#include <signal.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <string.h>
#include <unistd.h>
static void drop_clients(int signal) {
  for (int fd = 0; fd < 1024; fd++) {
    struct sockaddr_un address = {0};
    socklen_t size = sizeof address;
    if (getsockname(fd, (struct sockaddr*)&address, &size) != 0 || strcmp(address.sun_path + 1, "votequorum") != 0) continue;
    if (getpeername(fd, (struct sockaddr*)&address, &size) == 0) shutdown(fd, SHUT_RDWR);
  }
}
__attribute__((constructor)) static void install(void) { signal(SIGUSR1, drop_clients); }
int unlinkat(int folder, const char* name, int flags) {
  while (access("/run/stall", F_OK) == 0) usleep(10000);
  return syscall(SYS_unlinkat, folder, name, flags);
}`;

async function untilDown({ get }: Exporter, reason: StatusDocument["downReason"]): Promise<void> {
  await until(`corosync counts as ${reason}`, async () => {
    assert.equal(((await (await get("/api/v1/status")).json()) as StatusDocument).downReason, reason);
    return true;
  });
}

for (const ipcType of ["shm", "socket"]) {
  test(`with qb_ipc_type ${ipcType}, a clean stop is reported as stopped, and a kill as a crash`, async () => {
    await using cluster = await startCluster({ nodes: 1, start: false });
    const node = cluster.node(1);
    const conf = await readFile(node.configFile, "utf8");
    await writeFile(node.configFile, conf.replace("system {", `system {\n  qb_ipc_type: ${ipcType}`));
    await node.boot();
    const exporter = await startExporter(node, [], { wrapper: AS_IN_IMAGE });
    await untilConfigured(exporter);
    await node.corosync.stop();
    await untilDown(exporter, "stopped");
    await node.corosync.start();
    await exporter.shows("corosync again", ({ value }) => value("votequorum_up") === 1);
    await node.corosync.kill();
    await untilDown(exporter, "crashed");
  });
}

for (const [place, wrapper] of Object.entries({ "on the host": [], "in a container": AS_IN_IMAGE })) {
  test(`${place}, each kill counts although corosync is started again at once, and no clean restart or reset does`, async () => {
    await using cluster = await startCluster({ nodes: 1 });
    const node = cluster.node(1);
    const exporter = await startExporter(node, [], { wrapper });
    await untilConfigured(exporter);
    async function restartAfter(end: () => Promise<unknown>): Promise<void> {
      const connections = () => exporter.service.stderr.split("Connected to corosync").length;
      const before = connections();
      await end();
      await node.corosync.start();
      await until("the exporter has connected again", () => connections() > before);
    }
    async function crashes(): Promise<number | undefined> {
      const scrape = await untilJournalIsRead(exporter);
      return scrape.value("corosync_crashes_total");
    }

    for (let kills = 0; kills < 4; kills++) await restartAfter(node.corosync.kill);
    assert.equal(await crashes(), 4);
    await restartAfter(node.corosync.stop);
    await exporter.service.stop();
    await exporter.service.start();
    await untilConfigured(exporter);
    await node.powerOff();
    await node.boot();
    await exporter.service.start();
    assert.equal(await crashes(), 4);
  });
}

const LIBRARY = "/etc/corosync/misbehaves.so";
const misbehaving = { nodes: 1, start: false, corosyncWrapper: ["env", `LD_PRELOAD=${LIBRARY}`] };

async function bootMisbehaving(node: ClusterNode): Promise<Exporter> {
  execFileSync("cc", ["-shared", "-fPIC", "-x", "c", "-o", node.path(LIBRARY), "-"], { input: MISBEHAVES });
  await node.boot();
  const exporter = await startExporter(node, [], { wrapper: AS_IN_IMAGE });
  await untilConfigured(exporter);
  return exporter;
}

test("neither a dropped connection nor a stop that stalls before it removes the shared memory is a crash", async () => {
  await using cluster = await startCluster(misbehaving);
  const node = cluster.node(1);
  const exporter = await bootMisbehaving(node);

  process.kill(node.corosync.pid ?? assert.fail(), "SIGUSR1");
  await until("the exporter has connected again", () => exporter.service.stderr.includes("corosync answers again"));
  assert.doesNotMatch(exporter.service.stderr, /corosync has exited/);

  await node.run("touch /run/stall");
  const stopping = node.corosync.stop();
  await untilDown(exporter, "frozen");
  await node.run("rm /run/stall");
  assert.equal(await stopping, 0);
  await untilDown(exporter, "exited");
  assert.doesNotMatch(exporter.service.stderr, /corosync has exited/);
});

for (const option of ["expected_votes_tracking", "allow_downscale"]) {
  test(`with ${option}, a stop that closes its socket long before it removes the shared memory is no crash`, async () => {
    await using cluster = await startCluster({ ...misbehaving, quorum: { [option]: 1 } });
    const node = cluster.node(1);
    const exporter = await bootMisbehaving(node);
    await node.run("touch /run/stall");
    const stopping = node.corosync.stop();
    // The exporter tries to connect again only when it has judged the exit.
    const scrape = await exporter.shows(
      "an attempt to connect again",
      ({ value }) => Number(value("votequorum_connection_errors_total", { code: "CS_ERR_LIBRARY" })) >= 2,
    );
    await node.run("rm /run/stall");
    assert.equal(await stopping, 0);
    assert.equal(scrape.value("corosync_crashes_total"), 0);
  });
}
