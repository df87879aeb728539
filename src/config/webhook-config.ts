// Webhooks and heartbeats, from flags and from the configuration file. Their URLs are secrets, so no error quotes one.
import { isIPv4 } from "node:net";
import type { Format } from "./command-line.ts";
import { decode } from "./files.ts";
import {
  defaultClient,
  type HttpClient,
  httpClientKeys,
  readHttpClient,
} from "./http-client.ts";
import {
  contentOf,
  isOn,
  type Item,
  type Items,
  keysOf,
  refusal,
  textOf,
} from "./item.ts";

/** Where and how to send requests. All of it is secret. */
export interface Endpoint {
  readonly url: string;
  readonly client: HttpClient;
}

/** A webhook or a heartbeat. */
export interface EndpointConfig extends Endpoint {
  /** Scheme, host and port: all that logs, labels, the API and the journal may show. */
  readonly name: string;
  /** Reads `url_file`, passwords and certificates again, so that a renewed one needs no restart. */
  readonly reload: () => Promise<Endpoint>;
}

export interface WebhookConfig extends EndpointConfig {
  readonly sendResolved: boolean;
}

const ACCEPTED =
  "one URL that starts with http:// or https://, without spaces, and with %2F for a / in the login and %40 for an @ in the path";

const endpointKeys = [
  "url",
  "url_file",
  "http_config",
  ...httpClientKeys,
] as const;

type EndpointItems = Items<(typeof endpointKeys)[number]>;

/** `--heartbeat.url` */
export const endpointUrl: Format<EndpointConfig> = {
  accepted: ACCEPTED,
  isSecret: true,
  parse(text) {
    const url = parseUrl(text);
    if (url === undefined) return undefined;
    const endpoint = { url, client: defaultClient };
    const reload = () => Promise.resolve(endpoint);
    return { ...endpoint, name: new URL(url).origin, reload };
  },
};

/** `--webhook.url` */
export const webhookUrl: Format<WebhookConfig> = {
  ...endpointUrl,
  parse(text) {
    const endpoint = endpointUrl.parse(text);
    return endpoint && { ...endpoint, sendResolved: true };
  },
};

/** An entry of `webhooks`. */
export async function readWebhook(item: Item): Promise<WebhookConfig> {
  const map = keysOf(item, [...endpointKeys, "send_resolved"]);
  const sendResolved = isOn(map.send_resolved, true);
  return { ...(await readEndpoint(item, map)), sendResolved };
}

/** An entry of `heartbeats`. */
export async function readHeartbeat(item: Item): Promise<EndpointConfig> {
  return readEndpoint(item, keysOf(item, endpointKeys));
}

async function readEndpoint(
  item: Item,
  map: EndpointItems,
): Promise<EndpointConfig> {
  // Alertmanager has the client settings below `http_config`, Prometheus beside the URL.
  const settings = { ...map, ...keysOf(map.http_config, httpClientKeys) };
  const reload = async () => ({
    url: await readUrl(item, map),
    client: await readHttpClient(settings),
  });
  const endpoint = await reload();
  return { ...endpoint, name: new URL(endpoint.url).origin, reload };
}

async function readUrl(item: Item, map: EndpointItems): Promise<string> {
  const source = map.url_file ?? map.url;
  if (source === undefined || (map.url && map.url_file)) {
    throw refusal(source ?? item, "either url or url_file");
  }
  const content = await contentOf(map.url_file);
  const url = parseUrl(content ? decode(content) : textOf(map.url));
  if (url !== undefined) return url;
  throw refusal(source, map.url_file ? `a file with ${ACCEPTED}` : ACCEPTED);
}

/** Returns undefined if it is invalid. */
function parseUrl(input: string): string | undefined {
  const text = input.trim();
  const isOneUrl =
    /^https?:\/\/[^\s/][^\s\ufffd]*$/i.test(text) && !/,https?:/i.test(text);
  if (!isOneUrl || !URL.canParse(text)) return undefined;
  const { hostname, pathname, href } = new URL(text);
  // In https://to/ken@example.org, the start of the login would be logged and looked up as the host. Microsoft's
  // webhooks have an @ in their path, but also a domain.
  if (/^[^.:]+$/.test(hostname) && pathname.includes("@")) return undefined;
  // 10.0.0.010 would become 10.0.0.8.
  return isIPv4(hostname) && !text.includes(hostname) ? undefined : href;
}

/** Keeps the last entry of each URL, and numbers those that share a host: "https://ntfy.sh (2)". */
export function distinct<Config extends EndpointConfig>(
  configs: readonly Config[],
): readonly Config[] {
  const unique = [...new Map(configs.map((each) => [each.url, each])).values()];
  return unique.map((config, index) => {
    const earlier = unique.slice(0, index);
    const { length } = earlier.filter(({ name }) => name === config.name);
    if (length === 0) return config;
    return { ...config, name: `${config.name} (${length + 1})` };
  });
}
