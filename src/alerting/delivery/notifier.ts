// Turns a message into one delivery to a phone, a chat or a mailbox.
import type { Notification } from "../rules/alert.ts";
import type {
  NotifierConfig,
  NotifyTarget,
} from "../../config/receivers/notify-config.ts";
import type { WebService } from "../../config/receivers/services.ts";
import { discord } from "../formats/discord.ts";
import { gotify } from "../formats/gotify.ts";
import { mail } from "../formats/mail.ts";
import type { Message } from "../formats/message.ts";
import { ntfy } from "../formats/ntfy.ts";
import type { Post } from "../formats/post.ts";
import { slack } from "../formats/slack.ts";
import { telegram } from "../formats/telegram.ts";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import {
  assertFlawless,
  type Caveat,
  connectEndpoint,
  type Endpoint,
  type Outcome,
} from "./endpoint.ts";
import type { Receiver, ReceiverDeps } from "./receiver.ts";

export interface Notifier
  extends Pick<Endpoint, "id" | "waitMs" | "status">, Pick<Receiver, "test"> {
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
  /** For mail: only to these, from `deferred` of an earlier attempt. */
  readonly recipients?: readonly string[] | undefined;
}

export type SendOutcome = Outcome & {
  /** The recipients of an accepted mail for whom the server has asked to try again later. */
  readonly deferred?: readonly string[];
};

const formats: Readonly<
  Record<WebService, (message: Message, url: string) => Post>
> = { ntfy, gotify, slack, discord, telegram };

export function connectNotifier(
  config: NotifierConfig,
  deps: ReceiverDeps,
): Notifier {
  const endpoint = connectEndpoint<NotifyTarget>("notify", config, deps);
  // Now, because the disk can be stuck during an incident. A failure is reported with the first mail.
  if (config.service === "mail") import("./smtp.ts").catch(() => undefined);

  function send(
    message: Message,
    { onSent }: SendOptions = {},
  ): Promise<SendOutcome> {
    return endpoint.deliver(async (target): Promise<Caveat> => {
      if (target.service === "mail") {
        const { sendMail } = await import("./smtp.ts");
        return sendMail(target, mail(message), onSent);
      }
      const post = formats[target.service](message, target.url);
      await endpoint.request(
        { ...post, method: "POST", onSent, isBodyOptional: true },
        objection,
      );
      return undefined;
    });
  }

  return {
    endpoint,
    id: endpoint.id,
    waitMs: endpoint.waitMs,
    status: endpoint.status,
    send,
    test: (notification) =>
      send(testMessage(notification, deps.generatorUrl())).then(assertFlawless),
  };
}

/** The login page of a proxy can have status 200. The content type does not tell, because Slack's "ok" is text/html. */
function objection(response: HttpResponse): string | undefined {
  const isPage = /^\s*<(?:!doctype|html)/i.test(response.text);
  return isPage && isSuccess(response)
    ? `answered ${response.status} with a web page: check the URL and the login`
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
