import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { trackCertificates } from "../../src/service/certificates.ts";
import { certificateFindings } from "../../src/state/health/exporter-findings.ts";
import { needs } from "../helpers/needs.ts";

const DAY = 86_400_000;

function certificateFor(days: number): string {
  const request = `req -x509 -newkey ed25519 -nodes -keyout - -subj /CN=a -days ${days}`;
  return execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" });
}

test(
  "the reported expiry is that of a chain's first certificate or a bundle's last-expiring CA, and is updated on renewal",
  needs("openssl"),
  () => {
    const [short = "", long = ""] = [10, 400].map(certificateFor);
    let cert = short + long;
    const certificates = trackCertificates(() => ({
      server: { cert },
      clients: [{ name: "https://am", tls: { cert: short, ca: short + long } }],
    }));
    const daysLeft = () =>
      Object.fromEntries(
        certificates().map(({ name, notAfterMs }) => [name, Math.round((notAfterMs - Date.now()) / DAY)]),
      );
    assert.deepEqual(daysLeft(), {
      "server certificate": 10,
      "client certificate for https://am": 10,
      "CA certificate for https://am": 400,
    });
    cert = long;
    assert.equal(daysLeft()["server certificate"], 400);
  },
);

for (const [lifetime, left, said] of [
  [365, 15, undefined],
  [365, 13, "expires"],
  [365, -1, "expired"],
  [6, 2, undefined],
  [6, 1, "expires"],
] as const) {
  test(`a certificate valid for ${lifetime} days with ${left} days left raises ${said ? "a" : "no"} finding`, () => {
    const certificate = { name: "server certificate", notBeforeMs: 0, notAfterMs: lifetime * DAY };
    const [finding] = certificateFindings([certificate], (lifetime - left) * DAY);
    assert.equal(finding && /expire\w/.exec(finding.message)?.[0], said);
  });
}
