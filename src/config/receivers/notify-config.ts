// `--notify.url` and the entries of `notify`: a phone, a chat or a mailbox.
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
import { type YamlItem, readKnownKeys } from "../files/item.ts";
import { InvalidValueError } from "../usage-error.ts";
import { listText } from "../../text.ts";
import { adviceForServiceScheme, detectServiceFromUrl, type WebService, webServices } from "./services.ts";
import { endpointUrlFormat } from "./webhook-config.ts";

/** A service that is reached by HTTP. Its URL has no prefix such as `ntfy+`. */
interface WebTarget extends ReceiverTarget {
  readonly service: WebService;
}

export interface MailTarget extends ReceiverTarget {
  readonly service: "mail";
  readonly from: string | undefined;
  readonly to: readonly string[];
}

export type NotifyTarget = WebTarget | MailTarget;
export type NotifierConfig = EndpointConfig<NotifyTarget>;

export const notifyUrlFormat: ValueFormat<NotifyTarget> = {
  accepted: "a URL that starts with https://, http://, smtp:// or smtps://",
  isSecret: true,
  parse(text) {
    const advice = adviceForServiceScheme(text);
    if (advice !== undefined) throw new InvalidValueError(advice);
    return parseMailUrl(text) ?? parseWebUrl(text);
  },
};

/** An entry of `notify`. */
export async function readNotifier(item: YamlItem): Promise<NotifierConfig> {
  const config = await readEndpoint(item, readReceiverKeys(item, endpointKeys), notifyUrlFormat);
  // SMTP has no use for a proxy, a token or headers, so they are refused rather than ignored.
  if (config.service === "mail") readKnownKeys(item, ["url", "url_file", "basic_auth", "tls_config", "timeout"]);
  return config;
}

function parseWebUrl(text: string): WebTarget | undefined {
  const [, prefix, rest = text] = /^\s*(\w+)\+(.*)$/s.exec(text) ?? [];
  const target = endpointUrlFormat.parse(rest);
  if (target === undefined) return undefined;
  const url = new URL(target.url);
  const service =
    prefix === undefined ? detectServiceFromUrl(url) : webServices.find((each) => each === prefix.toLowerCase());
  if (service === undefined) {
    const prefixes = webServices.map((each) => `${each}+`);
    throw new InvalidValueError(
      `the name of the service before the URL, as in ntfy+${url.protocol}//HOST/TOPIC: ${listText(prefixes, "or")}`,
    );
  }
  const missing = describeMissingUrlPart(service, url);
  if (missing !== undefined) throw new InvalidValueError(missing);
  return { ...target, service };
}

function describeMissingUrlPart(service: WebService, url: URL): string | undefined {
  switch (service) {
    case "ntfy":
      if (/\/[\w-]{1,64}\/*$/.test(url.pathname)) return undefined;
      return "a topic after the host: /TOPIC, of up to 64 letters, digits, - and _";
    case "telegram":
      if (!/\/bot[^/]/.test(url.pathname)) return "/botTOKEN after the host";
      return url.searchParams.get("chat_id") ? undefined : "?chat_id=ID after the token";
    // These URLs need no particular part: Gotify's token can be in a header, and servers that are compatible with Slack
    // or Discord can use any path.
    case "gotify":
    case "slack":
    case "discord":
      return undefined;
  }
}

function parseMailUrl(text: string): MailTarget | undefined {
  const url = parseSecretUrl(text);
  if (url === undefined || !/^smtps?:$/.test(url.protocol)) return undefined;
  // Keep a literal +, as in ops+cluster@example.org, which a query parser would turn into a space.
  const query = new URLSearchParams(url.search.replaceAll("+", "%2B"));
  const to = query.getAll("to").flatMap((list) => list.split(","));
  const from = query.getAll("from");
  if (url.pathname.length > 1 || url.hash !== "")
    throw new InvalidValueError("?to=ADDRESS directly after the host, and no #");
  if ([...query.keys()].some((key) => key !== "to" && key !== "from"))
    throw new InvalidValueError("no parameters other than to and from");
  if (to.length === 0) throw new InvalidValueError("?to=ADDRESS after the host");
  if (from.length > 1) throw new InvalidValueError("only one from=ADDRESS");
  if (![...to, ...from].every(isMailAddress))
    throw new InvalidValueError("plain addresses, as in to=a@example.com,b@example.com");
  return {
    service: "mail",
    name: `${url.protocol}//${url.host}`,
    url: url.href,
    client: defaultClient,
    from: from.map(withDefaultMailDomain)[0],
    to: to.map(withDefaultMailDomain),
  };
}

function isMailAddress(text: string): boolean {
  return /^[\p{L}\w.!#$%&'*+/=^`{|}~-]+(?:@[\p{L}\d.-]+)?$/u.test(text);
}

/** SMTP needs a domain in each address, even for a local user such as root. */
function withDefaultMailDomain(address: string): string {
  return address.includes("@") ? address : `${address}@localhost`;
}
