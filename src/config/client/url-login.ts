// Finds an unescaped /, ? or # in the login of a URL. The parser ends the host at that sign, and so takes a part of the
// login for host and port, which are resolved and shown. The @ that should end the login then comes after the host.
// But path and query may have an @ of their own, as in Microsoft's webhooks, or in a mail address.
import { isIP } from "node:net";
import { InvalidValueError } from "../usage-error.ts";

/**
 * Shapes that a login without escapes leaves, and that nobody gives to an address. Each matches the text after the //,
 * because the parser drops an empty port and the default one, and adds a missing slash.
 */
const MISREAD_LOGINS: readonly RegExp[] = [
  // The port or the login is empty, as in bob:/secret@host and :@sec.ret/1@host.
  /^[^/?#]*:[/?]|^:?@/,
  // A fragment directly follows the host, as in bob:P@ssw0rd#1@host.
  /^[^/?#]*#/,
  // A login and a query have only one word between them, as in bob:P@ssw0rd?1@host.
  /^[^/?#]*@[^/?#.:]+\?/,
  // A mail address is followed by a password that begins like a port, as in ops@example.org:2024/Winter@host.
  /^[^/?#:@]+@[^/?#:@]+:\d+\/[^/?#]*@/,
];

/** Throws an `InvalidValueError` if an @ after the host can hardly be meant as a part of the address. */
export function refuseMisreadLogin(text: string): void {
  const url = new URL(text);
  if (hasNoDomain(url) && url.pathname.includes("@"))
    throw new InvalidValueError("%2F for a / in the login, or %40 for an @ in the path");
  const written = text.slice(text.indexOf("//") + 2);
  if (hasAtAfterHost(url) && MISREAD_LOGINS.some((shape) => shape.test(written)))
    throw new InvalidValueError("%2F, %3F and %23 for /, ? and # in the login, or %40 for an @ after the host");
}

/** Whether a valid URL can also be read as one with a longer login, as https://bob:p@ss.word/1@example.org can. */
export function hasAmbiguousLogin(url: URL): boolean {
  const { username, password, hostname, port } = url;
  const isNameWithPort = port !== "" && isIP(hostname.replace(/[[\]]/g, "")) === 0;
  return (username !== "" || password !== "" || isNameWithPort || hasNoDomain(url)) && hasAtAfterHost(url);
}

function hasNoDomain({ hostname }: URL): boolean {
  return /^[^.:]+$/.test(hostname);
}

/** An @ in the value of a parameter does not count, because it is usual, as in ?to=ops@example.org. */
function hasAtAfterHost({ pathname, search, hash }: URL): boolean {
  return pathname.includes("@") || /^[^=]*@/.test(search) || hash.includes("@");
}
