// @needs addon
import assert from "node:assert/strict";
import { test } from "node:test";
import { CS_ERR_NOT_EXIST, CS_OK, startStandin } from "../native/standin.ts";
import { watchArguments, watched } from "./watched.ts";

const CMAP_STRING = 11;

test("the whole configuration is read once for each connection to corosync, and not at every read of cmap", async () => {
  await using standin = await startStandin();
  // None of the keys that announce a change has a value, so only a complete read finds another name.
  let name = "first";
  standin.answers["cmap_get"] = (key) =>
    key === "totem.cluster_name" ? [CS_OK, CMAP_STRING, ...Buffer.from(name)].join(" ") : CS_ERR_NOT_EXIST;
  const corosync = watched(standin.start(watchArguments));
  const nextName = async () => {
    // A quorum callback starts a read at once.
    standin.send("quorum 1 1 1 2 1");
    await corosync.next("quorum");
    return (await corosync.next("cmap")).config.clusterName;
  };
  await corosync.next("poll");
  // The first read may have begun before the poll named the nodes, which makes the second one complete too.
  assert.deepEqual([await nextName(), await nextName()], ["first", "first"]);

  name = "second";
  assert.deepEqual([await nextName(), await nextName()], ["first", "first"]);

  standin.hangUp();
  await corosync.next("cmap", ({ config }) => config.clusterName === "second");
  await corosync.close();
});
