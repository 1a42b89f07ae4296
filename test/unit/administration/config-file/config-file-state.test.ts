/** What programs have written into the configuration survives every file. */
import { expect, test } from "bun:test";
import { differenceLines } from "../../../../internal/administration/config-file/mod.ts";
import { dangerOf } from "../../../../internal/frontends/web/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { setNodePair } from "../../../../internal/reports/forecast/pairs.ts";
import { judge, noFacts } from "../../../../internal/reports/status/mod.ts";
import { follow } from "../../../harness/advice.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import { pairs, TIME } from "../../../harness/paper-cluster.ts";
import { addConstraint, GUARD, guard, replicated } from "../../../harness/replicated.ts";

const PRUNE = { prune: true, force: true };
const clusterWith = (xml?: string) =>
  new MemoryCluster(xml === undefined ? replicated() : addConstraint(replicated(), xml));
const plain = (await clusterWith().export()).text;

test.each(["Master", "Promoted", "Started"])(
  "DRBD's ban of the role %s is not exported, deleted, restored or reversed",
  async (role) => {
    const degraded = clusterWith(guard("node1", GUARD, role));
    expect(await degraded.export()).toMatchObject({
      text: plain,
      leftOut: [`${GUARD}: written by DRBD`],
    });
    const withGuard = (await degraded.export(true)).text;
    for (const cluster of [degraded, clusterWith(), clusterWith(guard("node2", GUARD, role))]) {
      const before = cluster.xml;
      await cluster.apply(plain, PRUNE);
      const { plan } = await cluster.apply(withGuard, PRUNE);
      expect(plan.warnings).toMatchObject([
        { message: expect.stringContaining("DRBD maintains it") },
      ]);
      expect(cluster.xml).toBe(before);
    }
  },
);

test("a guarded resource does not come back unguarded under another name", async () => {
  await expect(
    clusterWith(guard("node1")).apply(plain.replaceAll("data-clone", "disk"), PRUNE),
  ).rejects.toThrow("Repair the replication first");
});

test("an old file does not set back what agents have written since", async () => {
  const at = (value: string) =>
    new MemoryCluster(
      replicated({
        properties: `stonith-enabled=true data_REPL_INFO=${value} hana_p01_site_srHook_B=${value}`,
        node: () =>
          pairs(
            "instance_attributes",
            `master-db=${value} db-data-status=${value} db2hadr_a_b_fal=${value} lpa_p01_lpt=${value}`,
          ),
      }),
    );
  expect((await at("1").export()).text).toBe(plain);
  expect((await at("2").plan((await at("1").export(true)).text, PRUNE)).plan.changes).toEqual([]);
});

test("an unknown writer's ban of the promoted role needs consent, also after an apply that kept it", async () => {
  const cluster = clusterWith(guard("node1", "mirror"));
  await cluster.apply(plain);
  await expect(cluster.apply(plain, PRUNE)).rejects.toThrow("--lift-ban mirror");
  const reversed = (await clusterWith(guard("node2", "mirror")).export()).text;
  await expect(cluster.apply(reversed)).rejects.toThrow("--lift-ban mirror");
  await cluster.apply(plain, { ...PRUNE, liftBans: ["mirror"] });
  expect(cluster.xml).not.toContain("mirror");
});

test("a ban that a file has listed, or of no promoted role, is named and lifted", async () => {
  const cluster = clusterWith(guard("node1", "mine"));
  const { text: own } = await cluster.export();
  await cluster.apply(own);
  expect((await cluster.export(true)).text).toBe(own);
  addConstraint(cluster.cib, '<rsc_location id="away" rsc="fs" node="node3" score="-INFINITY"/>');
  expect((await cluster.apply(plain, PRUNE)).text).toContain(
    "Bans that are lifted:\n  mine: data-clone could then be promoted where #uname ne node1\n  away: fs could then run on node3\n",
  );
  expect(cluster.xml).not.toMatch(/rsc_location|muster-applied/);
});

test.each([
  [`constraint delete ${GUARD}`, GUARD],
  ["node attribute node2 db-data-status=LATEST", "db-data-status"],
  ["property unset redis_REPL_INFO", "redis_REPL_INFO"],
  ["constraint delete mine", undefined],
])("the page knows whether '%s' changes a program's state", (command, name) => {
  expect(dangerOf(command.split(" "), judge(noFacts("running", "node1")))?.[1]).toBe(name);
});

test.each([
  ["node unstandby node3", "- nodes.node3.attributes.standby"],
  ["resource disable fs", "+ resources.fs.meta.target-role: Stopped"],
  [
    `constraint delete ${GUARD}`,
    "- constraints.location[Promoted data-clone where #uname ne node1]",
  ],
  [
    "node attribute node1 ipmi_password=hunter2",
    "+ nodes.node1.attributes.ipmi_password: (secret)",
  ],
])("the page shows '%s' as a difference, state included", async (command, line) => {
  const { cib, env } = clusterWith(guard("node1"));
  setNodePair(cib, "node3", "instance_attributes", "standby", "on");
  const copy = new ClusterCopy(cib, TIME);
  await follow(copy, ["pcs", ...command.split(" ")]);
  expect(await differenceLines(cib, copy.cib, env.agents)).toEqual([line]);
});
