import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { folderOf } from "../../helpers/folder.ts";
import { serve, until } from "../../helpers/serve.ts";

/** With a low cost, because many are compared here. */
const hashes = { carol: hashSync("carol123", 4), dave: hashSync("dave123", 4) };

function usersFile(t: TestContext, users: Readonly<Record<string, string>>) {
  const text = JSON.stringify({ basic_auth_users: users });
  return join(folderOf(t, { "web.yml": text }), "web.yml");
}

test("a missing or wrong login gets 401 as in exporter-toolkit, except on /-/healthy", async (t) => {
  const { get } = await serve(t, { webConfigFile: usersFile(t, hashes) });
  const cases = [
    [undefined, 401],
    ["dave:dave123", 200],
    ["carol:carol123", 200],
    ["dave:bad", 401],
    ["nonexistent:nonexistent", 401],
    // exporter-toolkit compares unknown users with this one.
    ["nonexistent:fakepassword", 401],
    ["nonexistent:fakepassword", 401],
  ] as const;
  for (const [auth, status] of cases) {
    const answer = await get("/metrics", auth === undefined ? {} : { auth });
    assert.equal(answer.status, status, auth);
    const challenge = answer.headers["www-authenticate"]?.split(" ")[0];
    assert.equal(challenge, status === 401 ? "Basic" : undefined);
  }
  assert.equal((await get("/-/healthy")).status, 200);
  assert.equal((await get("/nothing")).status, 401);
});

test("100 valid and 100 invalid concurrent logins get the right answers", async (t) => {
  const { get } = await serve(t, { webConfigFile: usersFile(t, hashes) });
  const logins = Array.from({ length: 200 }, (_, index) => index % 2 === 0);
  const answers = await Promise.all(
    logins.map((isRight) => get("/metrics", { auth: isRight ? "dave:dave123" : "dave:bad" })),
  );
  assert.deepEqual(
    answers.map(({ status }) => status),
    logins.map((isRight) => (isRight ? 200 : 401)),
  );
});

test("a hash with a high cost does not delay logins of other users", async (t) => {
  // With cost 18 one comparison takes at least 20 s.
  const bob = "$2y$18$4VeFDzXIoPHKnKTU3O3GH.N.vZu06CVqczYZ8WvfzrddFU6tGqjR.";
  const webConfigFile = usersFile(t, { ...hashes, bob });
  const { get } = await serve(t, { webConfigFile });
  const slow = get("/metrics", { auth: "bob:guess" }).then(
    () => "bob",
    () => "bob",
  );
  const quick = get("/metrics", { auth: "dave:dave123" }).then(() => "dave");
  assert.equal(await Promise.race([slow, quick]), "dave");
});

test("a client that tries many passwords does not lock out others", async (t) => {
  const webConfigFile = usersFile(t, { dave: hashSync("dave123", 8) });
  const { get } = await serve(t, { webConfigFile });
  // Attempts that wait too long lose their connection.
  const guesses = Array.from({ length: 100 }, (_, index) =>
    get("/metrics", { auth: `dave:${index}`, localAddress: "127.0.0.2" }).then(
      (guess) => guess.status,
      () => undefined,
    ),
  );
  const { status } = await get("/metrics", { auth: "dave:dave123" });
  assert.equal(status, 200);
  const statuses = await Promise.all(guesses);
  assert.ok(statuses.includes(503));
  assert.ok(!statuses.includes(200));
});

test("a changed password is valid without a restart, and the old one is not", async (t) => {
  const webConfigFile = usersFile(t, hashes);
  const { get } = await serve(t, { webConfigFile, webConfigIntervalMs: 20 });
  const auth = "dave:dave123";
  assert.equal((await get("/metrics", { auth })).status, 200);
  const users = { dave: hashSync("new", 4) };
  writeFileSync(webConfigFile, JSON.stringify({ basic_auth_users: users }));
  await until(async () => (await get("/metrics", { auth: "dave:new" })).status === 200);
  assert.equal((await get("/metrics", { auth })).status, 401);
});

test("requests beyond rate_limit get status 429, except on /-/healthy", async (t) => {
  const rate_limit = { interval: "1h", burst: 2 };
  const folder = folderOf(t, { "web.yml": JSON.stringify({ rate_limit }) });
  const { get } = await serve(t, { webConfigFile: join(folder, "web.yml") });
  const statuses: (number | undefined)[] = [];
  for (const path of ["/metrics", "/-/healthy", "/-/healthy", "/", "/"]) {
    statuses.push((await get(path)).status);
  }
  assert.deepEqual(statuses, [200, 200, 200, 200, 429]);
});

test("a rate_limit that is added needs no restart, and refuses everything without a burst", async (t) => {
  const webConfigFile = join(folderOf(t, { "web.yml": "" }), "web.yml");
  const { get, log } = await serve(t, { webConfigFile, webConfigIntervalMs: 20 });
  assert.equal((await get("/metrics")).status, 200);
  writeFileSync(webConfigFile, "rate_limit: { interval: 1ms }");
  await until(() => log.join().includes("Web config reloaded"));
  assert.equal((await get("/metrics")).status, 429);
});
