import assert from "node:assert/strict";
import { test } from "node:test";
import { createReceiverLog } from "../../../src/alerting/delivery/receiver-log.ts";

test("each outage of a receiver is logged once and so is its end, while ordinary deliveries are not logged", () => {
  const lines: unknown[] = [];
  const write = (...line: readonly unknown[]) => void lines.push(line);
  const log = createReceiverLog({ debug: write, info: write, warn: write, error: write }, "webhook");
  for (let outage = 0; outage < 2; outage += 1) {
    log.recovered("http://hook");
    log.failed("http://hook", "refused");
    log.failed("http://hook", "refused");
    log.recovered("http://hook");
    assert.deepEqual(lines.splice(0), [
      [{ webhook: "http://hook", reason: "refused" }, "Cannot send alerts to the webhook"],
      [{ webhook: "http://hook" }, "The webhook accepts alerts again"],
    ]);
  }
});
