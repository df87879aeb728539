// The phone and chat services, and how their URLs are recognised.

export const webServices = ["ntfy", "gotify", "slack", "discord", "telegram"] as const;

export type WebService = (typeof webServices)[number];

/** Matches the hosts of Microsoft Teams webhooks: connectors, Logic Apps and Power Automate. */
const TEAMS_WEBHOOK_HOST = /\.(?:webhook\.office|logic\.azure|api\.powerplatform)\.com$/;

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
