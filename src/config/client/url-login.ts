// Finds an unescaped /, ? or # in the login of a URL. The parser ends the host at that sign, and so takes a part of the
// login for host and port, which are resolved and shown. The @ that should end the login then comes after the host.
// But path and query may have an @ of their own, as in Microsoft's webhooks, or in a mail address.
import { isIP } from "node:net";
import { InvalidValueError } from "../usage-error.ts";

/** Throws an `InvalidValueError` if an @ after the host can hardly be meant as a part of the address. */
export function refuseMisreadLogin(text: string): void {
  const url = new URL(text);
  if (hasNoDomain(url) && url.pathname.includes("@"))
    throw new InvalidValueError("%2F for a / in the login, or %40 for an @ in the path");
  // A fragment is never sent, so one that directly follows the host is the rest of a login, as in bob:P@ssw0rd#1@host.
  if (/^\w+:\/\/[^/?#]*#.*@/.test(text))
    throw new InvalidValueError("%2F, %3F and %23 for /, ? and # in the login, or %40 for an @ after the host");
}

/** Whether a valid URL can also be read as one with a longer login, as https://bob:p@ss.word/1@example.org can. */
export function hasAmbiguousLogin(text: string): boolean {
  const url = new URL(text);
  // Only the text shows an empty login or port, as in first.last:/secret@host, because the parser drops them.
  const authority = /\/\/([^/?#]*)/.exec(text)?.[1] ?? "";
  const hasPort = url.port !== "" || authority.endsWith(":");
  const isNameWithPort = hasPort && isIP(url.hostname.replace(/[[\]]/g, "")) === 0;
  return (authority.includes("@") || isNameWithPort || hasNoDomain(url)) && hasAtAfterHost(url);
}

function hasNoDomain({ hostname }: URL): boolean {
  return /^[^.:]+$/.test(hostname);
}

/** An @ in the value of a parameter does not count, because it is usual, as in ?to=ops@example.org. */
function hasAtAfterHost({ pathname, search, hash }: URL): boolean {
  return pathname.includes("@") || /^[^=]*@/.test(search) || hash.includes("@");
}
