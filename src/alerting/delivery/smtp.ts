// Hands one mail to an SMTP server, on a new connection.
import { isIPv6, type Socket } from "node:net";
import { hostname } from "node:os";
import { Readable } from "node:stream";
import type { ConnectionOptions } from "node:tls";
import type SMTPConnection from "nodemailer/lib/smtp-connection";
import { authHeaderFromUrl } from "../../config/client/http-client.ts";
import { loadOnce } from "../../config/files/load-once.ts";
import type { MailTarget } from "../../config/receivers/notify-config.ts";
import { type Connect, hostOf } from "../../net/connection.ts";
import { withDeadline } from "../../net/deadline.ts";
import { type Network, loadTlsOptions } from "../../net/network.ts";
import { fullyQualifiedHostname } from "../../net/own-name.ts";
import type { Mail } from "../formats/mail.ts";
import { RejectedError } from "./answer.ts";
import { type MailReceipt, mailReceipt, toDeliveryError, type SmtpStage } from "./smtp-answer.ts";

/** Servers delay their greeting when they are busy, or to put off spammers. RFC 5321 allows this long. */
const GREETING_TIMEOUT_MS = 5 * 60_000;
/**
 * RFC 5321 gives the server another 10 minutes to confirm the content of a mail. The server may have stored the mail by
 * then, so a client that gives up earlier and retries can deliver it twice.
 */
const SESSION_TIMEOUT_MS = GREETING_TIMEOUT_MS + 10 * 60_000;
const QUIT_TIMEOUT_MS = 250;
const IMPLICIT_TLS_PORT = 465;

export interface MailOptions {
  /** Called once the connection is open. */
  readonly onSent?: (() => void) | undefined;
  /** By default, the mail goes to all recipients of the target. The header `To` names all of them either way. */
  readonly recipients?: readonly string[] | undefined;
  /** A shorter timeout for the whole attempt, for a caller that waits for the result. */
  readonly timeoutMs?: number | undefined;
}

/** The mail server, in the terms of nodemailer's options. */
interface SmtpServerOptions {
  readonly host: string;
  readonly port: number;
  readonly secure: boolean;
  readonly ignoreTLS: boolean;
  readonly requireTLS: boolean;
  readonly opportunisticTLS: boolean;
}

interface SmtpLogin {
  readonly user: string;
  readonly pass: string;
}

export const loadMailLibrary = loadOnce("nodemailer", async () => ({
  MailComposer: (await import("nodemailer/lib/mail-composer")).default,
  SMTPConnection: (await import("nodemailer/lib/smtp-connection")).default,
}));

/** Rejects unless the server accepts the mail for at least one recipient. */
export async function sendMail(
  target: MailTarget,
  mail: Mail,
  { network, connect }: { readonly network: Network; readonly connect: Connect },
  { onSent, recipients = target.to, timeoutMs = SESSION_TIMEOUT_MS }: MailOptions = {},
): Promise<MailReceipt> {
  const { MailComposer, SMTPConnection } = await loadMailLibrary();
  const { client } = target;
  const login = smtpLogin(target);
  const server = smtpServerOptions(target, login);
  const ownName = await fullyQualifiedHostname();
  // nodemailer silently leaves out an address that it cannot parse, whether of the sender or of a recipient.
  const isValid = (address: string) =>
    address.includes("@") && new MailComposer({ envelope: { from: address } }).compile().getEnvelope().from !== false;
  const invalidCount = recipients.filter((address) => !isValid(address)).length;
  const omission = invalidCount > 0 ? invalidRecipientsText(invalidCount, recipients.length) : undefined;
  if (invalidCount === recipients.length) throw new RejectedError(omission);
  // Mail providers refuse a sender other than the address of the account.
  const from = [target.from ?? "", login?.user ?? ""].find(isValid) ?? `votequorum-exporter@${ownName ?? hostname()}`;
  const message = new MailComposer({
    ...mail,
    from,
    to: [...target.to],
    envelope: { from, to: [...recipients] },
  }).compile();
  const content = await message.build();
  // Use a short timeout for smtp:// on port 465. A server there probably waits for TLS, and will never send a greeting.
  const isWrongScheme = !server.secure && server.port === IMPLICIT_TLS_PORT;
  const greetingMs = isWrongScheme ? client.timeoutMs : GREETING_TIMEOUT_MS;
  let stage: SmtpStage = "connecting";

  /** nodemailer reads the content only after the server has agreed to take the mail. */
  function* data(): Generator<Buffer> {
    stage = "sent";
    yield content;
  }

  async function tlsOptions(signal: AbortSignal): Promise<ConnectionOptions> {
    return !server.secure && server.ignoreTLS ? {} : loadTlsOptions(network, client.tls, signal);
  }

  async function submit(signal: AbortSignal): Promise<MailReceipt> {
    const tls = await withDeadline(client.timeoutMs, signal, tlsOptions);
    // Do not let nodemailer open the connection. It asks DNS before /etc/hosts, and it would bypass the exporter's
    // DNS cache (net/names.ts), which supplies the mail server's last known addresses when DNS is slow or down.
    const connection = await withDeadline(client.timeoutMs, signal, (stop) => connect(server, stop));
    onSent?.();
    stage = "greeting";
    const smtp = new SMTPConnection({
      ...server,
      ...nodemailerTimeouts,
      name: ownName ?? addressLiteral(connection),
      tls,
      connection,
    });
    try {
      await withDeadline(greetingMs, signal, (stop) => runSmtpStep(smtp, stop, (done) => smtp.connect(done)));
      stage = "envelope";
      // A relay that trusts this node's address may offer no login.
      if (login !== undefined && smtp.allowsAuth)
        await runSmtpStep(smtp, signal, (done) => smtp.login({ ...login }, done));
      const sent = await runSmtpStep<SMTPConnection.SentMessageInfo>(smtp, signal, (done) =>
        smtp.send(message.getEnvelope(), Readable.from(data()), done),
      );
      await sendQuit(smtp);
      const receipt = mailReceipt(sent?.rejectedErrors ?? [], recipients.length);
      return { ...receipt, caveat: receipt.caveat ?? omission };
    } finally {
      smtp.close();
      connection.destroy();
    }
  }

  try {
    return await withDeadline(timeoutMs, undefined, submit);
  } catch (error) {
    // Read the system's CA certificates again, in case the attempt failed for lack of one that has been installed since.
    network.secureContexts.refresh();
    throw toDeliveryError(error, stage);
  }
}

/**
 * nodemailer's timeouts cannot be switched off, so they are raised far enough for the deadlines in this file to apply
 * first.
 */
const nodemailerTimeouts = {
  connectionTimeout: SESSION_TIMEOUT_MS,
  greetingTimeout: SESSION_TIMEOUT_MS,
  socketTimeout: SESSION_TIMEOUT_MS,
} as const;

/** Sends QUIT, because servers log an error if a client just hangs up. The mail is accepted, so failures are ignored. */
async function sendQuit(smtp: SMTPConnection): Promise<void> {
  await withDeadline(QUIT_TIMEOUT_MS, undefined, (stop) =>
    runSmtpStep(smtp, stop, (done) => {
      smtp.once("end", done);
      smtp.quit();
    }),
  ).catch(() => undefined);
}

/**
 * Wraps a nodemailer call in a promise. nodemailer reports a refusal to the callback, but a broken connection as an
 * event.
 */
function runSmtpStep<Result>(
  smtp: SMTPConnection,
  signal: AbortSignal,
  start: (done: (error?: Error | null, result?: Result) => void) => void,
): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener("abort", () => reject(new Error("aborted")));
    smtp.on("error", reject);
    start((error, result) => (error ? reject(error) : resolve(result)));
  });
}

function smtpServerOptions(target: MailTarget, login: SmtpLogin | undefined): SmtpServerOptions {
  const url = new URL(target.url);
  const host = hostOf(url);
  const secure = url.protocol === "smtps:";
  const isLoopback = /^(?:localhost|127(?:\.\d+){3}|::1)$/i.test(host);
  return {
    host,
    port: Number(url.port) || (secure ? IMPLICIT_TLS_PORT : 25),
    secure,
    // Debian's Postfix and Exim offer STARTTLS with a self-signed certificate, and on loopback nobody can listen in.
    ignoreTLS: isLoopback && login === undefined,
    requireTLS: login !== undefined,
    // A server can offer STARTTLS and then refuse it, as Postfix does if its certificate is missing. Unless there is a
    // login to protect, go on without TLS, as with a server that does not offer it.
    opportunisticTLS: login === undefined,
  };
}

/**
 * Returns the login from the URL, or else from `basic_auth`. The settings hold `basic_auth` in the form of an HTTP
 * Authorization header, so the login is decoded from that form.
 */
function smtpLogin({ url, client }: MailTarget): SmtpLogin | undefined {
  const header = authHeaderFromUrl(new URL(url)) ?? client.headers["Authorization"]?.[0];
  if (!header?.startsWith("Basic ")) return undefined;
  const login = Buffer.from(header.slice("Basic ".length), "base64");
  const [user = "", ...pass] = login.toString().split(":");
  return { user, pass: pass.join(":") };
}

/** A host without a fully qualified name greets with its address (RFC 5321, 4.1.4), because relays refuse a short name. */
function addressLiteral({ localAddress = "127.0.0.1" }: Socket): string {
  return isIPv6(localAddress) ? `[IPv6:${localAddress.replace(/%.*/, "")}]` : `[${localAddress}]`;
}

/** The text names no address, because the status may be readable without a login. */
function invalidRecipientsText(invalid: number, all: number): string {
  return `left out ${invalid} of ${all} recipients for an invalid address: check "to" in the URL`;
}
