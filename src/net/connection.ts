// Requests to one Alertmanager.
import { type ClientSource, createClient, isSuccess } from "./client.ts";

/** Rejects unless the status is 2xx. */
export type Request = (
  method: "GET" | "POST",
  path: string,
  body?: string,
) => Promise<Answer>;

export interface Answer {
  /** Start of the body. */
  readonly text: string;
  /** The header `Date`. */
  readonly date: string | undefined;
}

export function connectTo(
  config: ClientSource & { readonly url: string },
): Request {
  const send = createClient(config);
  return async (method, path, body) => {
    const response = await send({ method, url: config.url + path, body });
    const { status, text, contentType } = response;
    // The login page of a proxy can have status 200.
    if (/html/i.test(contentType)) {
      throw new Error(`answered ${status} with a web page`);
    }
    if (isSuccess(response)) return response;
    const words = text.replace(/\s+/g, " ").trim().slice(0, 200);
    throw new Error(`answered ${status}${words && `: ${words}`}`);
  };
}
