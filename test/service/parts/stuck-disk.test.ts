// Nothing that can stall stands in the way of an event or a scrape, and `import()` stalls the whole process on a stuck
// disk. This file has one test, because a module cannot be unloaded.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { promises as fs } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { test, type TestContext } from "node:test";
import { until } from "../../../lab/until.ts";
import { at, connected, membership } from "../../state/quorum/events.ts";
import { startInProcess } from "../in-process.ts";
import { loadedFolders } from "./loaded.ts";

interface StuckDisk {
  readonly isWaitedFor: () => boolean;
  readonly recover: () => void;
}

/** Until the disk recovers, no folder can be listed. */
function stallDisk(t: TestContext): StuckDisk {
  const { readdir } = fs;
  const disk = new EventEmitter();
  const recovered = once(disk, "recovered");
  const { mock } = t.mock.method(fs, "readdir", async (...args: Parameters<typeof readdir>) => {
    await recovered;
    return readdir(...args);
  });
  syncBuiltinESMExports();
  return { isWaitedFor: () => mock.callCount() > 0, recover: () => void disk.emit("recovered") };
}

test("a reload that adds the first webhook imports nothing while the disk is stuck, and scrapes go on", async (t) => {
  const heartbeat = "--heartbeat.url=http://127.0.0.1:1/";
  const service = await startInProcess(t, { flags: [heartbeat], asksPeers: true });
  const arePeersLoaded = () => loadedFolders().includes("peers");
  const disk = stallDisk(t);

  const reloaded = service.reload([heartbeat, "--webhook.url=http://127.0.0.1:1/"]);
  await until("the reload needs the disk", () => disk.isWaitedFor() || arePeersLoaded());
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2, 3])]);
  assert.equal((await service.scrape()).value("votequorum_quorate"), 1);
  assert.equal(arePeersLoaded(), false);

  disk.recover();
  assert.equal(await reloaded, undefined);
  assert.equal(arePeersLoaded(), true);
});
