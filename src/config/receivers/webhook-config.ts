// Webhooks and heartbeats, from flags and from the configuration file.
import type { ValueFormat } from "../flags/command-line.ts";
import {
  type EndpointConfig,
  endpointKeys,
  parseSecretUrl,
  readEndpoint,
  readReceiverKeys,
  type ReceiverTarget,
} from "./endpoint-config.ts";
import { defaultClient } from "../client/http-client.ts";
import { hasAmbiguousLogin } from "../client/url-login.ts";
import { readBoolean, type YamlItem } from "../files/item.ts";

export interface WebhookConfig extends EndpointConfig {
  readonly sendResolved: boolean;
}

/** The format of `--heartbeat.url`. */
export const endpointUrlFormat: ValueFormat<ReceiverTarget> = {
  accepted: "one URL that starts with http:// or https://",
  isSecret: true,
  parse(text) {
    const url = parseSecretUrl(text);
    if (url === undefined || !/^https?:$/.test(url.protocol)) return undefined;
    return {
      name: url.origin,
      url: url.href,
      client: defaultClient,
      ...(hasAmbiguousLogin(text.trim()) && { isLoginAmbiguous: true }),
    };
  },
};

/** The format of `--webhook.url`. */
export const webhookUrlFormat: ValueFormat<WebhookConfig> = {
  ...endpointUrlFormat,
  parse(text) {
    const target = endpointUrlFormat.parse(text);
    return target && { ...target, sendResolved: true };
  },
};

/** An entry of `webhooks`. */
export async function readWebhook(item: YamlItem): Promise<WebhookConfig> {
  const map = readReceiverKeys(item, [...endpointKeys, "send_resolved"]);
  const sendResolved = readBoolean(map.send_resolved, true);
  return { ...(await readEndpoint(item, map, endpointUrlFormat)), sendResolved };
}

/** An entry of `heartbeats`. */
export async function readHeartbeat(item: YamlItem): Promise<EndpointConfig> {
  return readEndpoint(item, readReceiverKeys(item, endpointKeys), endpointUrlFormat);
}
