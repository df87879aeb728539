import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { test } from "node:test";
import type { KnownEvent } from "../../../src/state/quorum/recorded-event.ts";
import { folderOf } from "../../helpers/folder.ts";
import { serve, until } from "../../helpers/serve.ts";
import { events } from "../../helpers/statuses.ts";

test("/api/v1/events lists events newest first, and filters by since, until, before, kind and limit", async (t) => {
  const { get } = await serve(t);
  const cases = [
    ["", [5, 4, 3, 2, 1]],
    ["?before=4&limit=2", [3, 2]],
    ["?limit=2", [5, 4]],
    ["?kind=quorum-lost&kind=quorum-gained", [5, 1]],
    ["?kind=quorum-lost,quorum-gained&limit=1", [5]],
    ["?since=2026-02-03T02:10:31Z", [5, 4, 3]],
    ["?since=2026-02-03T03:10:31%2B01:00&until=1770084631", [5, 4, 3]],
    ["?until=2026-02-03T01:30:00Z", [1]],
    ["?until=999999999999", [5, 4, 3, 2, 1]],
    ["?until=9999-12-31T23:00:00-10:00", [5, 4, 3, 2, 1]],
    ["?since=999999999999", []],
  ] as const;
  for (const [query, ids] of cases) {
    const { body } = await get(`/api/v1/events${query}`);
    const answer = JSON.parse(body) as { events: readonly KnownEvent[] };
    assert.deepEqual(
      answer.events.map(({ id }) => id),
      ids,
      query,
    );
  }
});

test("an invalid parameter is refused with its name, value and what is accepted", async (t) => {
  const { get } = await serve(t);
  const wrong = [
    ["since=", /^since: "" is not accepted, expected 2026-/],
    ["until=yesterday", /^until: "yesterday"/],
    ["since=2026-02-31T25:00:00Z", /^since: /],
    ["limit=0", /^limit: "0" is not accepted, expected a number from 1 to/],
    ["limit=1e3", /^limit: /],
    ["kind=quorum", /^kind: "quorum" is not accepted, expected quorum-lost, /],
    ["before=noon", /^before: "noon" is not accepted, expected the id/],
    ["form=x", /^unknown parameter "form"/],
  ] as const;
  for (const [query, message] of wrong) {
    const { status, body } = await get(`/api/v1/events?${query}`);
    assert.equal(status, 400, query);
    assert.match(body, message);
  }
});

/** Resolves with the response headers. */
async function openStream(port: number, lastEventId?: string, query = "") {
  const path = `/api/v1/events/stream${query}`;
  const headers = lastEventId && { "Last-Event-ID": lastEventId };
  const sent = request({ port, path, agent: false, ...(headers && { headers }) }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const stream = { text: "", isOpen: true };
  response.on("data", (chunk) => (stream.text += String(chunk)));
  response.on("error", () => undefined);
  response.on("close", () => (stream.isOpen = false));
  return stream;
}

// This is the first test with a stream, because its mock would keep that of an earlier test from clearing its timer.
test("a changed web config ends the event stream, and an event at that moment is not written to it", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const webConfigFile = `${folderOf(t, { "web.yml": "{}" })}/web.yml`;
  const listeners = new Set<(events: readonly KnownEvent[]) => void>();
  const { port, log } = await serve(
    t,
    { webConfigFile, webConfigIntervalMs: 10 },
    {
      subscribe(listener) {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
  );
  const stream = await openStream(port);
  writeFileSync(webConfigFile, "{} # renewed");
  await until(() => log.join().includes("Web config reloaded"));
  t.mock.timers.tick(5_000);
  for (const listener of listeners) listener(events);
  await until(() => !stream.isOpen);
  assert.equal(stream.text, ":\n\n");
});

test("the stream sends missed events first, and then each new one", async (t) => {
  const listeners = new Set<(events: readonly KnownEvent[]) => void>();
  const { port } = await serve(
    t,
    {},
    {
      subscribe(listener) {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
  );
  const stream = await openStream(port, "3");
  const event: KnownEvent = { id: 6, time: "2026-02-03T02:20:00.000Z", kind: "quorum-gained" };
  await until(() => listeners.size === 1);
  for (const listener of listeners) listener([event]);
  await until(() => stream.text.includes(JSON.stringify(event)));
  assert.deepEqual(stream.text.match(/^id: .*$/gm), ["id: 4", "id: 5", "id: 6"]);
  assert.ok(stream.text.startsWith(`id: 4\nevent: total-votes-changed\ndata: ${JSON.stringify(events[3])}\n\n`));
});

test("event kinds outside the default list are served only if the kind parameter asks for them", async (t) => {
  const time = "2026-02-03T02:20:00.000Z";
  const history = () =>
    ["token-lost", "of-a-newer-version", "quorum-lost"].map((kind, index) => ({ id: index + 1, time, kind }));
  const { get, port } = await serve(t, {}, { events: history });
  const idsIn = (text: string) =>
    text
      .match(/(?<="id":)\d/g)
      ?.sort()
      .join();
  for (const [query, ids] of Object.entries({ "": "3", "?kind=token-lost,quorum-lost": "1,3", "?kind=all": "1,2,3" })) {
    assert.equal(idsIn((await get(`/api/v1/events${query}`)).body), ids);
    const stream = await openStream(port, "0", query);
    await until(() => stream.text.includes("quorum-lost"));
    assert.equal(idsIn(stream.text), ids);
  }
});

test("a client with many streams does not block other clients", async (t) => {
  const { port, get } = await serve(t);
  for (let count = 0; count < 100; count += 1) await openStream(port);
  const stream = await openStream(port, "0");
  await until(() => stream.text.includes("id: 5"));
  assert.equal((await get("/metrics")).status, 200);
  assert.equal((await get("/api/v1/events")).status, 200);
});
