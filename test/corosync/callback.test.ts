// Polls hide a wrong quorum callback on a real corosync, so here the loss shows in the callbacks alone.
import { test } from "node:test";
import { needs } from "../helpers/needs.ts";
import { startStandin } from "../native/standin.ts";
import { watchArguments, watched } from "./watched.ts";

test("a quorum loss that begins and ends between two polls is reported", needs("addon"), async () => {
  await using standin = await startStandin();
  const corosync = watched(standin.start(watchArguments));
  await corosync.next("poll");
  standin.send("quorum 0 1 1 2 2", "quorum 1 1 1 2 1");
  await corosync.next("quorum", ({ quorate }) => !quorate);
  await corosync.next("quorum", ({ quorate }) => quorate);
});
