// Certificates and keys in PEM format, as text or as files. They are checked, so that mistakes are found at the start and
// not at the first connection.
import { X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import { errorText } from "../../text.ts";
import { decodeText } from "./read.ts";
import { readReferencedFile, type YamlItem, type YamlFields, invalidItemError, readString } from "./item.ts";

export const tlsVersions = { TLS10: "TLSv1", TLS11: "TLSv1.1", TLS12: "TLSv1.2", TLS13: "TLSv1.3" } as const;

/** Returns OpenSSL's cipher string. It lowers the security level if TLS 1.0 or 1.1 is allowed, which need level 0. */
export function cipherString(ciphers: readonly string[], minVersion: string): string {
  const isOld = minVersion === tlsVersions.TLS10 || minVersion === tlsVersions.TLS11;
  return [...ciphers, ...(isOld ? ["@SECLEVEL=0"] : [])].join(":");
}

/** Reads PEM text, or "" if neither text nor file is given. The file takes precedence, as in exporter-toolkit. */
async function readPem(inline?: YamlItem, file?: YamlItem): Promise<string> {
  const content = await readReferencedFile(file);
  return content === undefined ? readString(inline) : decodeText(content);
}

/** Parses a certificate, or throws. Node.js itself would accept any text as a CA, and then trust no peer. */
function parseCertificate(item: YamlItem, text: string): X509Certificate {
  try {
    return new X509Certificate(text);
  } catch {
    throw invalidItemError(item, "a certificate in PEM format");
  }
}

/** Before versions 20.18 and 22.9, Node.js trusts only root CAs, unlike Go. */
function runtimeTrustsOnlyRootCas(): boolean {
  return /^(?:1\d|20\.(?:\d|1[0-7])|21|22\.[0-8])\./.test(process.versions.node);
}

/**
 * Reads and validates CA certificates.
 * @param isNeeded whether peers are verified against them, for which older versions of Node.js need a root CA
 */
export async function readCaCertificates(
  inline: YamlItem | undefined,
  file: YamlItem | undefined,
  isNeeded: boolean,
): Promise<string | undefined> {
  const text = await readPem(inline, file);
  const item = file ?? inline;
  if (item === undefined || text === "") return undefined;
  parseCertificate(item, text);
  const isRoot = (pem: string) => {
    const certificate = parseCertificate(item, pem);
    return certificate.checkIssued(certificate);
  };
  const all = text.match(/-----BEGIN [^-]*CERT[^]+?-----END .*/g) ?? [];
  if (isNeeded && runtimeTrustsOnlyRootCas() && !all.some(isRoot)) {
    const { version } = process;
    throw invalidItemError(item, `the root certificate, which Node.js ${version} needs`);
  }
  return text;
}

/** A certificate with its private key. */
export async function readKeyPair(
  item: YamlItem,
  map: YamlFields<"cert" | "cert_file" | "key" | "key_file">,
): Promise<{ readonly cert: string; readonly key: string } | undefined> {
  const cert = await readPem(map.cert, map.cert_file);
  const key = await readPem(map.key, map.key_file);
  if (cert === "" && key === "") return undefined;
  if (cert === "") throw invalidItemError(item, "cert or cert_file");
  if (key === "") throw invalidItemError(item, "key or key_file");
  const place = map.cert_file ?? map.cert ?? item;
  parseCertificate(place, cert);
  if (key.includes("ENCRYPTED")) {
    throw invalidItemError(map.key_file ?? item, "a private key without a password");
  }
  try {
    createSecureContext({ cert, key });
    return { cert, key };
  } catch (error) {
    const accepted = "a certificate with its private key, in PEM format";
    throw invalidItemError(place, `${accepted} (${errorText(error)})`);
  }
}
