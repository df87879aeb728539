// When a node sends its alert, with failures of the node, corosync, the exporter and Alertmanager.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { nodelist, quorum } from "../../helpers/events.ts";
import { Simulation } from "./simulation.ts";

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;

const ALONE = [1];
const ALL = [1, 2, 3];

test("a quorum loss is sent to Alertmanager at once, and resolved 30 s after quorum is back", async () => {
  using node = await Simulation.start();
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  await node.setMembers(ALONE);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  await node.pass(5 * MINUTE);
  await node.setMembers(ALL);
  await node.pass(29 * SECOND);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  await node.pass(2 * SECOND);
  assert.equal(node.alertmanager.outcome(), "1 page, ended");
  assert.equal(node.pager.missed(), 0);
});

test("a quorum loss is sent at once while an earlier GET to Alertmanager still hangs", async () => {
  using node = await Simulation.start();
  node.alertmanager.isAnswering = false;
  await node.pass(6 * MINUTE);
  await node.setMembers(ALONE);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
});

test("an Alertmanager that has forgotten the alert in a restart receives it again within a minute", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  await node.pass(5 * SECOND);
  node.alertmanager.restart();
  await node.pass(MINUTE);
  assert.ok(node.alertmanager.isFiring());
  assert.equal(node.alertmanager.outcome(), "1 page, open");
});

test("the resolved alert is sent, although Alertmanager was restarted while the node was off", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  await node.powerOff();
  node.alertmanager.restart();
  await node.startExporter();
  await node.startCorosync();
  await node.setMembers(ALL);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(), "1 page, ended");
});

for (const [name, restartExporter] of [
  ["", false],
  [", and the exporter as well", true],
] as const) {
  test(`a resolved alert is sent again if, before notifying anybody of it, Alertmanager is restarted${name}`, async () => {
    using node = await Simulation.start();
    await node.setMembers(ALONE);
    await node.setMembers(ALL);
    await node.pass(31 * SECOND);
    assert.equal(node.alertmanager.outcome(), "1 page, ended");
    node.alertmanager.restart({ isEndDue: true });
    if (restartExporter) {
      node.killExporter();
      await node.startExporter();
    }
    await node.pass(MINUTE + SECOND);
    assert.equal(node.alertmanager.outcome(), "1 page, ended");
  });
}

test("Alertmanager gets a resolved alert once, and again after its restart unless alerts of other nodes are open", async () => {
  using node = await Simulation.start();
  const { alertmanager } = node;
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  await node.pass(31 * SECOND);
  const { length } = alertmanager.posts;
  await node.pass(5 * MINUTE);
  assert.equal(alertmanager.posts.length, length);
  alertmanager.restart();
  alertmanager.areOthersFiring = true;
  await node.pass(20 * MINUTE);
  assert.equal(alertmanager.posts.length, 0);
});

test("a resolved alert is held back while other nodes fire the same alert, and sent within a minute after they stop", async () => {
  using node = await Simulation.start();
  const { alertmanager } = node;
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  node.killExporter();
  alertmanager.restart();
  alertmanager.areOthersFiring = true;
  await node.startExporter();
  await node.pass(3 * MINUTE);
  assert.equal(alertmanager.posts.length, 0);
  alertmanager.areOthersFiring = false;
  await node.pass(MINUTE + SECOND);
  assert.equal(alertmanager.outcome(), "1 page, ended");
});

test("the status says how long ago an Alertmanager last answered", async () => {
  using node = await Simulation.start();
  await node.pass(MINUTE);
  await node.pager.test("info");
  await node.pass(20 * SECOND);
  assert.equal(node.pager.alertmanagers()[0]?.answerAgeSeconds, 20);
});

test("an Alertmanager that accepts the alert and drops it is reported as not delivering", async () => {
  using node = await Simulation.start();
  node.alertmanager.isFull = true;
  await node.setMembers(ALONE);
  await node.pass(MINUTE);
  const [status] = node.pager.alertmanagers();
  assert.equal(status?.pending, 1);
  assert.match(status.error ?? "", /dropped/);
  assert.match((await node.pager.test("info"))[0]?.error ?? "", /dropped/);
  node.alertmanager.isFull = false;
  await node.pass(10 * SECOND);
  assert.equal(node.pager.alertmanagers()[0]?.pending, 0);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
});

const RESET = "CorosyncNodeReset";

for (const method of ["GET", "POST"]) {
  test(`a page does not wait for a hanging ${method} about an open reset alert`, async () => {
    using node = await Simulation.start();
    await node.powerOff();
    await node.startExporter();
    await node.startCorosync();
    if (method === "GET") node.alertmanager.isAnswering = false;
    else node.alertmanager.delayed = [];
    await node.pass(2 * MINUTE);
    node.alertmanager.delayed = undefined;
    await node.setMembers(ALONE);
    assert.equal(node.alertmanager.outcome(), "1 page, open");
  });
}

test("a new page is sent at once while the status query after the previous resolved alert still hangs", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  await node.pass(29 * SECOND);
  node.alertmanager.isAnswering = false;
  await node.pass(2 * SECOND);
  await node.setMembers(ALONE);
  assert.equal(node.alertmanager.outcome(), "2 pages, open");
});

test("a new page is sent while the previous resolved alert is in flight, and keeps firing if that arrives later", async () => {
  using node = await Simulation.start();
  const { alertmanager } = node;
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  const delayed: (() => void)[] = [];
  alertmanager.delayed = delayed;
  await node.pass(31 * SECOND);
  alertmanager.delayed = undefined;
  await node.setMembers(ALONE);
  assert.match(alertmanager.posts.at(-1)?.annotations["description"] ?? "", /no quorum/);
  assert.equal(delayed.length, 1);
  delayed[0]?.();
  await node.pass(SECOND);
  assert.ok(alertmanager.isFiring());
});

test("a page that was in flight together with the previous resolved alert is resent after Alertmanager restarts", async () => {
  using node = await Simulation.start();
  const { alertmanager } = node;
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  const delayed: (() => void)[] = [];
  alertmanager.delayed = delayed;
  await node.pass(31 * SECOND);
  await node.setMembers(ALONE);
  alertmanager.delayed = undefined;
  for (const arrive of delayed) {
    arrive();
    await node.pass(SECOND);
  }
  alertmanager.restart();
  await node.pass(MINUTE);
  assert.ok(alertmanager.isFiring());
});

test("a node that was reset sends one ticket when it is back, which ends after an hour; an orderly reboot sends none", async () => {
  using node = await Simulation.start();
  await node.shutDown();
  await node.startExporter();
  await node.startCorosync();
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(RESET), "0 pages, ended");

  await node.powerOff();
  node.nowMs += 5 * MINUTE;
  node.alertmanager.isUp = false;
  await node.startExporter();
  await node.pass(5 * SECOND);
  // Also if the exporter is restarted before it could send it.
  node.killExporter();
  await node.startExporter();
  node.alertmanager.isUp = true;
  await node.startCorosync();
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(RESET), "1 page, open");
  const [page] = node.alertmanager.pages;
  assert.match(
    page?.annotations["description"] ?? "",
    /^Node node1 of cluster prod was reset after 2027-01-15 08:0.:.. UTC\. .* without a (clean )?shutdown/,
  );
  await node.pass(61 * MINUTE);
  assert.equal(node.alertmanager.outcome(RESET), "1 page, ended");
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
});

test("stuck membership pages once within 40 s, and resolves", async () => {
  const STUCK = "CorosyncMembershipStuck";
  using node = await Simulation.start();
  await node.apply([nodelist(node.nowMs, ALL)]);
  await node.pass(2 * SECOND);
  assert.equal(node.alertmanager.outcome(STUCK), "0 pages, ended");
  await node.pass(38 * SECOND);
  assert.equal(node.alertmanager.outcome(STUCK), "1 page, open");
  assert.match(
    node.alertmanager.pages[0]?.annotations["description"] ?? "",
    /^Node node1 of cluster prod: cluster membership has been stuck since 2027/,
  );
  await node.setMembers(ALL);
  await node.pass(3 * MINUTE);
  assert.equal(node.alertmanager.outcome(STUCK), "1 page, ended");
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.missed(), 0);
});

test("a node that has paged for its quorum does not page again when its membership gets stuck", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  await node.apply([nodelist(node.nowMs, ALL)]);
  await node.pass(2 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  assert.equal(node.alertmanager.outcome("CorosyncMembershipStuck"), "0 pages, ended");
});

test("an open alert that the first release saved in the journal is restored and resolved", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  node.killExporter();
  node.rewriteJournal(({ alert: { alerts, missed }, ...saved }) => {
    const { startsAtMs, life, acceptedLabels } = alerts["CorosyncQuorumLost"] ?? assert.fail();
    const loss = { startsAtMs, life, acceptedLabels };
    return { ...saved, alert: { loss, missed } };
  });
  node.alertmanager.restart();
  await node.setMembers(ALL);
  await node.startExporter();
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(), "1 page, ended");
  assert.equal(node.pager.missed(), 0);
});

test("a flapping network raises one alert, and a loss after that has resolved raises another", async () => {
  using node = await Simulation.start();
  for (let count = 0; count < 6; count += 1) {
    await node.setMembers(ALONE);
    await node.pass(10 * SECOND);
    await node.setMembers(ALL);
    await node.pass(10 * SECOND);
  }
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  await node.pass(70 * SECOND);
  await node.setMembers(ALONE);
  assert.equal(node.alertmanager.outcome(), "2 pages, open");
});

for (const [off, offMs, whileOff] of [
  ["hours", 3 * 60 * MINUTE, "1 page, open"],
  // Alertmanager has resolved the alert itself, four hours after the last request.
  ["days", 3 * DAY, "1 page, ended"],
] as const) {
  test(`a node that is powered off without quorum and back after ${off} sends one alert, which resolves`, async () => {
    using node = await Simulation.start();
    await node.setMembers(ALONE);
    await node.pass(2 * SECOND);
    await node.powerOff();
    node.nowMs += offMs;
    assert.equal(node.alertmanager.outcome(), whileOff);
    await node.startExporter();
    await node.pass(5 * SECOND);
    await node.startCorosync();
    await node.pass(MINUTE);
    await node.setMembers(ALL);
    await node.pass(62 * SECOND);
    assert.equal(node.alertmanager.outcome(), "1 page, ended");
    assert.equal(node.pager.missed(), 0);
  });
}

test("the alert of a node that was reset stays open until the node has quorum", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  await node.pass(2 * SECOND);
  await node.powerOff();
  await node.startExporter();
  await node.startCorosync();
  await node.pass(5 * 60 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
  await node.setMembers(ALL);
  await node.pass(62 * SECOND);
  assert.equal(node.alertmanager.outcome(), "1 page, ended");
});

test("a quorum loss that ends while Alertmanager is down is counted as missed, and not sent afterwards", async () => {
  using node = await Simulation.start();
  node.alertmanager.isUp = false;
  await node.setMembers(ALONE);
  await node.pass(MINUTE);
  await node.setMembers(ALL);
  await node.pass(10 * SECOND);
  node.alertmanager.isUp = true;
  await node.pass(2 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.missed(), 1);

  // After a reset, the ticket about that reports the loss as well.
  node.alertmanager.isUp = false;
  await node.setMembers(ALONE);
  await node.pass(2 * SECOND);
  await node.powerOff();
  node.alertmanager.isUp = true;
  await node.startExporter();
  await node.startCorosync();
  await node.setMembers(ALL);
  await node.pass(2 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.missed(), 1);
  assert.equal(node.alertmanager.outcome(RESET), "1 page, open");
  const text = node.alertmanager.pages[0]?.annotations["description"];
  assert.match(text ?? "", /It had lost quorum at/);
});

test("a quorum loss that ends before a hanging exporter can process it is counted as missed, and not sent", async () => {
  using node = await Simulation.start();
  node.nowMs += MINUTE;
  await node.apply([quorum(node.nowMs, false), quorum(node.nowMs, true)]);
  await node.pass(2 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.missed(), 1);
});

test("an Alertmanager that answers again is not reported as unreachable, even after a restart of corosync", async () => {
  using node = await Simulation.start();
  node.alertmanager.isUp = false;
  await node.setMembers(ALONE);
  await node.stopCorosync();
  await node.startCorosync();
  node.alertmanager.isUp = true;
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.alertmanagers()[0]?.pending, 0);
});

test("a quorum loss is counted as missed if no Alertmanager is configured", async () => {
  using node = await Simulation.start({ alertmanagers: 0 });
  await node.setMembers(ALONE);
  await node.setMembers(ALL);
  await node.pass(2 * MINUTE);
  assert.equal(node.pager.missed(), 1);
});

test("starting corosync raises no alert, and stopping it during a quorum loss does not resolve the alert", async () => {
  using node = await Simulation.start();
  await node.stopCorosync();
  await node.startCorosync();
  await node.pass(2 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");

  await node.setMembers(ALONE);
  await node.stopCorosync();
  await node.pass(5 * MINUTE);
  assert.equal(node.alertmanager.outcome(), "1 page, open");
});

test("an alert that fires in Alertmanager but is missing from the journal is resolved when the exporter starts with quorum", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  node.killExporter({ isBehind: true });
  await node.setMembers(ALL);
  await node.startExporter();
  await node.pass(5 * SECOND);
  assert.equal(node.alertmanager.outcome(), "1 page, ended");
});

test("the description of an alert is updated as nodes return, and lists only those that are still missing", async () => {
  using node = await Simulation.start();
  const text = () => node.alertmanager.posts.at(-1)?.annotations["description"] ?? "";
  await node.setMembers(ALONE);
  assert.match(text(), /prod.*node2.*node3/);
  await node.setMembers([1, 3]);
  assert.match(text(), /prod.*node2/);
  assert.doesNotMatch(text(), /node3/);
  await node.setMembers(ALL);
  assert.doesNotMatch(text(), /node[23]/);
});

test("an alert links to the runbook that its node serves", async () => {
  using node = await Simulation.start();
  await node.setMembers(ALONE);
  assert.equal(
    node.alertmanager.pages[0]?.annotations["local_runbook_url"],
    "http://node1:10064/runbooks/CorosyncQuorumLost",
  );
});

test("a start without quorum is left to Prometheus' rule and not counted as a missed loss, even across a restart of the exporter", async () => {
  using node = await Simulation.start();
  await node.stopCorosync();
  await node.setMembers(ALONE);
  await node.startCorosync();
  await node.pass(3 * MINUTE);
  node.killExporter();
  await node.startExporter();
  await node.pass(3 * MINUTE);
  await node.setMembers(ALL);
  await node.pass(MINUTE);
  assert.equal(node.alertmanager.outcome(), "0 pages, ended");
  assert.equal(node.pager.missed(), 0);
});

test("a cluster without a name is named after its first node, or by an external label", async () => {
  using nameless = await Simulation.start({ clusterName: "" });
  await nameless.setMembers(ALONE);
  const [post] = nameless.alertmanager.posts;
  assert.equal(post?.labels["cluster_name"], "node1");
  nameless[Symbol.dispose]();

  using named = await Simulation.start({
    clusterName: "",
    externalLabels: { cluster_name: "north", severity: "none" },
  });
  await named.setMembers(ALONE);
  assert.deepEqual(named.alertmanager.posts[0]?.labels, {
    alertname: "CorosyncQuorumLost",
    cluster_name: "north",
    node_name: "node1",
    severity: "critical",
    source: "node",
  });
});

const step = fc.record({
  kind: fc.constantFrom(
    "quorum is lost",
    "quorum is back",
    "corosync stops",
    "corosync starts",
    "the exporter is killed",
    "the exporter is killed before it writes",
    "the exporter starts",
    "Alertmanager stops",
    "Alertmanager answers",
    "Alertmanager is restarted",
  ),
  seconds: fc.oneof(fc.constant(0), fc.nat(20), fc.nat(150)),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
const steps = fc.array(step, { maxLength: 15, size: "max" });

/** The journal has the end of an earlier alert, which must not end this one. */
const unwritten: Step[] = [
  { kind: "quorum is lost", seconds: 0 },
  { kind: "the exporter is killed before it writes", seconds: 0 },
  { kind: "the exporter starts", seconds: 0 },
];

test("with any sequence of failures each loss is sent once, only while it lasts, and no alert stays open", async () => {
  await fc.assert(
    fc.asyncProperty(steps, async (given) => {
      using node = await Simulation.start({ alertmanagers: 2 });
      const [, alwaysUp = assert.fail()] = node.alertmanagers;
      let losses = 0;
      // A loss requires quorum before, in the same life of corosync.
      let hasSeenQuorum = true;
      for (const { kind, seconds } of given) {
        switch (kind) {
          case "quorum is lost":
            if (node.isQuorate) losses += 1;
            await node.setMembers(ALONE);
            break;
          case "quorum is back":
            await node.setMembers(ALL);
            break;
          case "corosync stops":
            await node.stopCorosync();
            break;
          case "corosync starts":
            await node.startCorosync();
            hasSeenQuorum = false;
            break;
          case "the exporter is killed":
            node.killExporter();
            break;
          case "the exporter is killed before it writes":
            node.killExporter({ isBehind: true });
            break;
          case "the exporter starts":
            node.killExporter();
            await node.startExporter();
            break;
          case "Alertmanager stops":
            node.alertmanager.isUp = false;
            break;
          case "Alertmanager answers":
            node.alertmanager.isUp = true;
            break;
          case "Alertmanager is restarted":
            // Takes longer than a write to the journal.
            await node.pass(SECOND);
            // If both forget an alert, nobody can know that its end is due.
            if (!node.alertmanager.isFiring() || node.isAlertKnown) {
              node.alertmanager.restart();
            }
        }
        await node.pass(seconds * SECOND);
        for (const { pages } of node.alertmanagers) {
          assert.ok(pages.length <= losses, `${pages.length} pages`);
        }
        if (seconds < 10 || !node.isWatched) continue;
        if (node.isQuorate) hasSeenQuorum = true;
        else if (hasSeenQuorum) assert.ok(alwaysUp.isFiring(), "no page");
      }
      node.alertmanager.isUp = true;
      node.killExporter();
      await node.startExporter();
      await node.startCorosync();
      await node.setMembers(ALL);
      await node.pass(70 * SECOND);
      for (const alertmanager of node.alertmanagers) {
        assert.match(alertmanager.outcome(), /ended/);
        assert.equal(alertmanager.pagesTooLate, 0);
      }
    }),
    { seed: 1, numRuns: 100, examples: [[unwritten]] },
  );
});
