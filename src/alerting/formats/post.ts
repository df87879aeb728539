// The POST request that delivers a message to a service.

export interface Post {
  readonly url: string;
  /** Without `Content-Type`, the body is JSON. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Appends the last part of an API's path, unless the URL has it already. */
export function endingWith(url: string, last: string): URL {
  const result = new URL(url);
  const path = result.pathname.replace(/\/+$/, "");
  const hasIt = path.toLowerCase().endsWith(last.toLowerCase());
  result.pathname = hasIt ? path : path + last;
  return result;
}
