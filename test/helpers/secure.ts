// TLS and a password on all nodes of a cluster.
import { hashSync } from "bcryptjs";
import { createAuthority } from "../../lab/certificates.ts";
import type { Cluster } from "../../lab/cluster.ts";
import type { ExporterOptions } from "../../lab/exporter.ts";

const FOLDER = "/etc/votequorum-exporter";
export const SECURED_FLAG = `--web.config.file=${FOLDER}/web.yml`;

/** Writes the files of docs/web-config.md. */
export async function secure({ nodes }: Cluster): Promise<ExporterOptions> {
  const { ca, issue } = await createAuthority();
  const login = { username: "prometheus", password: "s3cret" };
  const users = { [login.username]: hashSync(login.password, 10) };
  for (const node of nodes) {
    const { cert, key } = await issue(node.name, [`DNS:${node.name}`, `IP:${node.address}`]);
    const files = { cert_file: `${FOLDER}/server.pem`, key_file: `${FOLDER}/server.key` };
    await node.writeFile(files.cert_file, cert);
    await node.writeFile(files.key_file, key);
    const web = { tls_server_config: files, basic_auth_users: users };
    const client = { basic_auth: login, tls_config: { ca } };
    await node.writeFile(`${FOLDER}/web.yml`, JSON.stringify(web));
    await node.writeFile(`${FOLDER}/client.yml`, JSON.stringify(client));
  }
  return { tls: { ca }, login };
}
