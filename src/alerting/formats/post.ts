// The POST request that delivers a message to a service, and the answer if the service refuses it.

export interface PostRequest {
  readonly url: string;
  /** Without `Content-Type`, the body is JSON. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

/** An HTTP error response. Advice to the user must not quote its text, which can repeat the secret part of the URL. */
export interface ErrorResponse {
  readonly status: number;
  /** Only the start of the body, so it need not be valid JSON. */
  readonly text: string;
}

/** The whole number in a field of a JSON body, at any depth. */
export function findJsonInteger({ text }: ErrorResponse, name: string): string | undefined {
  return new RegExp(`"${name}":\\s*(-?\\d{1,19})\\b`).exec(text)?.[1];
}

/** Appends `last` to the path unless it is there already, because people paste a service's URL in both forms. */
export function withPathSuffix(url: string, last: string): URL {
  const result = new URL(url);
  const path = result.pathname.replace(/\/+$/, "");
  const hasIt = path.toLowerCase().endsWith(last.toLowerCase());
  result.pathname = hasIt ? path : path + last;
  return result;
}
