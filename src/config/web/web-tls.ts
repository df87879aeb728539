// `tls_server_config` of the web config, translated from the options of Go's TLS library to those of Node.js.
import { DEFAULT_CIPHERS, type TlsOptions } from "node:tls";
import {
  readBoolean,
  type YamlItem,
  readKnownKeys,
  readList,
  invalidItemError,
  readString,
  readChoice,
} from "../files/item.ts";
import { cipherString, readCaCertificates, readKeyPair, tlsVersions } from "../files/pem.ts";

export interface TlsConfig {
  /** The options for `tls.createServer()`. Client certificates are checked after the handshake, see client-auth.ts. */
  readonly options: TlsOptions;
  readonly clientAuth: ClientAuth;
  /** The client certificate must have one of these names. If empty, any name is allowed. */
  readonly clientAllowedSans: readonly string[];
}

/** What a `client_auth_type` means for the client's certificate. */
interface ClientAuth {
  readonly isRequested: boolean;
  readonly isRequired: boolean;
  readonly isVerified: boolean;
}

const optionalClientCert: ClientAuth = { isRequested: true, isRequired: false, isVerified: false };

const clientAuthTypes = {
  NoClientCert: { ...optionalClientCert, isRequested: false },
  RequestClientCert: optionalClientCert,
  RequireAnyClientCert: { ...optionalClientCert, isRequired: true },
  /** This is a deprecated alias of RequireAnyClientCert. */
  RequireClientCert: { ...optionalClientCert, isRequired: true },
  VerifyClientCertIfGiven: { ...optionalClientCert, isVerified: true },
  RequireAndVerifyClientCert: { ...optionalClientCert, isRequired: true, isVerified: true },
} satisfies Record<string, ClientAuth>;

const curves = { CurveP256: "P-256", CurveP384: "P-384", CurveP521: "P-521", X25519: "X25519" } as const;

/** The ciphers of TLS 1.3 are always enabled, as in Go. Without them Node.js would disable TLS 1.3. */
const TLS13_CIPHERS = "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256";

const ciphers = {
  TLS_AES_128_GCM_SHA256: "",
  TLS_AES_256_GCM_SHA384: "",
  TLS_CHACHA20_POLY1305_SHA256: "",
  TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA: "ECDHE-ECDSA-AES128-SHA",
  TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA: "ECDHE-ECDSA-AES256-SHA",
  TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA: "ECDHE-RSA-AES128-SHA",
  TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA: "ECDHE-RSA-AES256-SHA",
  TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256: "ECDHE-ECDSA-AES128-GCM-SHA256",
  TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384: "ECDHE-ECDSA-AES256-GCM-SHA384",
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256: "ECDHE-RSA-AES128-GCM-SHA256",
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384: "ECDHE-RSA-AES256-GCM-SHA384",
  TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256: "ECDHE-ECDSA-CHACHA20-POLY1305",
  TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256: "ECDHE-RSA-CHACHA20-POLY1305",
} as const;

/** Resolves with undefined if no option enables TLS. */
export async function readTls(item: YamlItem | undefined): Promise<TlsConfig | undefined> {
  if (item === undefined) return undefined;
  const map = readKnownKeys(item, [
    "cert",
    "cert_file",
    "key",
    "key_file",
    "client_ca",
    "client_ca_file",
    "client_auth_type",
    "client_allowed_sans",
    "min_version",
    "max_version",
    "cipher_suites",
    "curve_preferences",
    "prefer_server_cipher_suites",
  ]);
  const clientAuthType = readChoice(map.client_auth_type, clientAuthTypes);
  const clientAuth = clientAuthType ?? clientAuthTypes.NoClientCert;
  const sans = readList(map.client_allowed_sans).map(readString);
  const suites = readList(map.cipher_suites);
  const curveNames = readList(map.curve_preferences);
  const minVersion = readChoice(map.min_version, tlsVersions) ?? "TLSv1.2";

  const ca = await readCaCertificates(
    map.client_ca,
    map.client_ca_file,
    clientAuth.isRequired && clientAuth.isVerified,
  );
  const pair = await readKeyPair(item, map);
  if (pair === undefined) {
    const checksClients = ca !== undefined || clientAuthType !== undefined || sans.length > 0;
    if (checksClients) throw invalidItemError(item, "cert or cert_file");
    return undefined;
  }
  if (ca && !clientAuth.isRequested) {
    throw invalidItemError(item, "a client_auth_type for the client CA");
  }
  if (sans.length > 0 && !clientAuth.isRequired) {
    throw invalidItemError(item, "client_auth_type RequireAndVerifyClientCert for client_allowed_sans");
  }
  const options = {
    ...pair,
    // If `ca` were undefined, Node.js would trust public CAs.
    ca: ca ?? [],
    // As in Go, an intermediate CA certificate is enough.
    allowPartialTrustChain: true,
    requestCert: clientAuth.isRequested,
    rejectUnauthorized: false,
    minVersion,
    maxVersion: readChoice(map.max_version, tlsVersions) ?? "TLSv1.3",
    ciphers: cipherList(
      suites.map((suite) => readChoice(suite, ciphers) ?? ""),
      minVersion,
    ),
    ecdhCurve: curveNames.map((name) => readChoice(name, curves)).join(":") || "auto",
    honorCipherOrder: readBoolean(map.prefer_server_cipher_suites, true),
    ALPNProtocols: ["http/1.1"],
    handshakeTimeout: 10_000,
  } satisfies TlsOptions;
  return { options, clientAuth, clientAllowedSans: sans };
}

/**
 * Builds OpenSSL's cipher string.
 * @param chosen OpenSSL's names of the configured suites, with "" in place of each TLS 1.3 suite
 */
function cipherList(chosen: readonly string[], minVersion: string): string {
  const older = chosen.filter(Boolean);
  return cipherString(chosen.length > 0 ? [TLS13_CIPHERS, ...older] : [DEFAULT_CIPHERS], minVersion);
}
