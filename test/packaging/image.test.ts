// Builds the last stage of the Dockerfile with Podman, and starts it on a node with the commands of docs/container.md.
// It needs no registry: debootstrap makes the base, and the packages of this host stand in for the stage `build`.
// @needs lab
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { run } from "../../lab/process.ts";
import { until } from "../../lab/until.ts";
import { startRecorder } from "../helpers/recorder.ts";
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
const CONTAINERS_CONF = `[containers]
cgroups = "disabled"
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
log_driver = "k8s-file"`;

/** Podman serves Docker's API here, for Docker Compose. Debian 12's podman-compose cannot use the host's network. */
const API_SOCKET = "/run/podman-api.sock";

const DOCKER = `#!/bin/sh
export CONTAINERS_CONF=${folder}/containers.conf
command=$1
shift
case $command in
  compose) exec env DOCKER_HOST=unix://${API_SOCKET} docker-compose "$@" ;;
  run) set -- --pull=never "$@" ;;
esac
exec ${PODMAN} "$command" "$@"`;

const EXEC = "docker exec votequorum-exporter";
const REMOVE = "docker stop votequorum-exporter; docker rm votequorum-exporter";

interface Engine extends AsyncDisposable {
  /** Runs a script on the node, with Podman as `docker`. */
  readonly run: (script: string) => Promise<string>;
  /** Repeats a command until its output matches, whatever its exit code. Resolves with that output, in one line. */
  readonly prints: (command: string, pattern: RegExp) => Promise<string>;
}

async function buildImage(): Promise<void> {
  const [base] = await Promise.all([run("sh test/packaging/root.sh trixie bare"), buildPackages()]);
  await run(`
    mkdir -p ${folder}/build/src/build ${folder}/context ${folder}/base/etc/apt/apt.conf.d ${folder}/base/etc/dpkg/dpkg.cfg.d
    cp -R build/packages ${folder}/build/src/build/
    # apt reaches the mirror as this host does.
    apt-config dump Acquire::http Acquire::Check-Valid-Until >${folder}/base/etc/apt/apt.conf.d/99host
    # Like the slim base, it drops the documentation of packages.
    echo 'path-exclude /usr/share/doc/*' >${folder}/base/etc/dpkg/dpkg.cfg.d/slim
    tar -c --exclude='*.deb' -C ${base.trim()} . -C ${folder}/base ./etc/apt/apt.conf.d/99host ./etc/dpkg/dpkg.cfg.d/slim |
      ${PODMAN} import - docker.io/library/debian:13-slim
    ${PODMAN} build --pull=never --isolation=chroot --network=host --layers=false --build-context=build=${folder}/build \\
      --file=Dockerfile --tag=votequorum-exporter ${folder}/context`);
}

async function startEngine(node: ClusterNode): Promise<Engine> {
  writeFileSync(`${folder}/docker`, DOCKER, { mode: 0o755 });
  writeFileSync(`${folder}/containers.conf`, CONTAINERS_CONF);
  // On a real node, corosync's package has this folder.
  await node.run("mkdir -p /etc/corosync/uidgid.d");
  // crun does not support a host that mounts both versions of cgroups, so the node sees only the second.
  await node.run("mount -t tmpfs tmpfs /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup");
  node.spawn([`${folder}/docker`, "system", "service", "--time=0", `unix://${API_SOCKET}`], { stdio: "ignore" });
  await until("Podman serves its API", () => node.run(`test -S ${API_SOCKET}`));
  const runOnNode = (script: string) => node.run(`PATH=${folder}:$PATH\n${script}`);
  return {
    run: runOnNode,
    prints: (command, pattern) =>
      until(`${command} prints ${pattern}`, async () => {
        const output = (await runOnNode(`${command.trim()} 2>&1 || true`)).replace(/\s+/g, " ");
        assert.match(output, pattern);
        return output;
      }),
    async [Symbol.asyncDispose]() {
      // A detached container would outlive its node.
      await runOnNode("docker rm --force --all; docker volume rm --all");
    },
  };
}

function stepsOf(heading: string, page = "container.md"): readonly string[] {
  return sectionOf(page, heading).match(/(?<=```sh\n)[^`]*/g) ?? assert.fail(`"${heading}" has no commands`);
}

const [allow = "", composeUp = "", status = ""] = stepsOf("corosync on the host");
const [dockerRun = ""] = stepsOf("Without Compose");

before(buildImage);

test("started from compose.yaml, the image pages once for a cut, tells a clean stop from a crash, and keeps its state when it is replaced", async () => {
  await using cluster = await startCluster({ nodes: 3 });
  using phone = await startRecorder(cluster.hostAddress);
  const node = cluster.node(1);
  await using engine = await startEngine(node);
  await engine.run(allow + composeUp);
  await scrapeShows(node, { quorate: true, losses: 0 });
  await engine.prints(status, /^VOTEQUORUM OK/);
  await node.writeFile("/etc/votequorum-exporter/config.yml", `notify:\n  - url: ntfy+${phone.url}/lab\n`);
  await engine.run(stepsOf("Configure it").join(""));
  const prioritiesAfterTest = () => phone.requests.slice(1).map(({ headers }) => headers["priority"]);

  await node.corosync.stop();
  await engine.prints(status, /was stopped cleanly/);
  await node.corosync.start();
  await scrapeShows(node, { quorate: true, losses: 0 });
  assert.deepEqual(prioritiesAfterTest(), []);

  await node.cut();
  await scrapeShows(node, { quorate: false, losses: 1 });
  await until("a page", () => prioritiesAfterTest().length > 0);
  await node.heal();
  await scrapeShows(node, { quorate: true, losses: 1 });
  assert.equal(prioritiesAfterTest().filter((priority) => priority === "5").length, 1);

  await node.corosync.kill();
  await engine.prints(status, /crashed or was killed/);
  await engine.run(`${REMOVE}\n${dockerRun}`);
  await engine.prints(status, /crashed or was killed/);
  await node.corosync.start();
  await scrapeShows(node, { quorate: true, losses: 1 });
  assert.equal(await engine.run("docker volume ls --quiet"), "votequorum-exporter\n");
});

test("the steps without Compose end with a test alert that is delivered", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  using phone = await startRecorder(cluster.hostAddress);
  const node = cluster.node(1);
  await using engine = await startEngine(node);
  await node.run("test ! -e /etc/votequorum-exporter");
  await engine.run(allow + dockerRun);
  await engine.prints(status, /quorate, 1 of 1 votes/);
  await node.writeFile("/etc/votequorum-exporter/config.yml", `notify:\n  - url: ntfy+${phone.url}/lab\n`);
  await engine.run(stepsOf("Configure it").join(""));
  assert.equal(phone.requests.length, 1);
});

test("the image names a missing option and what it cannot check, and has one user, its manual and its labels", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  await using engine = await startEngine(node);
  await engine.run(allow);
  for (const [option, instead] of [
    ["--network host", "--network none"],
    ["--ipc host", ""],
  ] as const) {
    await engine.run(dockerRun.replace(option, instead));
    await engine.prints("docker logs votequorum-exporter 2>&1 | grep -m 1 'Cannot monitor'", new RegExp(option));
    await engine.run(REMOVE);
  }

  await engine.run(`mkdir /run/of-root\n${dockerRun.replace("votequorum-exporter:", "/run/of-root:")}`);
  await engine.prints(`${EXEC} votequorum-exporter doctor`, /runbook VotequorumJournalFailing/);
  await engine.run(
    stepsOf("In a container", "runbooks/VotequorumJournalFailing.md").join("").replace("FOLDER", "/run/of-root"),
  );
  await scrapeShows(node, { quorate: true, losses: 0 });
  const checks = await engine.prints(`${EXEC} votequorum-exporter doctor`, /Not checked.*corosync\.conf/);
  assert.doesNotMatch(checks, /FAIL/);
  for (const command of ["doctor", "reload", "test-alert"]) {
    const output = await engine.prints(`docker exec -u 0 votequorum-exporter votequorum-exporter ${command}`, /"-u"/);
    assert.doesNotMatch(output, /setpriv|as root|only root/);
  }

  assert.equal(await engine.run(`${EXEC} id -un; ${EXEC} id -gn`), "votequorum-exporter\n".repeat(2));
  await engine.run(
    `${EXEC} test -s "$(${EXEC} votequorum-exporter why --help | sed -n 's/^Manual: \\([^#]*\\).*/\\1/p')"`,
  );
  await engine.prints("docker image inspect votequorum-exporter", /"org.opencontainers.image.licenses": "Apache-2.0"/);
});
