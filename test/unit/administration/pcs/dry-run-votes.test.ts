import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { pcsInWorld, votesText } from "../../../harness/pcs-world.ts";

interface Ring {
  listed: number[];
  present: number[];
  /** Those of them whose engine runs. */
  engines?: number[];
  properties?: string;
  /** A quorum device, and whether it votes. */
  device?: "votes" | "silent";
}

function confOf(ids: number[], hasDevice: boolean): string {
  const nodes = ids.map((n) => `node {\nring0_addr: 192.0.2.${n}\nname: node${n}\nnodeid: ${n}\n}`);
  const device = "device {\nmodel: net\nnet {\nhost: node3\n}\n}";
  const quorum = `provider: corosync_votequorum\n${hasDevice ? device : `two_node: ${Number(ids.length === 2)}`}`;
  return `totem {\nversion: 2\n}\nnodelist {\n${nodes.join("\n")}\n}\nquorum {\n${quorum}\n}\n`;
}

async function foretold(line: string, ring: Ring): Promise<string> {
  const { listed, present, engines = present, properties = "", device } = ring;
  const needed = listed.length > 2 || device ? 2 : 1;
  const total = present.length + Number(device === "votes");
  const quorate = total >= needed;
  const cib = paperCluster({
    resources: service("a"),
    properties: `stonith-enabled=false ${properties}`,
    event: (copy) => {
      for (const n of [2, 3]) if (!engines.includes(n)) copy.confirmDown(`node${n}`);
      if (quorate) copy.cib.set("have-quorum", "1");
      else copy.settle();
    },
  });
  for (const entry of [...cib.descendants("node"), ...cib.descendants("node_state")])
    if (!listed.includes(Number(entry.id))) entry.remove();
  const flags = needed === 1 && listed.length === 2 ? "Flags: 2Node\n" : "";
  const text = votesText(quorate, needed, ...present).replace(/(Total votes: )\d/, `$1${total}`);
  const votes = { code: 0, stdout: flags + text, stderr: "" };
  const run = await pcsInWorld(`${line} --dry-run`, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
    corosyncConf: {
      ...env.corosyncConf,
      live: true,
      read: async () => ok(confOf(listed, device !== undefined)),
    },
    tool: async (argv) => (argv[0] === "corosync-quorumtool" ? votes : env.tool(argv)),
  }));
  expect(run).toMatchObject({ code: 0, changes: [] });
  return run.stdout;
}

const ADD = "cluster node add node3";
const HALF: Ring = { listed: [1, 2], present: [1] };
const BOTH: Ring = { listed: [1, 2], present: [1, 2], engines: [1] };
const WATCHED = "have-watchdog=true";

test.each<[string, Ring, string]>([
  [ADD, HALF, "stop a on node1"],
  [`${ADD} --start`, HALF, "Whether the vote of node3 arrives in time"],
  [`${ADD} --skip-offline`, { listed: [1, 2, 4], present: [1, 2] }, "would have no quorum"],
  [ADD, { listed: [1, 2], present: [1, 2] }, "would do nothing"],
  [ADD, { listed: [1], present: [1] }, "would do nothing"],
  [`${ADD} --force`, { listed: [1], present: [1], properties: WATCHED }, "node1 would be reset"],
  ["cluster node remove node3", { listed: [1, 2, 3], present: [1] }, "start a on node1"],
  ["cluster node remove node3", { listed: [1, 2, 3], present: [1, 2, 3] }, "would do nothing"],
  ["cluster stop node2 --force", { listed: [1, 2, 3], present: [1, 2], engines: [1] }, "stop a"],
  ["quorum device add model net host=node3 algorithm=ffsplit", HALF, "would do nothing"],
  ["quorum device remove", { ...HALF, device: "votes" }, "would do nothing"],
  ["cluster stop node2 --force", { ...BOTH, device: "votes" }, "would do nothing"],
  ["cluster stop node2 --force", { ...BOTH, device: "silent" }, "stop a on node1"],
  ["quorum expected-votes 9", { listed: [1, 2, 3], present: [1] }, "would do nothing"],
  ["quorum expected-votes 2", HALF, "would do nothing"],
  ["cluster reload corosync", HALF, "Whether the cluster keeps quorum"],
])("%s in %j: %s", async (line, ring, told) => {
  expect(await foretold(line, ring)).toContain(told);
});

test.each([
  ["", true],
  [`${WATCHED} stonith-watchdog-timeout=10`, true],
  [`${WATCHED} stonith-watchdog-timeout=2`, false],
])("a wait of 3 s for watchdogs after '%s' may end engines: %p", async (properties, warned) => {
  const ring = { listed: [1, 2], present: [1, 2], properties };
  const told = await foretold("property set stonith-watchdog-timeout=3 --force", ring);
  expect(told.includes("On node1, node2, pacemakerd shuts down")).toBe(warned);
});

test("where nobody can be asked, a dry run needs --yes as the real command does", async () => {
  const [tried, real] = await Promise.all(
    [" --dry-run", ""].map((flag) => pcsInWorld(`stonith confirm node2${flag}`)),
  );
  expect(real).toMatchObject({ code: 1, stderr: expect.stringContaining("use --yes") });
  expect(tried).toMatchObject({ code: 1, stderr: real!.stderr });
});
