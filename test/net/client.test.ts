// Limits and failures of the HTTP client. test/config/client/http-client.thorough.test.ts covers its settings.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { inspect } from "node:util";
import { defaultClient } from "../../src/config/client/http-client.ts";
import { createHttpClient, type HttpRequest } from "../../src/net/client.ts";
import { RequestError, type RequestErrorCode } from "../../src/net/request-error.ts";

async function request(t: TestContext, handle: RequestListener, options: Partial<HttpRequest> = {}) {
  const server = createServer(handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const url = `http://bob:s3cret%21@127.0.0.1:${port}/s3cret?key=s3cret`;
  return createHttpClient({ client: defaultClient })({ method: "GET", url, ...options });
}

test("each kind of failed request has its error code, and the error reveals neither path, query nor login of the URL", async (t) => {
  async function fails(code: RequestErrorCode, handle: RequestListener, options: Partial<HttpRequest> = {}) {
    await assert.rejects(request(t, handle, options), (error) => {
      assert.ok(error instanceof RequestError);
      assert.equal(error.code, code);
      assert.doesNotMatch(inspect(error), /s3cret/);
      return true;
    });
  }
  const endless: RequestListener = (_, response) => response.write("abc");
  await fails("timeout", () => undefined, { timeoutMs: 50 });
  await fails("timeout", endless, { timeoutMs: 200, maxBytes: 3 });
  await fails("too-large", endless, { maxBytes: 2 });
  await fails("closed", ({ socket }) => socket.destroy());
  await fails("not-http", ({ socket, url = "" }) => socket.end(url));
  await fails("not-http", (_, response) => response.writeHead(101, { connection: "upgrade", upgrade: "x" }).end());
  await fails("redirect", (_, response) => response.writeHead(307, { location: "http://[/s3cret" }).end());
  await fails("other", endless, { url: "http://[/s3cret" });
  const stop = new AbortController();
  await fails("aborted", () => stop.abort(), { signal: stop.signal });
});

test("the login of a URL is sent as basic authentication", async (t) => {
  const { text } = await request(t, ({ headers }, response) => response.end(headers.authorization));
  assert.equal(text, `Basic ${btoa("bob:s3cret!")}`);
});

test("Retry-After is read as seconds, or as a date by the server's clock", async (t) => {
  const date = "Tue, 03 Feb 2015 02:00:00 GMT";
  const cases = { "7": 7_000, "Tue, 03 Feb 2015 02:01:00 GMT": 60_000, soon: undefined };
  for (const [header, expected] of Object.entries(cases)) {
    const { status, retryAfterMs } = await request(t, (_, response) =>
      response.writeHead(429, { date, "retry-after": header }).end(),
    );
    assert.deepEqual([status, retryAfterMs], [429, expected]);
  }
});

test("a GET follows five redirects with status 302, and a POST none", async (t) => {
  let count = 0;
  const loop: RequestListener = (_, response) => {
    count += 1;
    response.writeHead(302, { location: "/again" }).end();
  };
  await request(t, loop, { method: "POST" });
  assert.equal(count, 1);
  assert.equal((await request(t, loop)).status, 302);
  assert.equal(count, 1 + 6);
});
