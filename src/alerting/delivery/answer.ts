// Whether the answer of a receiver means that it has taken a request.
import { STATUS_CODES } from "node:http";
import { type HttpResponse, isSuccess } from "../../net/client.ts";
import { errorText } from "../../text.ts";

/** The receiver has said no, and will do so again until somebody changes something. */
export class Rejection extends Error {}

/** The receiver may have stored the message but has not confirmed it, so a retry can be a duplicate. */
export class Unconfirmed extends Error {}

/** The error for a request that got no response. @param wasSent whether the request has left this host */
export function unanswered(error: unknown, wasSent: boolean): Error {
  const reason = errorText(error);
  return wasSent ? new Unconfirmed(reason) : new Error(reason);
}

/** Says what is wrong with an answer, where a receiver reveals more than the status. */
export type Objection = (response: HttpResponse) => string | undefined;

/** Throws a `Rejection`, or another error if the failure is likely to pass. */
export function assertAccepted(
  response: HttpResponse,
  objection: Objection,
): void {
  const reason = objection(response);
  if (reason === undefined && isSuccess(response)) return;
  const { status } = response;
  // A gateway that gives up waiting has passed the request on. 524 is Cloudflare's status for it.
  if (status === 504 || status === 524)
    throw new Unconfirmed(reason ?? statusText(response));
  if (status === 408 || status === 429 || status >= 500)
    throw new Error(reason ?? statusText(response));
  throw new Rejection(
    reason ?? `${statusText(response)}: ${adviceFor(status)}`,
  );
}

/** Without the body, because error pages quote the path. */
export function statusText({ status }: HttpResponse): string {
  return `answered ${status} ${STATUS_CODES[status] ?? ""}`.trim();
}

function adviceFor(status: number): string {
  return [400, 415, 422].includes(status)
    ? "check the URL, and whether the receiver takes this format"
    : "check the URL and the login";
}
