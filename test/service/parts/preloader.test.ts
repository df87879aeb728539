import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { defaultClient } from "../../../src/config/client/http-client.ts";
import { uncachedNames } from "../../../src/net/lookup.ts";
import { createNetwork } from "../../../src/net/network.ts";
import { startDeliveryPreloader } from "../../../src/service/parts/preloader.ts";

test("receivers' files are read and their host names resolved at startup and every 5 minutes, even while a DNS lookup hangs", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  let hosts = ["a.test", "b.test"];
  const resolved: string[] = [];
  const network = createNetwork(
    uncachedNames((hostname) => {
      resolved.push(hostname);
      return new Promise(() => undefined);
    }),
  );
  const refresh = t.mock.method(network.secureContexts, "refresh");
  const preparePeers = t.mock.fn();
  const targetOf = (name: string) => ({ name, url: `http://${name}`, client: defaultClient });
  const { close } = startDeliveryPreloader({
    network,
    reloadTargets: () => Promise.resolve(hosts.map(targetOf)),
    preparePeers,
    onError: assert.ifError,
  });
  hosts = ["renewed.test"];
  t.mock.timers.tick(5 * 60_000);
  await settled();
  close();
  assert.deepEqual(resolved, ["a.test", "b.test", "renewed.test"]);
  assert.equal(refresh.mock.callCount(), 2);
  assert.equal(preparePeers.mock.callCount(), 2);
});

test("a receiver counts as unreachable after two failed DNS lookups in a row, until a lookup succeeds", async () => {
  let isKnown = false;
  const target = { name: "a", url: "http://a.test", client: defaultClient };
  const { renew, whyUnreachable, close } = startDeliveryPreloader({
    network: createNetwork(
      uncachedNames(() => (isKnown ? Promise.resolve(["192.0.2.1"]) : Promise.reject(new Error("no such name")))),
    ),
    reloadTargets: () => Promise.resolve([target]),
    preparePeers: () => undefined,
    onError: assert.ifError,
  });
  close();
  await settled();
  assert.equal(whyUnreachable(target), undefined);
  renew();
  await settled();
  assert.match(whyUnreachable(target) ?? "", /cannot be resolved/);
  isKnown = true;
  renew();
  await settled();
  assert.equal(whyUnreachable(target), undefined);
});
