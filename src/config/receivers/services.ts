// The phone and chat services, and how their URLs are recognised.

export const webServices = ["ntfy", "gotify", "slack", "discord", "telegram"] as const;

export type WebService = (typeof webServices)[number];

/** Matches the hosts of Microsoft Teams webhooks: connectors, Logic Apps and Power Automate. */
const TEAMS_WEBHOOK_HOST = /\.(?:webhook\.office|logic\.azure|api\.powerplatform)\.com$/;

/** Apprise and Shoutrrr name the service in the scheme, and put its token where a host or a path would be. */
const formsByScheme: readonly (readonly [scheme: RegExp, form: string])[] = [
  [/^ntfys?$/, "ntfy+https://HOST/TOPIC or ntfy+http://HOST/TOPIC; the public server is https://ntfy.sh/TOPIC"],
  [/^gotifys?$/, "gotify+https://HOST?token=TOKEN or gotify+http://HOST?token=TOKEN"],
  [/^slacks?$/, "the URL of the incoming webhook, https://hooks.slack.com/services/…"],
  [/^(?:mmosts?|mattermost)$/, "slack+https://HOST/hooks/TOKEN"],
  [/^(?:gchat|googlechat)$/, "slack+ before the URL of the webhook, https://chat.googleapis.com/v1/spaces/…"],
  [/^discords?$/, "the URL of the webhook, https://discord.com/api/webhooks/ID/TOKEN"],
  [/^(?:tgram|telegrams?)$/, "https://api.telegram.org/botTOKEN?chat_id=ID"],
  [/^mailtos?$/, "smtp://USER:PASSWORD@HOST:587?to=ADDRESS or smtps://USER:PASSWORD@HOST?to=ADDRESS"],
];

/** Returns what to write in place of a URL whose scheme names a service, or undefined for any other text. */
export function adviceForServiceScheme(text: string): string | undefined {
  const scheme = /^\s*(\w+):\/\//.exec(text)?.[1]?.toLowerCase();
  if (scheme === undefined || /^(?:http|smtp)s?$/.test(scheme)) return undefined;
  return (
    formsByScheme.find(([pattern]) => pattern.test(scheme))?.[1] ??
    "a URL that starts with https://, http://, smtp:// or smtps://, for ntfy, Gotify, Slack, Discord, Telegram or mail. Other services are not supported: reach them by mail or through Alertmanager"
  );
}

export function detectServiceFromUrl({ hostname, pathname }: URL): WebService | undefined {
  if (hostname === "ntfy.sh") return "ntfy";
  if (hostname === "api.telegram.org") return "telegram";
  if (/^hooks\.slack(?:-gov)?\.com$/.test(hostname)) return "slack";
  if (/^(?:ptb\.|canary\.)?discord(?:app)?\.com$/.test(hostname))
    return pathname.endsWith("/slack") ? "slack" : "discord";
  return undefined;
}

/** Returns a warning if the URL belongs to a service that does not understand what `--webhook.url` sends. */
export function webhookFormatWarning(text: string): string | undefined {
  const url = new URL(text);
  if (TEAMS_WEBHOOK_HOST.test(url.hostname))
    return "Microsoft Teams posts nothing in Alertmanager's webhook format, unless your workflow converts it";
  const service = detectServiceFromUrl(url);
  // ntfy converts Alertmanager's format if the URL has `template=alertmanager`.
  if (service === undefined || service === "ntfy") return undefined;
  return "this service does not take Alertmanager's webhook format: use --notify.url";
}
