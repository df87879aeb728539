// The one test on a real corosync that also runs in a plain container.
// @group loopback
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { lacks } from "../../lab/lacks.ts";
import { startNetwork } from "../../lab/network.ts";
import type { Scrape } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";
import { startDemo, untilQuorate } from "../demo/demo.ts";
import { needs } from "../helpers/needs.ts";

const THIS_HOST = { host: "localhost", wrapper: [], shm: "/dev/shm" };

test(
  "without namespaces, the demo runs one corosync on loopback, counts and notifies its quorum loss, and leaves nothing behind",
  needs("corosync"),
  async (t) => {
    const { host, wrapper, shm } = lacks(["lab"]) === undefined ? await startContainer(t) : THIS_HOST;
    const filesBefore = readdirSync(shm);
    const demo = await startDemo(t, [`--web.listen-address=${host}:0`], wrapper);
    assert.match(demo.printed(), /^==> .* on loopback, because .*cluster needs/);
    const [url] = demo.urls;
    assert.equal((await untilQuorate(url, 1)).value("votequorum_expected_votes"), 1);
    assert.match(demo.printed(), /^ {2}status .*WARNING/m);
    assert.match(await demo.type("status"), /^VOTEQUORUM WARNING: quorate/);

    assert.equal(await demo.type("expect 3"), "");
    await untilVotes(url, { quorate: 0, expected: 3 });
    await demo.prints(/urgent\n│ demo: .*quorum/);
    assert.match(await demo.type("status"), /^VOTEQUORUM CRITICAL/);
    await until("status names the setting, which is not in corosync.conf", async () =>
      (await demo.type("status")).includes("The running configuration lists 1 vote, but sets expected_votes: 3."),
    );

    assert.equal(await demo.type("expect 1"), "");
    const scrape = await untilVotes(url, { quorate: 1, expected: 1 });
    assert.equal(scrape.value("votequorum_quorum_changes_total", { to: "inquorate" }), 1);
    assert.equal(scrape.value("votequorum_quorum_changes_total", { to: "quorate" }), 1);
    for (const direction of ["up", "down"]) {
      assert.equal(scrape.value("votequorum_expected_votes_changes_total", { direction }), 1, direction);
    }

    demo.interrupt();
    await until("corosync has removed its files in /dev/shm", () =>
      readdirSync(shm).every((name) => !name.startsWith("qb-") || filesBefore.includes(name)),
    );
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

/** Quorum comes with a callback, and the votes only with the poll after it. */
function untilVotes(url: string, { quorate, expected }: { quorate: 0 | 1; expected: number }): Promise<Scrape> {
  return until(`${url} shows ${expected} expected votes`, async () => {
    const scrape = await untilQuorate(url, quorate);
    return scrape.value("votequorum_expected_votes") === expected && scrape;
  });
}

/** A machine whose root cannot create namespaces. */
async function startContainer(t: TestContext) {
  const { hub, hubAddress } = await startNetwork();
  t.after(hub.end);
  const wrapper = [
    ...["nsenter", `--target=${hub.pid}`, "--net", "--mount", `--wdns=${process.cwd()}`],
    ...["setpriv", "--bounding-set=-sys_admin,-net_admin", "--inh-caps=-all"],
  ];
  return { hub, host: hubAddress, wrapper, shm: hub.path("/dev/shm") };
}
