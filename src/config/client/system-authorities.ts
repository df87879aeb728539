// Reads the certificate authorities of the system, which Prometheus trusts too. Only Debian's build of Node.js uses them
// by default.
import { readBytes } from "../files/read.ts";

const caBundlePaths = [
  // Debian, Ubuntu
  "/etc/ssl/certs/ca-certificates.crt",
  // RHEL, Fedora
  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
  // SLES, openSUSE
  "/etc/ssl/ca-bundle.pem",
];

/** The authorities in PEM format. Resolves with undefined if there are none: then Node.js uses its own. */
export async function readSystemCaBundles(): Promise<Buffer[] | undefined> {
  const { SSL_CERT_FILE: chosen, NODE_EXTRA_CA_CERTS: extra } = process.env;
  const found = await readAvailableFiles(chosen ? [chosen] : caBundlePaths);
  if (found.length === 0) return undefined;
  return [...found, ...(await readAvailableFiles(extra ? [extra] : []))];
}

async function readAvailableFiles(paths: readonly string[]): Promise<Buffer[]> {
  const all = paths.map((path) => readBytes(path).catch(() => []));
  return (await Promise.all(all)).flat();
}
