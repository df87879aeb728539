// Webhooks and heartbeats, from flags and from the configuration file.
import type { Format } from "../flags/command-line.ts";
import {
  type EndpointConfig,
  endpointKeys,
  parseSecretUrl,
  readEndpoint,
  type ReceiverTarget,
} from "./endpoint-config.ts";
import { defaultClient } from "../client/http-client.ts";
import { isOn, type Item, keysOf } from "../files/item.ts";

export interface WebhookConfig extends EndpointConfig {
  readonly sendResolved: boolean;
}

/** The format of `--heartbeat.url`. */
export const endpointUrl: Format<ReceiverTarget> = {
  accepted: "one URL that starts with http:// or https://",
  isSecret: true,
  parse(text) {
    const url = parseSecretUrl(text);
    if (url === undefined || !/^https?:$/.test(url.protocol)) return undefined;
    return { name: url.origin, url: url.href, client: defaultClient };
  },
};

/** The format of `--webhook.url`. */
export const webhookUrl: Format<WebhookConfig> = {
  ...endpointUrl,
  parse(text) {
    const target = endpointUrl.parse(text);
    return target && { ...target, sendResolved: true };
  },
};

/** An entry of `webhooks`. */
export async function readWebhook(item: Item): Promise<WebhookConfig> {
  const map = keysOf(item, [...endpointKeys, "send_resolved"]);
  const sendResolved = isOn(map.send_resolved, true);
  return { ...(await readEndpoint(item, map, endpointUrl)), sendResolved };
}

/** An entry of `heartbeats`. */
export async function readHeartbeat(item: Item): Promise<EndpointConfig> {
  return readEndpoint(item, keysOf(item, endpointKeys), endpointUrl);
}
