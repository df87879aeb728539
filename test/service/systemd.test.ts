import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { notifySystemd } from "../../src/service/systemd.ts";

test("systemd is notified of readiness, liveness and status, even if a message was lost", (t) => {
  mock.timers.enable({ apis: ["setInterval"] });
  t.after(() => mock.timers.reset());
  const received: string[] = [];
  const warnings: unknown[] = [];
  const warn = (fields: unknown) => warnings.push(fields);
  let error: string | undefined = "Resource temporarily unavailable";
  const stopping = notifySystemd(
    { NOTIFY_SOCKET: "/run/notify", WATCHDOG_USEC: "6000000" },
    (address, text) => {
      if (error === undefined) received.push(`${address} ${text}`);
      return error;
    },
    () => "quorate,\n3 of 3",
    { debug: warn, info: warn, warn, error: warn },
  );
  mock.timers.tick(2_000);
  assert.deepEqual([received.length, warnings.length], [0, 1]);

  error = undefined;
  mock.timers.tick(6_000);
  assert.equal(received.length, 3);
  const expected = "/run/notify READY=1\nWATCHDOG=1\nSTATUS=quorate, 3 of 3";
  assert.ok(received.every((text) => text === expected));
  stopping();
  mock.timers.tick(60_000);
  assert.deepEqual(received.slice(3), ["/run/notify STOPPING=1"]);
});
