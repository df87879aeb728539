// Which address of a host is used, and when, in simulated time.
import assert from "node:assert/strict";
import { Socket } from "node:net";
import { test, type TestContext } from "node:test";
import { openConnection } from "../../src/net/connection.ts";
import { withDeadline } from "../../src/net/deadline.ts";
import type { HostLookup } from "../../src/net/lookup.ts";
import { errorText } from "../../src/text.ts";
import { startClock } from "../helpers/clock.ts";

/** A number is the round trip in milliseconds. */
type Path = number | "refused" | "black hole";

/** Says how an attempt with a limit of 9 s ends, and which sockets it leaves open. */
async function connect(
  t: TestContext,
  paths: Readonly<Record<string, Path>>,
  lookup: HostLookup = () => Promise.resolve(Object.keys(paths)),
) {
  using clock = startClock();
  const hosts = new Map<Socket, string>();
  function simulate(this: Socket, [{ host }]: [{ host: string }]): Socket {
    hosts.set(this, host);
    const path = paths[host];
    if (path === "refused") this.destroy(new Error(`${host} refuses`));
    if (typeof path === "number") setTimeout(() => this.destroyed || this.emit("connect"), path);
    return this;
  }
  t.mock.method(Socket.prototype, "connect", simulate);
  const ending = withDeadline(9_000, undefined, (signal) =>
    openConnection({ host: "phone.test", port: 443 }, lookup, signal),
  )
    .then((socket) => hosts.get(socket), errorText)
    .then((result) => ({ result, ms: clock.nowMs() }));
  await clock.runUntil(20_000);
  const open = [...hosts.keys()].filter(({ destroyed }) => !destroyed).length;
  return { ...(await ending), open };
}

test("a dead IPv6 route delays the IPv4 connection by only 250 ms, even with several IPv6 addresses", async (t) => {
  const paths = { "2001:db8::1": "black hole", "2001:db8::2": "black hole", "192.0.2.1": 10 } as const;
  assert.deepEqual(await connect(t, paths), { result: "192.0.2.1", ms: 260, open: 1 });
});

test("a slow connection attempt keeps running, and can win, while the next addresses are tried", async (t) => {
  const paths = { "192.0.2.1": 1_500, "2001:db8::1": "refused", "192.0.2.2": 1_500 } as const;
  assert.deepEqual(await connect(t, paths), { result: "192.0.2.1", ms: 1_500, open: 1 });
});

test("after a refusal the next address is tried at once, and none after a success", async (t) => {
  const paths = { "192.0.2.1": "refused", "192.0.2.2": 10, "192.0.2.3": 1 } as const;
  assert.deepEqual(await connect(t, paths), { result: "192.0.2.2", ms: 10, open: 1 });
});

test("if all addresses refuse, the first error is reported", async (t) => {
  const paths = { "192.0.2.1": "refused", "192.0.2.2": "refused" } as const;
  assert.deepEqual(await connect(t, paths), { result: "192.0.2.1 refuses", ms: 0, open: 0 });
});

test("a timeout closes the sockets of all connection attempts", async (t) => {
  const paths = { "192.0.2.1": "black hole", "192.0.2.2": 10_000 } as const;
  assert.deepEqual(await connect(t, paths), { result: "no answer within 9 s", ms: 9_000, open: 0 });
});

test("a timeout during the DNS lookup is reported as no answer from the name servers", async (t) => {
  const { result } = await connect(t, {}, () => new Promise(() => undefined));
  assert.equal(result, "cannot resolve phone.test (no answer from the name servers)");
});
