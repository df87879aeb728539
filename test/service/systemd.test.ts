// @group realTime
import assert from "node:assert/strict";
import { test } from "node:test";
import { notifySystemd } from "../../src/service/systemd.ts";
import { at } from "../helpers/events.ts";

test("systemd is notified of readiness, liveness and status, even if a message was lost", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let nowMs = 0;
  function pass(seconds: number): void {
    for (let second = 0; second < seconds; second += 1) {
      nowMs += 1_000;
      t.mock.timers.tick(1_000);
    }
  }
  const received: string[] = [];
  const warnings: unknown[] = [];
  const warn = (fields: unknown) => warnings.push(fields);
  let error: string | undefined = "Resource temporarily unavailable";
  const stopping = notifySystemd(
    { NOTIFY_SOCKET: "/run/notify", WATCHDOG_USEC: "6000000" },
    (address, text) => {
      if (error === undefined) received.push(`${nowMs} ${address} ${text}`);
      return error;
    },
    () => "quorate,\n3 of 3",
    { debug: warn, info: warn, warn, error: warn },
    () => at(nowMs),
  );
  pass(2);
  assert.deepEqual([received.length, warnings.length], [0, 1]);

  error = undefined;
  pass(6);
  assert.deepEqual(received.splice(0), [
    "4000 /run/notify READY=1\nWATCHDOG=1",
    "5000 /run/notify STATUS=quorate, 3 of 3",
    "6000 /run/notify READY=1\nWATCHDOG=1",
    "8000 /run/notify READY=1\nWATCHDOG=1",
  ]);
  stopping();
  pass(60);
  assert.deepEqual(received, ["8000 /run/notify STOPPING=1"]);
});
