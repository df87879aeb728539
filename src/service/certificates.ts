// Tracks the validity periods of the certificates in use.
import { X509Certificate } from "node:crypto";
import type { SecureContextOptions } from "node:tls";
import type { Certificate } from "../state/health/exporter-findings.ts";

type TlsFiles = Pick<SecureContextOptions, "cert" | "ca">;
type ValidityPeriod = Omit<Certificate, "name">;

/** The TLS settings of a client, with the name of what it connects to. */
export interface ClientTls {
  readonly name: string;
  readonly tls: TlsFiles;
}

interface TlsSettings {
  readonly server: TlsFiles | undefined;
  readonly clients: readonly ClientTls[];
}

/** The returned function is called for every scrape, so it parses a certificate only when that has changed. */
export function trackCertificates(settings: () => TlsSettings): () => readonly Certificate[] {
  let parsed: ReadonlyMap<string, readonly ValidityPeriod[]> = new Map();

  return () => {
    const inUse = new Map<string, readonly ValidityPeriod[]>();

    function all(name: string, pem: TlsFiles["ca"]): readonly Certificate[] {
      if (typeof pem !== "string") return [];
      const validities = parsed.get(pem) ?? parseValidityPeriods(pem);
      inUse.set(pem, validities);
      return validities.map((each) => ({ name, ...each }));
    }
    // Only the first certificate of a chain counts, because the rest can have an expired cross-signature that nobody
    // needs.
    const own = (name: string, pem: TlsFiles["cert"]) => all(name, pem).slice(0, 1);
    // Report the CA certificate that expires last, because during a rotation the file has both the old and the new one.
    const authority = (name: string, pem: TlsFiles["ca"]) =>
      [...all(name, pem)].sort((a, b) => b.notAfterMs - a.notAfterMs).slice(0, 1);

    const { server, clients } = settings();
    const found = [
      ...own("server certificate", server?.cert),
      ...authority("CA certificate for clients", server?.ca),
      ...clients.flatMap(({ name, tls }) => [
        ...own(`client certificate for ${name}`, tls.cert),
        ...authority(`CA certificate for ${name}`, tls.ca),
      ]),
    ];
    parsed = inUse;
    // Receivers of different kinds can share a name, which is a label and must be unique. Keep the certificate that
    // expires first.
    const latestFirst = found.sort((a, b) => b.notAfterMs - a.notAfterMs);
    return [...new Map(latestFirst.map((each) => [each.name, each])).values()];
  };
}

function parseValidityPeriods(pem: string): readonly ValidityPeriod[] {
  const blocks = pem.match(/-----BEGIN [^-]*CERT[^]+?-----END .*/g) ?? [];
  return blocks.flatMap((block) => {
    try {
      const { validFrom, validTo } = new X509Certificate(block);
      const [notBeforeMs, notAfterMs] = [Date.parse(validFrom), Date.parse(validTo)];
      return notBeforeMs <= notAfterMs ? { notBeforeMs, notAfterMs } : [];
    } catch {
      // Skip a damaged certificate, as the TLS library does at the end of a bundle.
      return [];
    }
  });
}
