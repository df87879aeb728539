// Advice about the setup of a cluster and the repair of its nodes, followed as the manual gives it.
import assert from "node:assert/strict";
import { copyFile } from "node:fs/promises";
import type { ClusterNode } from "../../../lab/cluster.ts";
import { corosyncCommand } from "../../../lab/corosync.ts";
import { runCommand } from "../../../lab/launcher.ts";
import type { Outcome } from "../../../lab/process.ts";
import { createService } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { says } from "../../helpers/says.ts";
import { assertNormal, haveQuorum, keepingQuorum, observe, type Row } from "./judge.ts";
import { type Mode, wordsFor } from "./modes.ts";
import { type Settings, type Stage, untilComplete, untilCorosync, untilMembers } from "./stage.ts";
import { runbookAfter, sectionOf } from "../../helpers/texts.ts";

const SETUP = "operate/cluster-setup.md";

const hasNoTieBreaker = (mode: Mode) => !wordsFor(mode).some((word) => /two_node|tie_breaker|device/.test(word));

export const upkeepAdviceRows: readonly Row[] = [
  {
    name: "set-tie-breaker",
    appliesTo: hasNoTieBreaker,
    async play(stage) {
      await says(stage.first, "doctor", /split evenly.* auto_tie_breaker would break the tie: see \S+cluster-setup/);
      assert.match(sectionOf(SETUP, "Break a tie"), /Set `auto_tie_breaker: 1`.*restart the whole cluster/);
      await restartWholeCluster(stage, { quorum: { ...stage.mode.quorum, auto_tie_breaker: 1 } });
      return assertSurvivesEvenSplit(stage);
    },
  },
  {
    name: "add-quorum-device",
    appliesTo: hasNoTieBreaker,
    async play(stage) {
      const { first, listed } = stage;
      const said = await says(first, "doctor", /split evenly/);
      if (!/A\s+quorum\s+device/.test(said)) {
        await stage.write({ qdevice: "ffsplit" });
        await stage.stop([first]);
        await assert.rejects(first.corosync.start());
        return "not advised, and corosync does not start with it";
      }
      await keepingQuorum(listed(), async () => {
        await stage.change({ qdevice: "ffsplit" });
        await stage.startQdevices(listed());
      });
      return assertSurvivesEvenSplit(stage);
    },
  },
  {
    name: "set-up-quorum-device-again",
    appliesTo: ({ qdevice }) => qdevice !== undefined,
    async play(stage) {
      const { listed, mode, change } = stage;
      assert.match(sectionOf(SETUP, "Add or remove a quorum device"), /all nodes are/);
      await keepingQuorum(listed(), async () => {
        await stage.stopQdevices(listed());
        await change({ qdevice: false });
        await observe(stage);
        await change({ qdevice: mode.qdevice ?? false });
        await stage.startQdevices(listed());
      });
      return assertNormal(stage);
    },
  },
  {
    name: "change-token",
    async play(stage) {
      const { listed, change } = stage;
      assert.match(sectionOf("runbooks/CorosyncTokenLate.md", "Raise the token timeout"), /set `token`/);
      await keepingQuorum(listed(), async () => {
        // For Proxmox VE, the manual advises lowering the coefficient.
        for (const coefficient of [650, 125]) {
          await change({ totem: { token: 5_000, token_coefficient: coefficient } });
          const tokenMs = 5_000 + (listed().length - 2) * coefficient;
          for (const { run } of listed()) {
            await until(`the token timeout is ${tokenMs} ms`, async () =>
              (await run("corosync-cmapctl -g runtime.config.totem.token")).includes(`= ${tokenMs}`),
            );
          }
        }
      });
      return assertNormal(stage);
    },
  },
  {
    name: "change-link-address",
    settings: () => ({ twoRings: true }),
    async play(stage) {
      const { listed, change, first } = stage;
      const old = first.ringAddresses[1] ?? assert.fail();
      const moved = old.replace(/\d+$/, "101");
      const untilConnected = (address: string) =>
        until(`${address} is connected`, async () =>
          new RegExp(`->${address}\\) enabled connected`).test(await stage.second.run("corosync-cfgtool -n")),
        );
      await keepingQuorum(listed(), async () => {
        await change({ links: 2 });
        await untilConnected(old);
        await stage.write({ replace: [`${old}\n`, `${moved}\n`] });
        await assert.rejects(first.run("corosync-cfgtool -R"));
        const steps = await runbookAfter(first, "doctor", new RegExp(`${moved} instead of ${old} `));
        assert.match(steps, /The ring works with the old address[^]*Put the old address back[^]*Remove the link/);
        await change({ replace: ["", ""] });
        await change({ links: 1 });
        await first.run(`ip address add ${moved}/24 dev $(ip -o address show to ${old} | cut -d' ' -f2)`);
        await change({ links: 2, replace: [`${old}\n`, `${moved}\n`] });
        await untilConnected(moved);
      });
      return assertNormal(stage);
    },
  },
  {
    name: "restart-with-corrected-address",
    appliesTo: ({ name }) => name === "pair",
    async play(stage) {
      const { listed, first, stop, start, write } = stage;
      const [right = assert.fail()] = first.ringAddresses;
      const wrong = right.replace(/\d+$/, "101");
      await stop(listed());
      await write({ replace: [`${right}\n`, `${wrong}\n`] });
      await start(listed().slice(1), 1);
      await stage.exporterOf(stage.second);
      await write({ replace: ["", ""] });
      const steps = await runbookAfter(stage.second, "doctor", new RegExp(`${right} instead of ${wrong} `));
      assert.match(steps, /The ring does not work[^]*systemctl stop corosync[^]*Start all nodes[^]*The ring works/);
      await stop(listed().slice(1));
      await start(listed(), listed().length);
      return assertNormal(stage);
    },
  },
  {
    name: "restart-in-turn",
    async play(stage) {
      const { listed, stop, start } = stage;
      for (const node of listed()) await stage.exporterOf(node);
      const restarted: string[] = [];
      for (const node of listed()) {
        if ((await askToStop(node)).exitCode !== 0) continue;
        await keepingQuorum(
          listed().filter((other) => other !== node),
          async () => {
            await stop([node]);
            await start([node], listed().length);
            await untilComplete(stage);
          },
        );
        restarted.push(node.name);
      }
      return `YES for ${restarted.length} of ${listed().length}; ${await assertNormal(stage)}`;
    },
  },
  {
    name: "bring-back-hung-node",
    async play(stage) {
      const { listed, first, start } = stage;
      const last = listed().at(-1) ?? assert.fail();
      assert.match(sectionOf("runbooks/CorosyncMembershipStuck.md", "If corosync hangs on one node"), /--signal=KILL/);
      for (const node of listed()) await stage.exporterOf(node);
      last.corosync.freeze();
      await untilMembers(first, listed().length - 1);
      await observe(stage);
      const { stdout } = await askToStop(first);
      await keepingQuorum([first], async () => {
        await last.corosync.kill();
        await stage.stopQdevices([last]);
        await start([last], listed().length);
        await untilComplete(stage);
      });
      const isAdvised = stdout.includes(`That takes the vote of ${last.name}.`);
      if (isAdvised) await says(first, "ok-to-stop", /^YES/);
      return `${isAdvised ? "NO, then YES" : stdout.split(":")[0]}; ${await assertNormal(stage)}`;
    },
  },
  {
    name: "repair-node-that-does-not-join",
    settings: () => ({ totem: { crypto_hash: "sha256", crypto_cipher: "aes256" } }),
    async play(stage) {
      const { listed, first, stop, start } = stage;
      const last = listed().at(-1) ?? assert.fail();
      const key = "/etc/corosync/authkey";
      await stage.exporterOf(last);
      await stop([last]);
      await observe(stage);
      await keepingQuorum([first], async () => {
        await last.run(`head -c 256 /dev/urandom >${key}; sed -i /provider:/d /etc/corosync/corosync.conf`);
        const withoutVotequorum = createService(last, corosyncCommand(), () => Promise.resolve(true));
        await withoutVotequorum.start();
        await says(last, "status", /needs "provider: corosync_votequorum" in its quorum section/);
        await withoutVotequorum.stop();
        await copyFile(first.configFile, last.configFile);
        await last.corosync.start();
        await says(last, "doctor", /sha256sum \/etc\/corosync\/authkey/);
        await copyFile(first.path(key), last.path(key));
        await stop([last]);
        await start([last], listed().length);
      });
      return assertNormal(stage);
    },
  },
  {
    name: "restart-with-new-node-id",
    appliesTo: ({ nodes }) => nodes > 2,
    async play(stage) {
      const { listed, first, second } = stage;
      const last = listed().at(-1) ?? assert.fail();
      await keepingQuorum([first, second], async () => {
        await stage.change({ replace: [`nodeid: ${stage.idOf(last)}\n`, "nodeid: 9\n"] });
        // The reload can cut that node off before its own corosync hears of it, so only the others always know.
        await says(first, "status", /never joined.* the node ID that it lists/);
        assert.match(
          sectionOf("runbooks/CorosyncConfigMismatch.md", "A node is not in the node list"),
          /another ID.*services away.*systemctl stop corosync.*start it/,
        );
        await stage.stop([last]);
        await stage.start([last], listed().length);
      });
      return assertNormal(stage);
    },
  },
  {
    name: "encrypt-and-rename",
    async play(stage) {
      const { first } = stage;
      await says(first, "doctor", /neither authenticated nor encrypted.* See \S+cluster-setup/);
      assert.match(sectionOf(SETUP, "Authenticate corosync's traffic"), /Stop the whole cluster[^]*`crypto_hash`/);
      const totem = { crypto_hash: "sha256", crypto_cipher: "aes256" };
      await restartWholeCluster(stage, { totem, clusterName: "renamed" });
      await says(first, "doctor", /^(?!.*neither authenticated).*corosync answers: quorate/);
      await says(first, "status", /Cluster renamed /);
      return assertNormal(stage);
    },
  },
];

async function restartWholeCluster(stage: Stage, changes: Partial<Settings>): Promise<void> {
  const { listed, stop, write, start } = stage;
  await stop(listed());
  await write(changes);
  await start(listed(), listed().length);
  await untilComplete(stage);
}

async function assertSurvivesEvenSplit(stage: Stage): Promise<string> {
  const { listed, first } = stage;
  const normal = await assertNormal(stage);
  await says(first, "doctor", /^(?!.*split evenly).*corosync answers: quorate/);
  // Both kinds of tie breaker choose the half with the lowest node ID.
  const lowest = stage.cluster.node(1);
  const half = listed()
    .filter((node) => node !== lowest)
    .slice(-listed().length / 2);
  for (const node of half) await node.separate();
  await untilMembers(lowest, half.length);
  await untilCorosync(lowest, "quorum", ({ quorate }) => quorate);
  assert.equal(await haveQuorum(half), false);
  return `${normal}; one half keeps quorum`;
}

/** Asks until the answer is not UNKNOWN, which it is while the exporters learn of a restart. */
function askToStop(node: ClusterNode): Promise<Outcome> {
  return until(`ok-to-stop on ${node.name} knows`, async () => {
    const outcome = await runCommand(node, ["ok-to-stop"]);
    assert.notEqual(outcome.exitCode, 3, outcome.stdout);
    return outcome;
  });
}
