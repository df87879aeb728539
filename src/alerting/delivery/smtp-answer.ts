// What the replies of a mail server mean, and what to do about them. Their text is never quoted, because it can repeat
// the login.
import * as v from "valibot";
import { type RequestErrorCode, toRequestError } from "../../net/request-error.ts";
import { errorCodeOf } from "../../text.ts";
import { adviceByNetworkError, RejectedError, UnconfirmedError, appendAdvice } from "./answer.ts";

/**
 * How far an attempt has come. The stage "greeting" includes the TLS handshake, and "envelope" includes the login.
 * "sent" begins when the content of the mail starts to be transmitted.
 */
export type SmtpStage = "connecting" | "greeting" | "envelope" | "sent";

/** The result for a mail that the server has accepted for at least one recipient. */
export interface MailReceipt {
  /** Describes the refusal if the server has refused other recipients. */
  readonly caveat: string | undefined;
  /** The refused recipients for whom the server has asked to try again later. */
  readonly deferred: readonly string[];
}

/** What nodemailer adds to an error if the server has replied. */
const replySchema = v.object({
  response: v.string(),
  responseCode: v.optional(v.number(), 0),
  command: v.optional(v.string(), ""),
  recipient: v.optional(v.string()),
});

type SmtpReply = v.InferOutput<typeof replySchema>;

/** nodemailer overwrites the `code` of a Node.js error with its own, so the original is read from `originalCode`. */
const socketErrorSchema = v.object({ originalCode: v.string() });

/** `refusals` has nodemailer's error for each recipient that the mail server has refused. */
export function mailReceipt(refusals: readonly unknown[], recipients: number): MailReceipt {
  const replies = v.parse(v.array(replySchema), refusals);
  const worst = replies.find(isPermanentFailure) ?? replies[0];
  return {
    caveat:
      worst &&
      `refused ${replies.length} of ${recipients} recipients with ${worst.responseCode}: ${smtpReplyAdvice(worst)}`,
    deferred: replies.filter((reply) => !isPermanentFailure(reply)).flatMap(({ recipient }) => recipient ?? []),
  };
}

/** Converts nodemailer's error into a `RejectedError`, an `UnconfirmedError`, or a plain error for a temporary failure. */
export function toDeliveryError(error: unknown, stage: SmtpStage): Error {
  const { success, output: reply } = v.safeParse(replySchema, error);
  if (success && reply.responseCode >= 400) {
    const reason = `answered ${reply.responseCode}: ${smtpReplyAdvice(reply)}`;
    return isPermanentFailure(reply) ? new RejectedError(reason) : new Error(reason);
  }
  // An EAUTH error without a reply from the server means that nodemailer itself has refused the login.
  if (!success && errorCodeOf(error) === "EAUTH")
    return new RejectedError("the login is incomplete: set both user and password");
  const reason = success
    ? "the response is not valid SMTP: check the port in the URL, which is usually 25 or 587"
    : connectionFailureText(error, stage);
  return stage === "sent" ? new UnconfirmedError(reason) : new Error(reason);
}

function isPermanentFailure({ responseCode }: SmtpReply): boolean {
  return responseCode >= 500;
}

function connectionFailureText(error: unknown, stage: SmtpStage): string {
  if (v.is(socketErrorSchema, error)) Object.assign(error, { code: error.originalCode });
  const { code, message } = toRequestError(error);
  return appendAdvice(message, connectionErrorAdvice(code, stage));
}

/**
 * This advice differs from that for HTTP. By default, Debian's Exim replaces its certificate within hours, so putting
 * that certificate in `ca_file` would help only for a short time.
 */
const UNKNOWN_CA_ADVICE =
  "set tls_config.ca_file in the receiver's entry to the certificate of its CA, or to its own if that is permanent; if that CA is trusted already, check that the server sends the whole chain; if the server keeps making new ones, as Exim does, give it a permanent one, or set tls_config.insecure_skip_verify, with which an impostor could read mail and login";

function connectionErrorAdvice(code: RequestErrorCode, stage: SmtpStage): string | undefined {
  if (code === "not-tls")
    return "this port does not start with TLS, so use smtp://, which switches to TLS if the server offers it";
  if (code === "unknown-ca") return UNKNOWN_CA_ADVICE;
  const isSilence = code === "timeout" || code === "closed" || code === "other";
  if (!isSilence || stage === "connecting") return adviceByNetworkError[code];
  return stage === "greeting"
    ? "port 465 needs smtps://, and 25 and 587 need smtp://; if that is right, see the mail server's log"
    : "see the mail server's log";
}

const CHECK_SENDER_ADVICE = 'set "from" in the URL to an address that this node or login may use';

/**
 * Picks advice mainly by the failed command and words in the reply, because servers agree only on the first digit of a
 * code.
 */
function smtpReplyAdvice(reply: SmtpReply): string {
  const { command, response, responseCode } = reply;
  const [verb] = command.split(" ");
  if (verb === "STARTTLS") return "a login needs TLS, so try port 587 or smtps://, or repair STARTTLS on the server";
  if (responseCode === 530) return "the server needs a login and TLS: add USER:PASSWORD@ before the host";
  if (/gr[ae]ylist/i.test(response))
    return "the server delays mail from new senders: exempt this node from greylisting";
  // Look at the words of the reply first, because the command and the code can mislead. Postfix waits until RCPT TO
  // even if it objects to the host, the sender or relaying, and it sometimes uses a temporary code (4xx) for that.
  if (/\b(?:helo|ehlo) (?:command|name)/i.test(response))
    return 'the server refuses this host\'s name: make "hostname --fqdn" print a name that the server accepts, or add a login';
  if (/client host|blocked using|(?:block|black) ?list|\b(?:dnsbl|rbl|spamhaus)\b/i.test(response))
    return "the server refuses this host: allow its address there, or send through a relay with a login";
  if (verb === "RCPT" && /\bsender\b/i.test(response)) return CHECK_SENDER_ADVICE;
  if (/\brelay(?:ing)? (?:access )?(?:denied|not)|(?:unable|not permitted) to relay/i.test(response))
    return "the server does not relay for this node: add a login, or allow the node's address there";
  if (!isPermanentFailure(reply)) return "the server asks to try again later; if this lasts, see its log";
  switch (verb) {
    case "AUTH":
      return "check the login; many providers need an app password, or SMTP AUTH to be enabled for the account";
    case "MAIL":
      return `${CHECK_SENDER_ADVICE}, or add a login`;
    case "RCPT":
      return 'check "to" in the URL';
    case "DATA":
      return `${CHECK_SENDER_ADVICE}, and see the log of the server's spam filter`;
    case undefined:
    default:
      return "the server refuses this node: allow its address there";
  }
}
