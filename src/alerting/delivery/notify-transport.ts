// One attempt to get a message to a `--notify.url`, by HTTP or by mail. notify.ts decides what is sent, and when.
import type { Notification } from "../rules/alert.ts";
import type {
  NotifierConfig,
  NotifyTarget,
} from "../../config/receivers/notify-config.ts";
import type { WebService } from "../../config/receivers/services.ts";
import { loadOnce } from "../../config/files/load-once.ts";
import { discord, discordRemedy } from "../formats/discord.ts";
import { gotify, gotifyRemedy } from "../formats/gotify.ts";
import { mail } from "../formats/mail.ts";
import type { Message } from "../messages/message.ts";
import { ntfy, ntfyRemedy } from "../formats/ntfy.ts";
import type { Post, Refusal } from "../formats/post.ts";
import { slack, slackRemedy } from "../formats/slack.ts";
import { telegram, telegramRemedy } from "../formats/telegram.ts";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import { statusText } from "./answer.ts";
import {
  assertAcceptedWithoutCaveat,
  type Caveat,
  connectEndpoint,
  type Endpoint,
  type DeliveryOutcome,
} from "./endpoint.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";
import type { MailOptions } from "./smtp.ts";

interface NotifyTransport extends Pick<Receiver, "test"> {
  readonly endpoint: Endpoint<NotifyTarget>;
  /** Makes one attempt, and never rejects. For mail, it can take minutes. */
  readonly send: (
    message: Message,
    options?: SendOptions,
  ) => Promise<SendOutcome>;
}

export interface SendOptions {
  /** Called once the receiver has been reached, so that the message may arrive even if no answer does. */
  readonly onSent?: (() => void) | undefined;
  /** Limits a mail to these recipients, who are `deferred` in the outcome of an earlier attempt. */
  readonly recipients?: readonly string[] | undefined;
}

export type SendOutcome = DeliveryOutcome & {
  /** The recipients of an accepted mail for whom the server has asked to try again later. */
  readonly deferred?: readonly string[];
};

interface WebFormat {
  readonly post: (message: Message, url: string) => Post;
  /** Returns advice for a refused request, or undefined if the response says no more than its HTTP status. */
  readonly remedy: (refusal: Refusal) => string | undefined;
}

const formats: Readonly<Record<WebService, WebFormat>> = {
  ntfy: { post: ntfy, remedy: ntfyRemedy },
  gotify: { post: gotify, remedy: gotifyRemedy },
  slack: { post: slack, remedy: slackRemedy },
  discord: { post: discord, remedy: discordRemedy },
  telegram: { post: telegram, remedy: telegramRemedy },
};

/** A mail may take minutes, but `test-alert` waits only 30 s for the result. */
const TEST_MAIL_MS = 25_000;

const loadSmtp = loadOnce(() => import("./smtp.ts"));

export function connectTransport(
  config: NotifierConfig,
  deps: ReceiverDeps,
): NotifyTransport {
  const endpoint = connectEndpoint<NotifyTarget>("notify", config, deps);
  // The disk can be stuck during an incident, so the module is loaded now. A failure shows with the first mail.
  if (config.service === "mail") loadSmtp().catch(() => undefined);

  async function send(
    message: Message,
    options: MailOptions = {},
  ): Promise<SendOutcome> {
    let deferred: readonly string[] = [];
    const outcome = await endpoint.deliver(async (target): Promise<Caveat> => {
      if (target.service === "mail") {
        const { sendMail } = await loadSmtp();
        const receipt = await sendMail(
          target,
          mail(message),
          deps.network,
          options,
        );
        deferred = receipt.deferred;
        return receipt.caveat;
      }
      const format = formats[target.service];
      const post = format.post(message, target.url);
      await endpoint.request(
        {
          ...post,
          method: "POST",
          onSent: options.onSent,
          isBodyOptional: true,
        },
        (response) => explainRefusal(response, format),
      );
      return undefined;
    });
    return deferred.length > 0 ? { ...outcome, deferred } : outcome;
  }

  return {
    endpoint,
    send,
    async test(notification) {
      const message = testMessage(notification, deps.generatorUrl());
      assertAcceptedWithoutCaveat(
        await send(message, { timeoutMs: TEST_MAIL_MS }),
      );
    },
  };
}

function explainRefusal(
  response: HttpResponse,
  format: WebFormat,
): string | undefined {
  if (!isSuccess(response)) {
    const remedy = format.remedy(response);
    return remedy && `${statusText(response)}: ${remedy}`;
  }
  // The login page of a proxy can have status 200. The content type does not tell, because Slack's "ok" is text/html.
  return /^\s*<(?:!doctype|html)/i.test(response.text)
    ? `answered ${response.status} with a web page: check the URL, and exempt its path from the login page of a proxy`
    : undefined;
}

function testMessage(
  { labels, annotations }: Notification,
  link: string,
): Message {
  const { cluster_name, node_name, severity } = labels;
  return {
    title: [cluster_name, `test from ${node_name}`].filter(Boolean).join(": "),
    body: annotations.description,
    priority: severity === "critical" ? "urgent" : "normal",
    link,
  };
}
