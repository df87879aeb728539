import assert from "node:assert/strict";
import { test } from "node:test";
import { listen, portOf } from "../../demo/ports.ts";
import { until } from "../../lab/until.ts";
import { startDemo, untilQuorate } from "../demo/demo.ts";

test("the demo in recording mode says so and replays a quorum loss, even with stdin closed and its port in use", async (t) => {
  const busy = await listen({ host: "127.0.0.1", port: 0 });
  t.after(() => busy.close());
  const demo = await startDemo(t, ["--mode=recording", "--web.listen-address", `127.0.0.1:${portOf(busy)}`]);
  demo.closeInput();
  assert.match(demo.printed(), /^Port \d+ is in use.*--web.listen-address/m);
  const [url] = demo.urls;
  assert.match(await (await fetch(url)).text(), /This is a recording/);
  assert.ok((await fetch(`${url}/runbooks/`)).ok);

  await demo.prints(/urgent\n│ recording: node1 .*quorum/);
  const scrape = await untilQuorate(url, 1);
  assert.match(scrape.text, /cluster_name="recording"/);
  assert.equal(scrape.value("votequorum_quorum_changes_total", { to: "inquorate" }), 1);
  await until("all votes are back", async () => (await untilQuorate(url, 1)).value("votequorum_total_votes") === 3);
});
