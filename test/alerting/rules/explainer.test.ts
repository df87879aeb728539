import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../lab/until.ts";
import { createPager } from "../../../src/alerting/delivery/pager.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { at, cmap, healthy, membership, run } from "../../state/quorum/events.ts";
import { realDeps } from "../delivery/receivers.ts";
import { startRecorder } from "../delivery/recorder.ts";

test("if explaining an alert throws, the page is still sent and the error is logged once", async (t) => {
  using alertmanager = await startRecorder();
  const errors: string[] = [];
  const bug = () => {
    throw new TypeError("a heuristic is broken");
  };
  const pager = createPager(
    {
      alertmanagers: [alertmanagerFromUrl(alertmanager.url) ?? assert.fail()],
      webhooks: [],
      heartbeats: [],
      notifiers: [],
      externalLabels: {},
    },
    {
      ...realDeps,
      log: {
        debug: () => undefined,
        info: () => undefined,
        warn: () => undefined,
        error: (...line: readonly unknown[]) => errors.push(JSON.stringify(line)),
      },
      now: () => at(2500),
      explainer: { whyMissing: bug, whyReset: bug },
    },
  );
  t.after(() => pager.close());

  const lost = run([cmap(2000), ...membership(2000, [1])], healthy);
  pager.update(lost.changes, lost.state);
  pager.update([], lost.state);

  await until("Alertmanager has an alert", () => alertmanager.requests[0]);
  assert.match(alertmanager.requests[0]?.body ?? "", /CorosyncQuorumLost.*Missing: node2.*node3/);
  assert.equal(errors.length, 1);
  assert.match(errors.join(), /a heuristic is broken/);
});
