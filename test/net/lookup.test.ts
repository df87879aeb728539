// What a dead name server does to lookups.
import assert from "node:assert/strict";
import dns from "node:dns";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { defaultClient } from "../../src/config/client/http-client.ts";
import { createHttpClient } from "../../src/net/client.ts";

test("while DNS is down, retries share one lookup, and at most four lookups run for peers", async (t) => {
  const asked: string[] = [];
  const hanging: ((error: Error) => void)[] = [];
  t.mock.method(dns, "lookup", (name: string, _: object, fail: (error: Error) => void) => {
    asked.push(name);
    hanging.push(fail);
  });
  const send = createHttpClient({ client: { ...defaultClient, timeoutMs: 1 } });
  const giveUp = (name: string, isLowPriority: boolean) =>
    assert.rejects(send({ method: "GET", url: `http://${name}`, isLowPriority }));
  for (const name of ["a", "b", "c", "d", "e"]) await giveUp(name, true);
  for (const name of ["ping", "ping", "ping", "am"]) await giveUp(name, false);
  assert.deepEqual(asked.splice(0), ["a", "b", "c", "d", "ping", "am"]);

  for (const fail of hanging) fail(new Error("no answer"));
  await settled();
  await giveUp("ping", false);
  assert.deepEqual(asked, ["e", "ping"]);
});
