// Journal files with chosen entries, read by the real journalctl.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { readEvidence } from "../../../src/commands/system-log/evidence.ts";
import { type RunTool, createToolRunner } from "../../../src/commands/subprocess.ts";
import type { EvidenceQuery, LogReport } from "../../../src/commands/system-log/types.ts";
import { needs } from "../../helpers/needs.ts";

const folder = mkdtempSync(join(tmpdir(), "syslog-"));
after(() => rmSync(folder, { recursive: true }));

const NOON_MS = Date.parse("2026-01-31T12:00:00Z");
const HACLUSTER_UID = 189;
const QUERY: EvidenceQuery = {
  fromMs: NOON_MS,
  untilMs: NOON_MS + 300_000,
  localNodeId: 1,
  nodes: [1, 2, 3].map((nodeId) => ({ nodeId, name: `node${nodeId}`, addresses: [`10.0.0.${nodeId}`] })),
  affectedNodeIds: [2],
};
const ON_VICTIM = { localNodeId: 2 };
const INTERFACES = [
  { ifname: "vmbr0.7", link: "vmbr0", linkinfo: { info_kind: "vlan" }, addr_info: [{ local: "10.0.0.2" }] },
  { ifname: "vmbr0", linkinfo: { info_kind: "bridge" } },
  { ifname: "eno1", master: "vmbr0" },
  { ifname: "bond0", master: "vmbr0", linkinfo: { info_kind: "bond" } },
  { ifname: "eno2", master: "bond0" },
  { ifname: "eno10", link: null, addr_info: [{ local: "10.0.0.20" }] },
];

type Fields = Readonly<Record<string, string | number>>;

const from = (SYSLOG_IDENTIFIER: string, MESSAGE: string, _UID = 0): Fields => ({
  SYSLOG_IDENTIFIER,
  MESSAGE,
  _UID,
  _TRANSPORT: "syslog",
});
const kernel = (MESSAGE: string): Fields => ({ SYSLOG_IDENTIFIER: "kernel", MESSAGE, _TRANSPORT: "kernel" });
const scheduler = (text: string) => from("pacemaker-schedulerd", ` warning: ${text}`, HACLUSTER_UID);
const planned = (reason: string) => scheduler(`Cluster node node2 will be fenced: ${reason}`);
const operation = (text: string) => from("pacemaker-fenced", ` notice: Operation ${text}`);
const fenced = ({ victim = "node2", client = "pacemaker-controld.77@node1" } = {}) =>
  operation(`'reboot' targeting ${victim} by node3 for ${client}: OK (complete)`);
const at = (seconds: number): Fields => ({
  __REALTIME_TIMESTAMP: (NOON_MS + seconds * 1000) * 1000,
  __MONOTONIC_TIMESTAMP: (3600 + seconds) * 1e6,
});
const oomKill = (name: string, uid: number) =>
  `Out of memory: Killed process 9 (${name}) total-vm:5kB, anon-rss:4kB, file-rss:0kB, shmem-rss:0kB, UID:${uid} pgtables:1kB oom_score_adj:0`;

const LEFT = planned("peer is no longer part of the cluster");
const STOP_FAILED = scheduler("Unexpected result (error) was recorded for stop of db on node2 at Jan 31 12:00:00 2026");

/** The log begins a minute before noon. The entries are written at 12:00:01, unless they say otherwise. */
function read(entries: readonly Fields[], query: Partial<EvidenceQuery> = {}): Promise<LogReport> {
  const file = join(mkdtempSync(join(folder, "log-")), "system.journal");
  const exported = [{ ...from("cron", "started"), ...at(-60) }, ...entries].map((fields) =>
    Object.entries<Fields[string]>({ ...at(1), _BOOT_ID: "1".repeat(32), ...fields })
      .map(([name, value]) => exportField(name, String(value)))
      .join(""),
  );
  execFileSync("/lib/systemd/systemd-journal-remote", [`--output=${file}`, "-"], {
    input: Buffer.from(`${exported.join("\n")}\n`, "latin1"),
    stdio: "pipe",
  });
  const run = createToolRunner({ ...process.env, SYSTEMD_COLORS: "1" }, 120_000);
  const outputs: Readonly<Record<string, string>> = {
    id: `${HACLUSTER_UID}\n`,
    ip: JSON.stringify(INTERFACES),
    getent: "10.0.0.2 STREAM node2-ring\n",
  };
  const host: RunTool = async (name, args) =>
    name === "journalctl"
      ? run(name, [`--file=${file}`, ...args])
      : { stdout: outputs[name] ?? "", stderr: "", failure: undefined };
  return readEvidence({ ...QUERY, ...query }, {}, host);
}

/** In the journal export format, one character per byte. A value of several lines is preceded by its length. */
function exportField(name: string, value: string): string {
  const bytes = Buffer.from(value).toString("latin1");
  if (!value.includes("\n")) return `${name}=${bytes}\n`;
  const length = Buffer.alloc(8);
  length.writeUInt32LE(bytes.length);
  return `${name}\n${length.toString("latin1")}${bytes}\n`;
}

async function messages(entries: readonly Fields[], query?: Partial<EvidenceQuery>): Promise<readonly string[]> {
  return (await read(entries, query)).evidence.map(({ message }) => message);
}

test(
  "a resource that failed to stop is named as the cause of a fencing, even if the node leaves meanwhile",
  needs("journal-remote"),
  async () => {
    assert.deepEqual(await read([STOP_FAILED, planned("db failed there"), LEFT, { ...fenced(), ...at(5) }]), {
      evidence: [
        {
          kind: "fenced",
          nodeId: 2,
          timeMs: NOON_MS + 5000,
          isCause: true,
          message: "node2 was fenced by node3 because resource db failed to stop.",
          quotes: [
            "12:00:01 pacemaker-schedulerd: warning: Unexpected result (error) was recorded for stop of db on node2 at Jan 31 12:00:00 2026",
            "12:00:01 pacemaker-schedulerd: warning: Cluster node node2 will be fenced: db failed there",
            "12:00:05 pacemaker-fenced: notice: Operation 'reboot' targeting node2 by node3 for pacemaker-controld.77@node1: OK (complete)",
          ],
        },
      ],
      notes: [],
    });
  },
);

test(
  "fencing a node that had already left is not named as the cause, and a note points to that node's log",
  needs("journal-remote"),
  async () => {
    const { evidence, notes } = await read([LEFT, fenced()]);
    assert.deepEqual(
      evidence.map(({ isCause }) => isCause),
      [false],
    );
    assert.deepEqual(notes, ['Other system logs may say more: run "why" on node2.']);
  },
);

test(
  "on a node that was not Pacemaker's DC, the note says to look at the DC's log",
  needs("journal-remote"),
  async () => {
    const { evidence, notes } = await read([fenced()], { localNodeId: 3 });
    assert.equal(evidence[0]?.message, "node2 was fenced by node3.");
    assert.deepEqual(notes, ['To see the reason for the fencing, run "why" on node1.']);
  },
);

test("each fencing of a node is reported with the reason that was logged for it", needs("journal-remote"), async () => {
  const log = [
    STOP_FAILED,
    planned("web failed there"),
    fenced(),
    LEFT,
    fenced(),
    LEFT,
    fenced({ client: "stonith_admin.8@node1" }),
    fenced({ client: "stonith-api.8@node1" }),
    planned("fencing was requested"),
    fenced(),
    planned("peer process is no longer available"),
    fenced(),
    from("pacemaker-fenced", " notice: Self-fencing (reboot) by node2 for pacemaker-controld.77 assumed complete"),
    fenced(),
  ];
  assert.deepEqual(await messages(log.map((entry, index) => ({ ...entry, ...at(index + 1) }))), [
    "node2 was fenced by node3 because resource web failed there.",
    "node2 was fenced by node3 because it had left the cluster.",
    "node2 was fenced by node3 because a person or a script on node1 requested it.",
    "node2 was fenced by node3 at the request of stonith-api on node1.",
    "node2 was fenced by node3 because a person or a script requested it.",
    "node2 was fenced by node3 (peer process is no longer available).",
    "node2 is assumed to have been reset by its watchdog.",
  ]);
});

test(
  "planned or failed fencing, unfencing, and entries about other nodes or times are not evidence",
  needs("journal-remote"),
  async () => {
    const log = [
      { ...fenced(), ...at(-5) },
      LEFT,
      operation("'reboot' targeting node2 by node3 for pacemaker-controld.77@node1: Error occurred (complete)"),
      operation("'on' targeting node2 by node2 for pacemaker-controld.77@node1: OK (complete)"),
      operation("'off' targeting node2 by a human for stonith_admin.8@node1: OK (complete)"),
      fenced({ victim: "node22" }),
      fenced({ victim: "10.0.0.3" }),
      kernel(oomKill("corosync", 0)),
      { ...fenced(), ...at(305) },
    ];
    assert.deepEqual(await messages(log), []);
  },
);

test("a node is recognised by its FQDN and by its ring address", needs("journal-remote"), async () => {
  for (const victim of ["NODE2.example.org", "10.0.0.2"]) {
    assert.deepEqual(await messages([fenced({ victim })]), ["node2 was fenced by node3."]);
  }
});

test("log entries that an unprivileged user can forge are ignored", needs("journal-remote"), async () => {
  const log = [
    { ...fenced(), _UID: 1000 },
    from("kernel", oomKill("corosync", 0), 1000),
    kernel(oomKill("corosync", 1000)),
  ];
  assert.deepEqual(await messages(log, ON_VICTIM), []);
});

test("log text cannot send escapes to the terminal", needs("journal-remote"), async () => {
  const { evidence } = await read([planned("\u001b[2J\u009b\u202e"), fenced()]);
  const escaped = String.raw`\u001b[2J\u009b\u202e`;
  assert.equal(evidence[0]?.message, `node2 was fenced by node3 (${escaped}).`);
  assert.ok(evidence[0].quotes[0]?.endsWith(escaped));
});

test(
  "a reset by SBD or Proxmox VE's watchdog, and an OOM kill of corosync, are found in the affected node's log",
  needs("journal-remote"),
  async () => {
    const command = (disk: string) =>
      from("sbd", `${disk}:   notice: servant_md: Received command reset from node1 on disk ${disk}`);
    const reset = from("sbd", "   emerg: do_exit: Rebooting system: reboot");
    const mux = (text: string) => from("watchdog-mux", `client ${text}`);
    const expired = "node2 fenced itself: the HA watchdog of Proxmox VE expired.";
    const cases = [
      { log: [command("/dev/sda"), command("/dev/sdb"), reset], message: "node2 was fenced by node1 through SBD." },
      { log: [reset], message: "node2 fenced itself: SBD took the host down." },
      {
        log: [mux("watchdog is about to expire"), mux("watchdog expired - disable watchdog updates")],
        message: expired,
      },
      { log: [mux("(PID 7) watchdog expired - disable watchdog updates")], message: expired },
      {
        log: [mux("did not stop watchdog - disable watchdog updates")],
        message: "node2 fenced itself: an HA service of Proxmox VE exited without stopping its watchdog.",
      },
      {
        log: [kernel(oomKill("java", 0)), kernel(oomKill("corosync", 0))],
        message: "corosync on node2 was killed by the kernel's out-of-memory killer.",
      },
      {
        log: [from("pacemaker-controld", " crit: We were allegedly just fenced by node1 for node3!")],
        message: "node2 was fenced by node1, but was still running afterwards.",
      },
    ];
    for (const { log, message } of cases) {
      assert.deepEqual(await messages(log, ON_VICTIM), [message]);
    }
  },
);

test(
  "a watchdog warning is reported only if the host was reset before the watchdog logged a recovery",
  needs("journal-remote"),
  async () => {
    const servant = (text: string) => from("sbd", ` warning: inquisitor_child: Servant ${text}`);
    const mux = (text: string) => from("watchdog-mux", `client ${text}`);
    const reset = { ...ON_VICTIM, wasReset: true };
    const nextBoot = { ...at(99), _BOOT_ID: "2".repeat(32), __MONOTONIC_TIMESTAMP: 9e6 };
    for (const { warning, recovery, otherRecovery, message } of [
      {
        warning: servant("pcmk is outdated (age: 4)"),
        recovery: servant("pcmk is healthy (age: 0)"),
        otherRecovery: servant("cluster is healthy (age: 0)"),
        message: "node2 was reset, probably by SBD: one of its health checks was failing.",
      },
      {
        warning: mux("(PID 7) watchdog is about to expire"),
        recovery: mux("(PID 7) watchdog was updated before expiring"),
        otherRecovery: mux("(PID 8) watchdog was updated before expiring"),
        message: "node2 was reset, probably by the HA watchdog of Proxmox VE: it was about to expire.",
      },
    ]) {
      const log = [warning, otherRecovery, { ...recovery, ...nextBoot }];
      assert.deepEqual(await messages(log, reset), [message]);
      assert.deepEqual(await messages(log, ON_VICTIM), []);
      assert.deepEqual(await messages([warning, recovery, { ...warning, ...nextBoot }], reset), []);
    }
  },
);

test(
  "a fencing that pve-ha-crm acknowledged is reported for the affected node only",
  needs("journal-remote"),
  async () => {
    const log = ["node2", "node3"].map((name) =>
      from("pve-ha-crm", `fencing: acknowledged - got agent lock for node '${name}'`),
    );
    assert.deepEqual(await messages(log), ["The HA manager of Proxmox VE declared node2 fenced."]);
  },
);

test(
  "a hung network card is reported, and its log entry is quoted without the register dump",
  needs("journal-remote"),
  async () => {
    const line = "e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:";
    const { evidence } = await read([kernel(`${line}\n  TDH <1>\n  TDT <2>`)], ON_VICTIM);
    assert.equal(evidence[0]?.message, "The network card eno1 of node2, which corosync uses, hung.");
    assert.deepEqual(evidence[0].quotes, [`12:00:01 kernel: ${line}`]);
  },
);

test(
  "a carrier loss on the port below a ring's VLAN and bridge is recognised in each driver's wording",
  needs("journal-remote"),
  async () => {
    for (const line of [
      "e1000e 0000:00:1f.6 eno1: NIC Link is Down",
      "e1000e: eno1 NIC Link is Down",
      "igb 0000:01:00.0 eno1: igb: eno1 NIC Link is Down",
      "tg3 0000:01:00.0 eno1: Link is down",
      "mlx5_core 0000:01:00.0 eno1: Link down",
      "bnx2 0000:01:00.0 eno1: NIC Copper Link is Down",
      "enic 0000:01:00.0 eno1: Link DOWN",
      "sfc 0000:01:00.0 eno1: link down",
      "cxgb4 0000:01:00.4 eno1: link down",
      "[qede_link_update:2608(eno1)]Link is down",
      "r8152 2-1:1.0 eno1: carrier off",
      "atlantic 0000:01:00.0 eno1: atlantic: link change old 10000 new 0",
    ]) {
      assert.deepEqual(
        await messages([kernel(line)], ON_VICTIM),
        ["node2 lost carrier on eno1, which corosync uses."],
        line,
      );
    }
  },
);

test(
  "carrier losses one second apart are reported once, and a much later one separately",
  needs("journal-remote"),
  async () => {
    const log = [10, 11, 99].map((seconds) => ({ ...kernel("e1000e: eno1 NIC Link is Down"), ...at(seconds) }));
    assert.equal((await messages(log, ON_VICTIM)).length, 2);
  },
);

test(
  "lost carrier of a whole bond is evidence; that of one port, of other interfaces or during a boot is not",
  needs("journal-remote"),
  async () => {
    const down = (device: string) => kernel(`r8169 0000:01:00.0 ${device}: Link is Down`);
    const log = [
      down("eno2"),
      down("eno10"),
      kernel("atlantic 0000:01:00.0 eno1: atlantic: link change old 0 new 1000"),
      kernel("bond0: now running without any active interface!"),
      { ...down("eno1"), ...at(99), _BOOT_ID: "2".repeat(32), __MONOTONIC_TIMESTAMP: 9e6 },
    ];
    const nodes = [{ nodeId: 2, name: "node2", addresses: ["node2-ring"] }];
    assert.deepEqual(await messages(log, { ...ON_VICTIM, nodes }), [
      "node2 lost carrier on bond0, which corosync uses.",
    ]);
  },
);

test(
  "if the system log begins after the incident, a note says that it does not go back that far",
  needs("journal-remote"),
  async () => {
    const { notes } = await read([], { ...ON_VICTIM, fromMs: NOON_MS - 120_000 });
    assert.deepEqual(notes, [
      "The system log of node2 does not go back that far: it may be volatile or rotated.",
      'Other system logs may say more: run "why" on a node that stayed up.',
    ]);
  },
);

test("a flood of kernel messages is cut off, and does not hide the fencing", needs("journal-remote"), async () => {
  const flood = Array.from({ length: 4000 }, (_, index) => kernel(`${index}`.padEnd(3000, "x")));
  const { evidence, notes } = await read([...flood, fenced()]);
  assert.equal(evidence.length, 1);
  assert.deepEqual(notes, ["The system log of node1 was not read completely: it has too many entries for that time."]);
});

test("a host without journald is reported in one line", needs("journal-remote"), async () => {
  const run = createToolRunner(process.env, 120_000);
  const empty = `--directory=${mkdtempSync(join(folder, "empty-"))}`;
  const { notes } = await readEvidence(QUERY, {}, (name, args) =>
    run(name, name === "journalctl" ? [empty, ...args] : args),
  );
  assert.deepEqual(notes, ["The system log of node1 is empty."]);
});

test("a missing journalctl is reported in one line", async () => {
  assert.deepEqual(await readEvidence(QUERY, { PATH: folder }), {
    evidence: [],
    notes: ["The system log of node1 was not read: journalctl is not installed."],
  });
});

test("a hanging journalctl times out, and a note says that the log was not read completely", async () => {
  const run = createToolRunner(process.env, 100);
  const { notes } = await readEvidence(QUERY, {}, () => run("sleep", ["infinity"]));
  assert.deepEqual(notes, ["The system log of node1 was not read completely: journalctl took more than 5 s."]);
});
