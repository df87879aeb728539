// Builds the last stage of the Dockerfile with Podman, and starts it on a node with the commands of docs/platforms.md.
// It needs no registry: debootstrap makes the base, and the packages of this host stand in for the stage `build`.
// @needs lab
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { run } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { sectionOf } from "../helpers/texts.ts";
import { buildPackages } from "./packages.ts";
import { scrapeShows } from "./scrape.ts";

const folder = mkdtempSync(join(tmpdir(), "image-"));
after(() => rmSync(folder, { recursive: true }));

/** It leaves the images of this host alone. vfs also works inside a container, where overlays cannot be stacked. */
const PODMAN = `podman --root=${folder}/storage --runroot=${folder}/run --tmpdir=${folder}/tmp --storage-driver=vfs \\
  --cgroup-manager=cgroupfs --events-backend=none`;

/**
 * A node of the lab has no journald, and no cgroups of its own, so the limit of memory has no effect. Podman's default
 * ulimits are higher than some hosts allow.
 */
const DOCKER = `docker() {
  if [ "$1" = run ]; then
    shift
    set -- run --pull=never --cgroups=disabled --ulimit=nofile=1024 --ulimit=nproc=1024 --log-driver=k8s-file "$@"
  fi
  ${PODMAN} "$@"
}`;

async function buildImage(): Promise<void> {
  const [base] = await Promise.all([run("sh test/packaging/root.sh trixie bare"), buildPackages()]);
  await run(`
    mkdir -p ${folder}/build/src/build ${folder}/context ${folder}/base/etc/apt/apt.conf.d
    cp -R build/packages ${folder}/build/src/build/
    # apt reaches the mirror as this host does.
    apt-config dump Acquire::http Acquire::Check-Valid-Until >${folder}/base/etc/apt/apt.conf.d/99host
    tar -c --exclude='*.deb' -C ${base.trim()} . -C ${folder}/base ./etc/apt/apt.conf.d/99host |
      ${PODMAN} import - docker.io/library/debian:13-slim
    ${PODMAN} build --pull=never --isolation=chroot --network=host --layers=false --build-context=build=${folder}/build \\
      --file=Dockerfile --tag=votequorum-exporter ${folder}/context`);
}

test("the image serves a scrape beside a real corosync, runs commands, and keeps its counters when it is replaced", async () => {
  const manual = sectionOf("platforms.md", "Container");
  const [start] = /(?<=```sh\n)[^`]*docker run[^`]*/.exec(manual) ?? assert.fail("The manual starts no container");
  const [status] = /docker exec [^`]*/.exec(manual) ?? assert.fail("The manual runs no command");
  await buildImage();

  await using cluster = await startCluster({ nodes: 3 });
  const node = cluster.node(1);
  const onNode = (script: string) => node.run(`${DOCKER}\n${script}`);
  // On a real node, corosync's package has this folder.
  await node.run("mkdir -p /etc/corosync/uidgid.d");
  // crun does not support a host that mounts both versions of cgroups, so the node sees only the second.
  await node.run("mount -t tmpfs tmpfs /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup");
  try {
    await onNode(start);
    await scrapeShows(node, { quorate: true, losses: 0 });
    await until("status finds nothing wrong", async () => (await onNode(status)).startsWith("VOTEQUORUM OK"));
    await node.cut();
    await scrapeShows(node, { quorate: false, losses: 1 });
    await node.heal();
    await scrapeShows(node, { quorate: true, losses: 1 });

    await onNode(`docker stop votequorum-exporter; docker rm votequorum-exporter\n${start}`);
    await scrapeShows(node, { quorate: true, losses: 1 });
  } finally {
    // A detached container would outlive its node.
    await onNode("docker rm --force --ignore votequorum-exporter");
  }
});
