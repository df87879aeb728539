// A certificate authority for clusters with TLS.
import { run } from "./process.ts";

/** PEM texts. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

export interface Authority {
  /** Its own certificate, as PEM. */
  readonly ca: string;
  /**
   * Issues a certificate that is valid for servers and clients.
   * @param altNames such as `["DNS:node1", "IP:10.0.0.1"]`
   */
  readonly issue: (name: string, altNames: readonly string[]) => Promise<KeyPair>;
}

export async function createAuthority(): Promise<Authority> {
  const root = await createCertificate("lab-ca");
  return {
    ca: root.cert,
    issue: (name, altNames) =>
      createCertificate(
        name,
        `-addext basicConstraints=CA:FALSE -addext 'subjectAltName=${altNames.join(",")}' \
          -CA /dev/fd/3 -CAkey /dev/fd/4 3<<END 4<<END\n${root.cert}END\n${root.key}END`,
      ),
  };
}

async function createCertificate(name: string, flags = ""): Promise<KeyPair> {
  const pem = await run(
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -keyout - -subj '/CN=${name}' ${flags}`,
  );
  const certStart = pem.indexOf("-----BEGIN CERTIFICATE-----");
  return { key: pem.slice(0, certStart), cert: pem.slice(certStart) };
}
