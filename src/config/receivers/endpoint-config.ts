// The address and client settings of a receiver. Its URL can be a secret, so no error quotes one.
import { isIPv4 } from "node:net";
import type { Format } from "../flags/command-line.ts";
import { decode } from "../files/read.ts";
import {
  type HttpClient,
  httpClientKeys,
  readHttpClient,
} from "../client/http-client.ts";
import {
  contentOf,
  type Item,
  type Items,
  keysOf,
  refusal,
  textOf,
} from "../files/item.ts";

/** Where and how to send. */
export interface Target {
  /** All that logs, labels, the API and the journal may show. */
  readonly name: string;
  readonly url: string;
  readonly client: HttpClient;
}

export type EndpointConfig<To extends Target = Target> = To & {
  /** Reads `url_file`, passwords and certificates again. A flag has none of them. */
  readonly reload?: () => Promise<To>;
};

export const endpointKeys = [
  "url",
  "url_file",
  "http_config",
  ...httpClientKeys,
] as const;

type EndpointItems = Items<(typeof endpointKeys)[number]>;

/** What `parseSecretUrl` expects. */
export const URL_SYNTAX =
  "without spaces, and with %2F for a / in the login and %40 for an @ in the path";

/** An entry of the configuration file. @param format of the flag that takes the same URLs */
export async function readEndpoint<To extends Target>(
  item: Item,
  map: EndpointItems,
  format: Format<To>,
): Promise<EndpointConfig<To>> {
  // Alertmanager has the client settings below `http_config`, Prometheus beside the URL.
  const settings = { ...map, ...keysOf(map.http_config, httpClientKeys) };
  const reload = async () => ({
    ...(await readUrl(item, map, format)),
    client: await readHttpClient(settings),
  });
  return { ...(await reload()), reload };
}

async function readUrl<To>(
  item: Item,
  map: EndpointItems,
  { parse, accepted }: Format<To>,
): Promise<To> {
  const source = map.url_file ?? map.url;
  if (source === undefined || (map.url && map.url_file)) {
    throw refusal(source ?? item, "either url or url_file");
  }
  const content = await contentOf(map.url_file);
  const target = parse(content ? decode(content) : textOf(map.url));
  if (target !== undefined) return target;
  throw refusal(source, map.url_file ? `a file with ${accepted}` : accepted);
}

/** With any scheme. Returns undefined if it is invalid. */
export function parseSecretUrl(input: string): URL | undefined {
  const text = input.trim();
  const isOneUrl =
    /^\w+:\/\/[^\s/][^\s\ufffd]*$/.test(text) && !/,[\w+]+:\/\//.test(text);
  if (!isOneUrl || !URL.canParse(text)) return undefined;
  const url = new URL(text);
  const { hostname, pathname } = url;
  // In https://to/ken@example.org, the start of the login would be logged and looked up as the host. Microsoft's
  // webhooks have an @ in their path, but also a domain.
  if (/^[^.:]+$/.test(hostname) && pathname.includes("@")) return undefined;
  // 10.0.0.010 would become 10.0.0.8.
  return isIPv4(hostname) && !text.includes(hostname) ? undefined : url;
}

/**
 * Keeps the last entry of each URL, and numbers those that share a name: "https://ntfy.sh (2)". Names are labels of
 * metrics, so they stay distinct when a `url_file` moves to the host of another entry.
 */
export function distinct<Config extends EndpointConfig>(
  configs: readonly Config[],
): readonly Config[] {
  const unique = new Map(configs.map((each) => [each.url, each]));
  const taken = new Set<string>();

  function take(name: string, count = 1): string {
    const numbered = count === 1 ? name : `${name} (${count})`;
    if (taken.has(numbered)) return take(name, count + 1);
    taken.add(numbered);
    return numbered;
  }

  return [...unique.values()].map((config) => {
    let plain = config.name;
    let name = take(plain);
    function rename(target: Target): Target {
      if (target.name !== plain) {
        taken.delete(name);
        plain = target.name;
        name = take(plain);
      }
      return { ...target, name };
    }
    const { reload } = config;
    return {
      ...config,
      name,
      ...(reload && { reload: () => reload().then(rename) }),
    };
  });
}
