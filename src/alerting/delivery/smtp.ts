// Hands one mail to an SMTP server, on a new connection. Loaded only if mail is configured.
import { once } from "node:events";
import { connect } from "node:net";
import { hostname } from "node:os";
import { createTransport } from "nodemailer";
import * as v from "valibot";
import { loginOfUrl } from "../../config/client/http-client.ts";
import type { MailTarget } from "../../config/receivers/notify-config.ts";
import type { Mail } from "../formats/mail.ts";
import { connectOptions } from "../../net/connection.ts";
import { withDeadline } from "../../net/deadline.ts";
import { toRequestError } from "../../net/request-error.ts";
import { trustedOptions } from "../../net/secure-context.ts";
import { Rejection } from "./answer.ts";
import type { Caveat } from "./endpoint.ts";

interface Server {
  readonly host: string;
  readonly port: number;
  readonly secure: boolean;
  readonly ignoreTLS: boolean;
  readonly requireTLS: boolean;
  readonly auth: Login | undefined;
}

interface Login {
  readonly user: string;
  readonly pass: string;
}

/** Rejects unless the server accepts the mail for at least one recipient. */
export async function sendMail(
  target: MailTarget,
  mail: Mail,
  onSent?: () => void,
): Promise<Caveat> {
  const { to, client } = target;
  try {
    const refused = await withDeadline(client.timeoutMs, undefined, (signal) =>
      submit(target, mail, signal, onSent),
    );
    // A retry would repeat the mail to the others.
    return refused === 0
      ? undefined
      : `refused ${refused} of ${to.length} recipients: check "to" in the URL`;
  } catch (error) {
    throw failureOf(error);
  }
}

/** Resolves with the number of recipients that were refused. */
async function submit(
  target: MailTarget,
  mail: Mail,
  signal: AbortSignal,
  onSent: (() => void) | undefined,
): Promise<number> {
  const server = serverOf(target);
  const { host, port, secure, ignoreTLS, auth } = server;
  const tls =
    secure || !ignoreTLS ? await trustedOptions(target.client.tls) : {};
  // nodemailer's own connections cannot be aborted, and ask DNS before /etc/hosts.
  const connection = connect({ host, port, signal, ...connectOptions });
  try {
    await once(connection, "connect");
    // nodemailer reports them once it has taken over.
    connection.on("error", () => undefined);
    onSent?.();
    const { rejected } = await createTransport({
      ...server,
      tls,
      connection,
    }).sendMail({
      ...mail,
      from: target.from ?? defaultSender(auth),
      to: [...target.to],
    });
    return rejected.length;
  } finally {
    connection.destroy();
  }
}

function serverOf(target: MailTarget): Server {
  const url = new URL(target.url);
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const secure = url.protocol === "smtps:";
  const auth = loginOf(target);
  const isLoopback = /^(?:localhost|127(?:\.\d+){3}|::1)$/i.test(host);
  return {
    host,
    port: Number(url.port) || (secure ? 465 : 25),
    secure,
    // Debian's Postfix and Exim offer STARTTLS with a self-signed certificate.
    ignoreTLS: isLoopback && auth === undefined,
    requireTLS: auth !== undefined,
    auth,
  };
}

/** From the URL or from `basic_auth`. */
function loginOf({ url, client }: MailTarget): Login | undefined {
  const header =
    loginOfUrl(new URL(url)) ?? client.headers["Authorization"]?.[0];
  if (!header?.startsWith("Basic ")) return undefined;
  const login = Buffer.from(header.slice("Basic ".length), "base64");
  const [user = "", ...pass] = login.toString().split(":");
  return { user, pass: pass.join(":") };
}

/** Providers take only the address of the account. */
function defaultSender(auth: Login | undefined): string {
  return auth?.user.includes("@")
    ? auth.user
    : `votequorum-exporter@${hostname()}`;
}

const replySchema = v.object({
  response: v.string(),
  responseCode: v.optional(v.number()),
  command: v.optional(v.string(), ""),
});

/** By the first word of the command that was refused. */
const advice: Readonly<Record<string, string>> = {
  STARTTLS: "a login needs TLS, so try port 587 or smtps://",
  AUTH: "check the login",
  MAIL: 'check "from" in the URL, and whether the server needs a login',
  RCPT: 'check "to" and "from" in the URL, and whether the server needs a login',
};

/** Without the text of a reply, which can quote the login. */
function failureOf(error: unknown): Error {
  const reply = v.safeParse(replySchema, error);
  if (!reply.success) return toRequestError(error);
  const { responseCode, command } = reply.output;
  if (responseCode === undefined)
    return new Error("the response is not valid SMTP");
  const [verb = ""] = command.split(" ");
  const reason = `answered ${responseCode}: ${advice[verb] ?? "see the log of the mail server"}`;
  return responseCode >= 500 ? new Rejection(reason) : new Error(reason);
}
