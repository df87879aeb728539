// One attempt to get a message to a `--notify.url`, by HTTP or by mail. notify.ts decides what is sent, and when.
import type { Notification } from "../rules/alert.ts";
import type { NotifierConfig, NotifyTarget } from "../../config/receivers/notify-config.ts";
import type { WebService } from "../../config/receivers/services.ts";
import { discordRequest, discordErrorAdvice } from "../formats/discord.ts";
import { gotifyRequest, gotifyErrorAdvice } from "../formats/gotify.ts";
import { formatMail } from "../formats/mail.ts";
import type { NotifyMessage } from "../messages/message.ts";
import { ntfyRequest, ntfyErrorAdvice } from "../formats/ntfy.ts";
import type { PostRequest, ErrorResponse } from "../formats/post.ts";
import { slackRequest, slackErrorAdvice } from "../formats/slack.ts";
import { telegramRequest, telegramErrorAdvice } from "../formats/telegram.ts";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import { fullyQualifiedHostname } from "../../net/own-name.ts";
import { tryKnownAddresses } from "./addresses.ts";
import { statusText } from "./answer.ts";
import {
  assertAcceptedWithoutWarning,
  type DeliveryWarning,
  createReceiverEndpoint,
  type ReceiverEndpoint,
  type DeliveryOutcome,
} from "./endpoint.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";
import { type MailOptions, sendMail } from "./smtp.ts";

interface NotifyTransport extends Pick<Receiver, "test"> {
  readonly endpoint: ReceiverEndpoint<NotifyTarget>;
  /** Makes one attempt, and never rejects. For mail, it can take minutes. */
  readonly send: (message: NotifyMessage, options?: SendOptions) => Promise<SendOutcome>;
}

export interface SendOptions {
  /**
   * Called once the HTTP request has been sent, or the connection to the mail server is open. From then on, the message
   * may arrive even if no answer comes back.
   */
  readonly onSent?: (() => void) | undefined;
  /** If set, a mail goes only to these recipients. A retry passes the `deferred` list of the earlier attempt here. */
  readonly recipients?: readonly string[] | undefined;
}

export type SendOutcome = DeliveryOutcome & {
  /** The recipients of an accepted mail for whom the server has asked to try again later. */
  readonly deferred?: readonly string[];
};

interface WebServiceFormat {
  readonly post: (message: NotifyMessage, url: string) => PostRequest;
  /** Returns advice for a refused request, or undefined if the response says no more than its HTTP status. */
  readonly remedy: (refusal: ErrorResponse, url: string) => string | undefined;
}

const formatsByService: Readonly<Record<WebService, WebServiceFormat>> = {
  ntfy: { post: ntfyRequest, remedy: ntfyErrorAdvice },
  gotify: { post: gotifyRequest, remedy: gotifyErrorAdvice },
  slack: { post: slackRequest, remedy: slackErrorAdvice },
  discord: { post: discordRequest, remedy: discordErrorAdvice },
  telegram: { post: telegramRequest, remedy: telegramErrorAdvice },
};

/** A mail may take minutes, but `test-alert` waits only 30 s for the result. */
const TEST_MAIL_TIMEOUT_MS = 25_000;

export function createNotifyTransport(config: NotifierConfig, deps: ReceiverDeps): NotifyTransport {
  const endpoint = createReceiverEndpoint<NotifyTarget>("notify", config, deps);
  // Sending mail needs this host's fully qualified name. Look it up now, because the name servers can fail in an
  // incident.
  if (config.service === "mail") fullyQualifiedHostname().catch(deps.onError);

  async function send(message: NotifyMessage, options: MailOptions = {}): Promise<SendOutcome> {
    let deferred: readonly string[] = [];
    const outcome = await endpoint.deliver(async (target): Promise<DeliveryWarning> => {
      if (target.service === "mail") {
        const receipt = await tryKnownAddresses(deps.network.names, ({ connect }) =>
          sendMail(target, formatMail(message), { network: deps.network, connect }, options),
        );
        deferred = receipt.deferred;
        return receipt.caveat;
      }
      const format = formatsByService[target.service];
      const post = format.post(message, target.url);
      await endpoint.request({ ...post, method: "POST", onSent: options.onSent, isBodyOptional: true }, (response) =>
        explainRefusal(response, format, target.url),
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
      assertAcceptedWithoutWarning(await send(message, { timeoutMs: TEST_MAIL_TIMEOUT_MS }));
    },
  };
}

function explainRefusal(response: HttpResponse, format: WebServiceFormat, url: string): string | undefined {
  const remedy = isSuccess(response) ? undefined : format.remedy(response, url);
  return remedy && `${statusText(response)}: ${remedy}`;
}

function testMessage({ labels, annotations }: Notification, link: string): NotifyMessage {
  const { cluster_name, node_name = "a node", severity } = labels;
  return {
    title: [cluster_name, `test from ${node_name}`].filter(Boolean).join(": "),
    body: annotations.description,
    priority: severity === "critical" ? "urgent" : "normal",
    link,
  };
}
