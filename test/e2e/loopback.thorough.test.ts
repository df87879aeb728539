// The one test on a real corosync that also runs in a plain container.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { lacks } from "../../lab/lacks.ts";
import { startNetwork } from "../../lab/network.ts";
import { startDemo, untilQuorate } from "../demo/demo.ts";
import { needs } from "../helpers/needs.ts";

test(
  "without namespaces, the demo runs one corosync on loopback, whose quorum loss is counted and notified",
  needs("corosync"),
  async (t) => {
    const { host, wrapper } =
      lacks(["lab"]) === undefined ? await startContainer(t) : { host: "localhost", wrapper: [] };
    const demo = await startDemo(t, [`--web.listen-address=${host}:0`], wrapper);
    assert.match(demo.printed(), /^==> .* on loopback, because .*cluster needs/);
    const [url] = demo.urls;
    assert.equal((await untilQuorate(url, 1)).value("votequorum_expected_votes"), 1);

    assert.equal(await demo.type("expect 3"), "");
    assert.equal((await untilQuorate(url, 0)).value("votequorum_expected_votes"), 3);
    await demo.prints(/urgent\n│ demo: .*quorum/);
    assert.match(await demo.type("status"), /^VOTEQUORUM CRITICAL/);

    assert.equal(await demo.type("expect 1"), "");
    const scrape = await untilQuorate(url, 1);
    assert.equal(scrape.value("votequorum_quorum_changes_total", { to: "inquorate" }), 1);
  },
);

test(
  "the demo plays a recording instead of starting corosync if the host has a cluster's corosync.conf",
  needs("lab"),
  async (t) => {
    const { hub, wrapper } = await startContainer(t);
    await hub.writeFile("/etc/corosync/corosync.conf", "nodelist {\n node {\n  ring0_addr: pve1\n }\n}\n");
    const demo = await startDemo(t, [], wrapper);
    assert.match(demo.printed(), /^==> playing a recorded incident, because .*without a cluster of its own/);
  },
);

/** A machine whose root cannot create namespaces. */
async function startContainer(t: TestContext) {
  const { hub, hubAddress } = await startNetwork();
  t.after(hub.end);
  const wrapper = [
    ...["nsenter", `--target=${hub.pid}`, "--net", "--mount", `--wdns=${process.cwd()}`],
    ...["setpriv", "--bounding-set=-sys_admin,-net_admin", "--inh-caps=-all"],
  ];
  return { hub, host: hubAddress, wrapper };
}
