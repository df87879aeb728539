// From a cut through forced quorum to the repair by the runbook: what the phone gets, and what each command says.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { perform } from "../../../lab/commands.ts";
import { startExporters, untilConfigured } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import { says } from "../../helpers/says.ts";

const FIRST_ADVICE = "Do not reconnect the partitions yet. Any fault of the network that is named below has to wait.";
const SIDES = "node1, node2 / node3";
/** The all-clear waits for 2 calm minutes. */
const ALL_CLEAR_TIMEOUT_MS = 300_000;

test("a split brain is urgent on the phone, and every command says what not to do, and leads to its runbook", async () => {
  await using cluster = await startCluster({ nodes: 3, timers: "default", resolveNames: true });
  using phone = await startRecorder(cluster.hostAddress);
  const exporters = await startExporters(cluster, [`--notify.url=ntfy+${phone.url}/topic`]);
  for (const exporter of exporters) await untilConfigured(exporter);
  const type = (line: string) => perform({ cluster, exporters, monitoring: undefined }, line);
  const titles = () => phone.requests.map(({ headers }) => [headers["priority"], headers["title"]].join(" "));
  const untilSent = (title: string, timeoutMs?: number) =>
    until(title, () => phone.requests[titles().indexOf(title)], timeoutMs);

  await type("cut node3");
  await untilSent("5 lab: node3 has lost quorum");
  await type("expected 1 node3");
  await untilSent("4 lab: quorum is forced on node3");
  const { body } = await untilSent("5 lab: the cluster has a split brain");
  assert.ok(body.includes(`${SIDES}.\nDo not reconnect the partitions yet.`), body);
  assert.doesNotMatch(body, /power/);

  for (const number of [1, 3]) {
    const page = await (await exporters[number - 1]?.get("/"))?.text();
    const texts = [(page ?? "").replace(/&quot;|&#34;|<\/?code>/g, '"')];
    for (const command of ["status", "status --cluster", "doctor", "why"]) {
      texts.push(await says(cluster.node(number), command, /split brain.* runbook CorosyncSplitBrain\.md \d$/i));
    }
    for (const text of texts.map((each) => each.replace(/\s+/g, " "))) {
      assert.ok(text.includes(SIDES) && text.includes(FIRST_ADVICE), text);
      assert.doesNotMatch(text, /power its|nodes off|cfgtool -R/);
    }
  }
  await says(cluster.node(1), "status", /^VOTEQUORUM CRITICAL: .* 2$/);

  await type("off node3");
  await says(cluster.node(1), "why", /Split brain: node1 and node2 were separated from node3/);
  await type("boot node3");
  const allClear = await untilSent("3 lab: all 3 nodes are back", ALL_CLEAR_TIMEOUT_MS);
  assert.match(allClear.body, /^The cluster had a split brain\.$/m);
  const sent = titles().join("\n");
  assert.equal(sent.match(/ back$/gm)?.length, 1, sent);
});
