// Attaches alerting. It begins in standby, and hands over to delivery for good once there is a receiver.
import type { Config } from "../../config/config.ts";
import { allReceivers } from "../../config/receivers/receivers-file.ts";
import type { Guard } from "../guard.ts";
import { addTestAlertRoute } from "../http/test-alert.ts";
import type { ExporterView, Part } from "../part.ts";
import type * as DeliveryModule from "./delivery.ts";
import type { OnDemand } from "./on-demand.ts";
import { createStandby, hasReceiverRecords } from "./standby.ts";

interface AlertingDeps {
  readonly delivery: OnDemand<typeof DeliveryModule>;
  readonly deliveryDeps: DeliveryModule.DeliveryDeps;
  readonly loadWhy: () => Promise<void>;
}

export function createAlertingPart(exporter: ExporterView, guard: Guard, deps: AlertingDeps): Part {
  const standby = createStandby(exporter);
  let delivery: DeliveryModule.Delivery | undefined;
  let config: Config | undefined;
  let isDeliveryNeeded = false;
  let starting: Promise<void> | undefined;
  let isClosed = false;
  const stage = () => delivery ?? standby;

  function needDelivery(): void {
    isDeliveryNeeded = true;
    standby.pause();
  }

  function startDelivery(): Promise<void> {
    return (starting ??= loadAndHandOver().finally(() => (starting = undefined)));
  }

  async function loadAndHandOver(): Promise<void> {
    // `why` is loaded now, because a page must not wait for the disk.
    const [{ createDelivery }] = await Promise.all([deps.delivery.load(), deps.loadWhy()]);
    if (config === undefined) return;
    const created = await createDelivery(config, exporter, guard, deps.deliveryDeps);
    if (isClosed) return created.close();
    delivery = created;
    standby.handOver(created);
  }

  return {
    guard,
    async configure(next) {
      if (starting !== undefined) await starting;
      config = next;
      if (delivery !== undefined) return delivery.configure(next);
      if (allReceivers(next).length > 0) needDelivery();
      if (isDeliveryNeeded) await startDelivery();
    },
    update(changes, state) {
      stage().update(changes, state);
      if (isDeliveryNeeded && delivery === undefined && starting === undefined) void guard.runAsync(startDelivery);
    },
    saved: () => stage().saved(),
    restore(saved, options) {
      if (hasReceiverRecords(saved)) needDelivery();
      stage().restore(saved, options);
    },
    facts: () => stage().facts(),
    addRoutes(app, options) {
      addTestAlertRoute(app, options, async (severity) => (await delivery?.test(severity)) ?? []);
    },
    async close() {
      isClosed = true;
      await delivery?.close();
    },
  };
}
