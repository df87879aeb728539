// Finds an unescaped /, ? or # in the login of a URL. The parser ends the host at that sign, and so takes a part of the
// login for host and port, which are resolved and shown. The @ that should end the login then comes after the host.
// But path and query may have an @ of their own, as in Microsoft's webhooks, or in a mail address.
import { isIP } from "node:net";
import { InvalidValueError } from "../usage-error.ts";

/** Throws an `InvalidValueError` if an @ after the host can hardly be meant as a part of path or query. */
export function refuseMisreadLogin(text: string): void {
  const { username, password, hostname, pathname, search, hash } = new URL(text);
  // The parser drops an empty port and the default one, and adds a missing slash.
  const [, authority = "", rest = ""] = /\/\/([^/\\?#]*)(.*)/s.exec(text) ?? [];
  const hasNoDomain = /^[^.:]+$/.test(hostname);
  // In ops@example.org:2024/Winter@host, the user is a mail address, and the password begins like a port.
  const isMailUser = username !== "" && password === "" && /:\d+$/.test(authority);
  const isHostDoubtful = hasNoDomain || isMailUser;
  // Nobody writes an empty port or an empty login, but a password that begins with such a sign leaves one.
  if (/:$|^:?@/.test(authority) && (pathname.includes("@") || hasAtBeforeValues(search)))
    throw new InvalidValueError("%2F, %3F and %23 for /, ? and # in the login");
  if (isHostDoubtful && pathname.includes("@"))
    throw new InvalidValueError("%2F for a / in the login, or %40 for an @ in the path");
  if (hash.includes("@") || (isHostDoubtful && rest.startsWith("?") && hasAtBeforeValues(search)))
    throw new InvalidValueError("%3F and %23 for ? and # in the login, or %40 for an @ after the host");
}

/** Whether a valid URL can also be read as one with a longer password, as https://bob:p@ss.word/1@example.org can. */
export function hasAmbiguousLogin({ username, password, hostname, port, pathname, search }: URL): boolean {
  const couldBeLogin =
    username !== "" || password !== "" || (port !== "" && isIP(hostname.replace(/[[\]]/g, "")) === 0);
  return couldBeLogin && (pathname.includes("@") || hasAtBeforeValues(search));
}

/** An @ in the value of a parameter is usual, as in ?to=ops@example.org. */
function hasAtBeforeValues(search: string): boolean {
  return /^[^=]*@/.test(search);
}
