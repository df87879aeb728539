// The POST request that delivers a message to a service, and the answer if the service refuses it.

export interface PostRequest {
  readonly url: string;
  /** If these headers include no `Content-Type`, the body is sent as JSON. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

/**
 * An HTTP error response. Never quote `text` in advice to the user, because the server may have echoed the secret part
 * of the URL in it.
 */
export interface ErrorResponse {
  readonly status: number;
  /** Only the start of the body, so it need not be valid JSON. */
  readonly text: string;
}

/** Returns the digits of the first integer field called `name` in the JSON body, however deeply the field is nested. */
export function findJsonInteger({ text }: ErrorResponse, name: string): string | undefined {
  return new RegExp(`"${name}":\\s*(-?\\d{1,19})\\b`).exec(text)?.[1];
}

/**
 * Appends `last` to the path of the URL, unless the path already ends with it. People configure a service's URL both
 * with and without a suffix such as "/message".
 */
export function withPathSuffix(url: string, last: string): URL {
  const result = new URL(url);
  const path = result.pathname.replace(/\/+$/, "");
  const hasIt = path.toLowerCase().endsWith(last.toLowerCase());
  result.pathname = hasIt ? path : path + last;
  return result;
}
