import { expect, test } from "bun:test";
import { backupGaps } from "../../../../internal/administration/pcs/config/backup-gaps.ts";
import {
  type ArchiveEntry,
  type PcsEnvironment,
  restoreNode,
} from "../../../../internal/administration/pcs/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { NODE_CERTIFICATES } from "../../../../internal/ring/qdevice/mod.ts";
import { Machines } from "../../../harness/pcs-with-pcsd.ts";
import { CIB, COROSYNC, COROSYNC_DEVICE, votesText } from "../../../harness/pcs-world.ts";

const CONF = "/etc/corosync/corosync.conf";

/** node1 has certificates and SBD, and restores `name`. */
async function restore(
  name: string,
  votes: string,
  confOfNode2 = COROSYNC,
  sbd = "SBD_WATCHDOG_DEV=/dev/watchdog1",
) {
  const machines = new Machines();
  const [{ disk }, other] = [machines.at("node1"), machines.at("node2")];
  disk.writeAtomic("/var/lib/pacemaker/cib/cib.xml", CIB);
  disk.writeAtomic(`${NODE_CERTIFICATES}/ca.pem`, "authority");
  disk.writeAtomic("/etc/default/sbd", `${sbd}\nSBD_OPTS="-n node1"\n`);
  other.disk.writeAtomic(CONF, confOfNode2);
  other.world.run = async (argv) => {
    other.ran.push(argv);
    const isMissing = argv[0] === "test" && argv[2] !== "/dev/watchdog1";
    return { code: Number(isMissing), stdout: "LoadState=loaded\n", stderr: "" };
  };
  let env!: PcsEnvironment;
  await machines.pcs("node1", "help", (made) => (env = made));
  const sent: ArchiveEntry[] = [];
  let said = "";
  const say = (text: string) => {
    said += text;
  };
  env.archive.bytes = async (entries) => ok(new Uint8Array(sent.push(...entries)));
  env.tool = async () => ({ code: 0, stdout: votes, stderr: "" });
  const code = await restoreNode(name, { start: false, force: false }, env, { out: say, err: say });
  return { code, said, sent, machines, ran: other.ran.map((argv) => argv.join(" ")) };
}

test("a node gets SBD under its own name, the certificates and the tokens", async () => {
  const { said, sent, machines, ran } = await restore("node2", votesText(true, 1, 1));
  expect(said).toContain("node2 is restored");
  expect(machines.file("node2", "/etc/default/sbd")).toContain(
    'SBD_OPTS="-n node2"\nSBD_WATCHDOG_DEV=/dev/watchdog1',
  );
  expect(ran).toContainValues(["systemctl enable sbd.service", "pcs cluster enable"]);
  const { knownHosts } = machines.at("node2").world;
  knownHosts.change({ node1: { ...knownHosts.hosts()["node1"]!, token: "newer" } }, ["far1"]);
  const byHand = "SBD_WATCHDOG_DEV=/dev/watchdog7\n";
  machines.at("node2").disk.writeAtomic("/etc/default/sbd", byHand);
  await machines.pcs("node2", "config restore --local", (env) => ({
    ...env,
    archive: { ...env.archive, unpack: async () => ok(sent) },
  }));
  expect(machines.file("node2", "/etc/default/sbd")).toBe(byHand);
  expect(machines.file("node2", `${NODE_CERTIFICATES}/ca.pem`)).toBe("authority");
  expect(knownHosts.hosts()).toMatchObject({ node1: { token: "newer" }, far1: { token: "t" } });
});

test.each([
  ["SBD_SOFTDOG=yes\nSBD_WATCHDOG_DEV=/dev/watchdog", "node2 is restored"],
  ["SBD_SOFTDOG=yes\nSBD_WATCHDOG_DEV=/dev/watchdog2", "does not exist"],
  ["SBD_WATCHDOG_DEV=/dev/watchdog", "does not exist"],
])(
  "a blank machine may lack only the watchdog that softdog will provide (%#)",
  async (sbd, text) => {
    expect((await restore("node2", votesText(true, 1, 1), COROSYNC, sbd)).said).toContain(text);
  },
);

test.each([
  ["not one of the cluster nodes", "far1", votesText(true, 1, 1), COROSYNC],
  ["is running in the cluster", "node2", votesText(true, 1, 1, 2), COROSYNC],
  ["has no quorum", "node2", votesText(false, 2, 1), COROSYNC],
  [
    "another cluster",
    "node2",
    votesText(true, 1, 1),
    COROSYNC.replace("name: test", "name: other"),
  ],
])("nothing is touched: %s", async (text, name, votes, conf) => {
  expect(await restore(name, votes, conf)).toMatchObject({
    code: 1,
    ran: [],
    said: expect.stringContaining(text),
  });
});

test("an older backup says what it lacks", () => {
  const files = {
    "corosync.conf": COROSYNC_DEVICE,
    "cib.xml": '<cib><nvpair name="have-watchdog" value="true"/></cib>',
  };
  const gaps = (all: Record<string, string>) =>
    backupGaps(Object.entries(all).map(([name, text]) => ({ name, content: Buffer.from(text) })));
  expect(gaps(files)).toEqual([
    expect.stringContaining("quorum device"),
    expect.stringContaining("SBD"),
  ]);
  expect(gaps({ ...files, "qdevice/ca.pem": "", sbd: "" })).toEqual([]);
});
