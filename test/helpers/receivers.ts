// What the tests of single receivers share.
import assert from "node:assert/strict";
import { pino } from "pino";
import { type Alert, type AlertName, alertNames, idleAlert } from "../../src/alerting/rules/alert.ts";
import type { AlertRoute, AlertRoutes } from "../../src/alerting/rules/routes.ts";
import { now } from "../../src/runtime/clock.ts";
import { createHttpClient } from "../../src/net/client.ts";
import { createNetwork } from "../../src/net/network.ts";
import { knowsNoCause } from "../alerting/rules/explainers.ts";

/** Real time and real requests, without a log or a journal. */
export const realDeps = {
  log: pino({ enabled: false }),
  now,
  generatorUrl: () => "http://node1:10064/",
  network: createNetwork(),
  createClient: createHttpClient,
  onAccepted: () => undefined,
  onChange: () => undefined,
  onError: assert.ifError,
  askStatus: () => Promise.reject(new Error("no peers")),
  lowerMemberIds: () => [],
  isMute: () => false,
  explainer: knowsNoCause,
};

/** Sends every alert about this node to all receivers. */
export function toAll(coveredBy?: AlertRoute["coveredBy"]): AlertRoutes {
  const route = { toAlertmanagers: true, toWebhooks: true, coveredBy };
  return new Map(alertNames.map((name) => [name, route]));
}

/** A page that has just begun. */
export function firingAlert(name: AlertName, description = "first"): Alert {
  const beganAt = now();
  return {
    ...idleAlert({ name, peers: [] }, beganAt),
    phase: { kind: "firing" },
    beganAt,
    openedAtMs: beganAt.realtimeMs,
    text: {
      labels: { alertname: name, cluster_name: "prod", node_name: 'a "quoted" näme \\', severity: "critical" },
      annotations: { summary: "A summary.", description },
    },
  };
}

export function resolved(alert: Alert, endsAtMs: number): Alert {
  return { ...alert, phase: { kind: "resolved", endsAtMs } };
}
