// A password in a URL is used as written, or refused without being shown. docs/configure.md has the exceptions.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { authHeaderFromUrl } from "../../../src/config/client/http-client.ts";
import { type Config, loggableSettings, readConfigWithReceivers, receiverLines } from "../../../src/config/config.ts";
import { exporterUrlFormat } from "../../../src/config/flags/formats.ts";
import { allReceivers, readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { UsageError } from "../../../src/config/usage-error.ts";
import { inMemory } from "../in-memory.ts";

const HOST = "host.test:81";
/** No word begins with two hexadecimal digits, with which a % before it would be an escape. */
const WORDS = ["qzx", "zq.xq", "7"];
const PART_OF_PASSWORD = /qzx|zq|xq|7/;
const RUNS = { seed: 25, numRuns: 500 };

const users = fc.constantFrom("bob", "ops@corp.test", "");
const passwords = fc
  .array(fc.constantFrom(...WORDS, "@", ":", "/", "?", "#", "%"), { minLength: 1, maxLength: 6 })
  .map((parts) => parts.join(""))
  .filter((password) => !password.includes("%77"));

const places: Readonly<Record<string, (login: string) => object>> = {
  webhook: (login) => ({ webhooks: [{ url: `https://${login}@${HOST}/hook` }] }),
  heartbeat: (login) => ({ heartbeats: [{ url: `http://${login}@${HOST}` }] }),
  phone: (login) => ({ notify: [{ url: `ntfy+https://${login}@${HOST}/topic` }] }),
  mailbox: (login) => ({ notify: [{ url: `smtp://${login}@${HOST}?to=ops@example.org` }] }),
  proxy: (login) => ({ webhooks: [{ url: "https://hook.test", proxy_url: `http://${login}@${HOST}` }] }),
};

async function read(file: object): Promise<Config> {
  return readConfigWithReceivers([], {}, await readReceiversFile("file", {}, inMemory({ file: JSON.stringify(file) })));
}

function assertUsed(config: Config, login: string): void {
  const { url, client } = allReceivers(config)[0] ?? assert.fail();
  const header = client.proxy ? client.proxy.headers["Proxy-Authorization"] : authHeaderFromUrl(new URL(url));
  assert.deepEqual([new URL(client.proxy?.origin ?? url).host, header], [HOST, `Basic ${btoa(login)}`]);
  assert.doesNotMatch(JSON.stringify([receiverLines(config), loggableSettings(config)]), PART_OF_PASSWORD);
  assert.deepEqual(config.warnings, []);
}

/**
 * Whether the login also reads as an address with a path or a query, which has to stay valid. That takes a port, which may
 * be empty, or an @ and a host before the first / or ?.
 */
function hasSecondReading(login: string): boolean {
  return /^[^/?#]*(?::\d*|@[^/?#:@]+)[/?]/.test(login);
}

for (const [place, fileWith] of Object.entries(places)) {
  test(`a password without escapes in the URL of a ${place} is used as written, or refused without being shown`, async () => {
    const property = fc.asyncProperty(users, passwords, async (user, password) => {
      const login = `${user}:${password}`;
      const result = await read(fileWith(login)).catch((error: unknown) =>
        error instanceof UsageError ? error : assert.fail(String(error)),
      );
      if (result instanceof UsageError) {
        assert.match(password, /[/?#]/);
        assert.doesNotMatch(result.message, PART_OF_PASSWORD);
      } else if (hasSecondReading(login) && place !== "proxy" && place !== "mailbox") {
        assert.match(result.warnings.join(), /write %2F, %3F and %23/);
      } else assertUsed(result, login);
    });
    await fc.assert(property, RUNS);
  });

  test(`every password in the URL of a ${place} works with the escapes of the manual`, async () => {
    const property = fc.asyncProperty(users, passwords, async (user, password) => {
      const escaped = password.replace(/[/?#%]/g, (sign) => encodeURIComponent(sign));
      assertUsed(await read(fileWith(`${user}:${escaped}`)), `${user}:${password}`);
    });
    await fc.assert(property, RUNS);
  });
}

test("a login of which a part would become the host is refused if the rest cannot be a path or a query", async () => {
  for (const login of ["bob:/x", "bob:P@ssw0rd/1", "bob:12#x", "bob:P@ssw0rd#1", "bob:P@ss.word#1"]) {
    await assert.rejects(read({ webhooks: [{ url: `https://${login}@${HOST}/` }] }), /in the login/);
  }
});

test("the path of an exporter behind a proxy may have an @", () => {
  assert.equal(exporterUrlFormat.parse("http://proxy/node1@shop")?.address.prefix, "/node1@shop");
});

test("a webhook's URL with an @ after its host stays valid, with a warning only if it could end a login", async () => {
  for (const [url, warnings] of Object.entries({
    "https://example.org/webhookb2/a@b/IncomingWebhook/c": 0,
    "https://example.org/hook?a@b": 0,
    "http://10.0.0.1:8080/a@b": 0,
    "http://hook:8080/?to=ops@example.org": 0,
    "https://bob:s3cret@example.org/hook?to=ops@example.org": 0,
    "https://bob:s3cret@example.org:8443/a@b": 1,
    "http://hook:8080/hook?a@b": 1,
    "http://relay:8080?ops@example.org": 1,
    "http://relay?ops@example.org": 1,
    "http://bob:s3cret@relay:8080?ops@example.org": 1,
    "https://token@example.org:8443/rooms/ops@example.org": 1,
    "https://token@example.org:8443/ops@example.org": 1,
    "https://bob:s3cret@relay?ops@example.org": 1,
    "https://example.org:/a@b": 1,
    "https://:@example.org/a@b": 1,
    "https://example.org:443/webhookb2/a@b": 0,
    "https://example.org/hook#a@b": 0,
    "https://bob:s3cret@example.org/hook#a@b": 1,
  })) {
    const config = await read({ webhooks: [{ url }] });
    assert.deepEqual([config.webhooks[0]?.url, config.warnings.length], [new URL(url).href, warnings]);
  }
});

test("a URL with two readings is read as the manual's table says", async () => {
  for (const [login, host, warnings] of [
    ["bob:p@ss.word/1", "ss.word", 1],
    ["me@corp.test:12/a", "corp.test:12", 1],
    ["bob:p@ss?1", "ss", 1],
    ["bob:12?ab", "bob:12", 1],
    ["bob:12/a#b", "bob:12", 1],
    ["bob:12?a=b", "bob:12", 0],
  ] as const) {
    const config = await read({ webhooks: [{ url: `https://${login}@${HOST}` }] });
    assert.deepEqual([config.webhooks[0]?.name, config.warnings.length], [`https://${host}`, warnings], login);
  }
  assertUsed(await read({ webhooks: [{ url: `https://bob:50%41%2541%5C@${HOST}` }] }), "bob:50A%41\\");
});

test("an entry with a login in its URL and another beside it loads with a warning", async () => {
  for (const login of [{ bearer_token: "qzx" }, { basic_auth: { password: "qzx" } }]) {
    const { warnings } = await read({ webhooks: [{ url: `https://:qzx@${HOST}`, ...login }] });
    assert.match(warnings.join(), /remove one of the two logins$/);
    assert.doesNotMatch(warnings.join(), PART_OF_PASSWORD);
    assert.deepEqual((await read({ webhooks: [{ url: `https://${HOST}`, ...login }] })).warnings, []);
  }
});
