// `--notify.url` and the entries of `notify`: a phone, a chat or a mailbox.
import type { Format } from "../flags/command-line.ts";
import {
  type EndpointConfig,
  endpointKeys,
  parseSecretUrl,
  readEndpoint,
  type Target,
  URL_SYNTAX,
} from "./endpoint-config.ts";
import { defaultClient } from "../client/http-client.ts";
import { type Item, keysOf } from "../files/item.ts";
import { hostedService, type WebService, webServices } from "./services.ts";
import { endpointUrl } from "./webhook-config.ts";

/** Its URL has no prefix. */
interface WebTarget extends Target {
  readonly service: WebService;
}

export interface MailTarget extends Target {
  readonly service: "mail";
  readonly from: string | undefined;
  readonly to: readonly string[];
}

export type NotifyTarget = WebTarget | MailTarget;
export type NotifierConfig = EndpointConfig<NotifyTarget>;

const shapes = [
  "ntfy+https://HOST/TOPIC",
  "gotify+https://HOST?token=TOKEN",
  "slack+https://HOST/PATH",
  "discord+https://HOST/PATH",
  "telegram+https://HOST/botTOKEN?chat_id=ID",
  "smtp://HOST?to=ADDRESS",
  "smtps://HOST?to=ADDRESS",
];

export const notifyUrl: Format<NotifyTarget> = {
  accepted: `one of ${shapes.join(", ")} (ntfy.sh, Slack, Discord and Telegram need no prefix), ${URL_SYNTAX}`,
  isSecret: true,
  parse: (text) => parseMailUrl(text) ?? parseWebUrl(text),
};

/** An entry of `notify`. */
export async function readNotifier(item: Item): Promise<NotifierConfig> {
  const config = await readEndpoint(
    item,
    keysOf(item, endpointKeys),
    notifyUrl,
  );
  // A proxy or a token would be ignored.
  if (config.service === "mail")
    keysOf(item, ["url", "url_file", "basic_auth", "tls_config", "timeout"]);
  return config;
}

function parseWebUrl(text: string): WebTarget | undefined {
  const [, prefix, rest = text] = /^\s*(\w+)\+(.*)$/s.exec(text) ?? [];
  const target = endpointUrl.parse(rest);
  if (target === undefined) return undefined;
  const url = new URL(target.url);
  const service =
    prefix === undefined
      ? hostedService(url)
      : webServices.find((each) => each === prefix.toLowerCase());
  return service && isComplete(service, url)
    ? { ...target, service }
    : undefined;
}

function isComplete(service: WebService, url: URL): boolean {
  switch (service) {
    case "ntfy":
      return /\/[\w-]{1,64}\/*$/.test(url.pathname);
    case "telegram":
      return (
        /\/bot[^/]/.test(url.pathname) &&
        Boolean(url.searchParams.get("chat_id"))
      );
    // Gotify's token can be in a header, and compatible chats have any path.
    case "gotify":
    case "slack":
    case "discord":
      return true;
  }
}

function parseMailUrl(text: string): MailTarget | undefined {
  const url = parseSecretUrl(text);
  if (url === undefined || !/^smtps?:$/.test(url.protocol)) return undefined;
  // The + of ops+cluster@example.org is not a space.
  const query = new URLSearchParams(url.search.replaceAll("+", "%2B"));
  const to = query.getAll("to").flatMap((list) => list.split(","));
  const from = query.getAll("from");
  const isValid =
    url.pathname.length <= 1 &&
    url.hash === "" &&
    [...query.keys()].every((key) => key === "to" || key === "from") &&
    to.length > 0 &&
    from.length <= 1 &&
    [...to, ...from].every(isAddress);
  if (!isValid) return undefined;
  return {
    service: "mail",
    name: `${url.protocol}//${url.host}`,
    url: url.href,
    client: defaultClient,
    from: from.map(withDomain)[0],
    to: to.map(withDomain),
  };
}

function isAddress(text: string): boolean {
  return /^[\p{L}\w.!#$%&'*+/=^`{|}~-]+(?:@[\p{L}\d.-]+)?$/u.test(text);
}

/** SMTP needs one, even for root. */
function withDomain(address: string): string {
  return address.includes("@") ? address : `${address}@localhost`;
}
