import assert from "node:assert/strict";
import dns from "node:dns";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { test } from "node:test";
import { fullyQualifiedHostname } from "../../src/net/own-name.ts";

test("a short host name is completed from the name of its address, which is remembered while lookups fail", async (t) => {
  const hostname = t.mock.method(os, "hostname", () => "node1.example.org");
  syncBuiltinESMExports();
  let nameOfAddress = "localhost.localdomain";
  const lookup = t.mock.method(dns, "lookup", (_name: string, _: object, done: (error: null, found: object) => void) =>
    done(null, [{ address: "192.0.2.1" }]),
  );
  t.mock.method(dns.promises, "lookupService", () => Promise.resolve({ hostname: nameOfAddress, service: "0" }));
  assert.equal(await fullyQualifiedHostname(), "node1.example.org");

  hostname.mock.mockImplementation(() => "node1");
  assert.equal(await fullyQualifiedHostname(), undefined);
  nameOfAddress = "node1.example.test";
  assert.equal(await fullyQualifiedHostname(), "node1.example.test");
  lookup.mock.mockImplementation(() => assert.fail());
  assert.equal(await fullyQualifiedHostname(), "node1.example.test");
});
