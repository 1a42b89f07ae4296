import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  service,
} from "../../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

function device(id: string, hosts: string, inner = ""): string {
  const list = pairs("instance_attributes", `pcmk_host_list=${hosts}`);
  return `<primitive id="${id}" class="stonith" type="fence_test">${list}${inner}</primitive>`;
}

async function dryRun(line: string, cib: Element): Promise<string> {
  const { code, stdout } = await pcsInWorld(`${line} --dry-run`, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
  }));
  expect(code).toBe(0);
  return stdout;
}

const ALL = "node1,node2,node3";
const ONE = device("f", ALL);
const TWO = device("f", "node1") + device("g", "node2,node3");
const OFF = device("f", ALL, meta("target-role=Stopped"));

test.each([
  ["stonith disable f", "node1, node2, node3", ONE, ""],
  ["stonith disable f", "node1", TWO, ""],
  ["stonith delete g", "node2, node3", TWO, ""],
  ["constraint location f avoids node2 node3 --force", "node1", TWO, ""],
  ["property set stonith-enabled=true", "node2, node3", device("f", "node1"), "stonith-enabled=no"],
  ["stonith disable f", null, ONE + device("g", ALL), ""],
  ["stonith disable f", null, ONE, "stonith-enabled=no"],
  ["resource disable a", null, OFF, ""],
  ["node standby --all", null, ONE, ""],
])(
  "%s warns of fencing for %p",
  async (line, nodes, devices, properties) => {
    const cib = paperCluster({ resources: service("a") + devices, properties });
    const stdout = await dryRun(line, cib);
    expect(/No other node could fence (.*?)\. /.exec(stdout)?.[1] ?? null).toBe(nodes);
  },
  120_000,
);

test.each([
  ["property set stonith-enabled=false", true],
  ["resource meta a requires=quorum", true],
  ["stonith enable f", false],
  ["stonith confirm node3 --yes", false],
])(
  "a lost node waits for its fencing; %s warns of a second copy: %p",
  async (line, warns) => {
    const cib = paperCluster({
      resources: service("a") + OFF,
      constraints: '<rsc_location id="l" rsc="a" node="node3" score="100"/>',
      properties: "",
      event: (copy) => copy.loseNode("node3"),
    });
    const stdout = await dryRun(line, cib);
    expect(stdout).toContain("start a on node");
    expect(stdout.includes("a could run twice: node3 is not fenced")).toBe(warns);
  },
  120_000,
);

test.each([
  ["loseNode", true],
  ["confirmDown", false],
] as const)(
  "without fencing, quorum is waived after %s; a warning of a second copy: %p",
  async (event, warns) => {
    const cib = paperCluster({
      resources: service("a"),
      constraints: '<rsc_location id="l" rsc="a" node="node1" score="100"/>',
      properties: "stonith-enabled=false",
      event: (copy) => {
        for (const node of ["node2", "node3"]) copy[event](node);
        copy.settle();
      },
    });
    const stdout = await dryRun("property set no-quorum-policy=ignore", cib);
    expect(stdout).toContain("start a on node1");
    expect(stdout.includes("a could run twice: node2, node3 may still be running")).toBe(warns);
  },
  120_000,
);

test.each(["stonith confirm node3 --yes", "property set stonith-enabled=false"])(
  "what waits for a fencing is brought about by %s",
  async (line) => {
    const cib = paperCluster({
      resources: service("a") + ONE,
      constraints: '<rsc_location id="l" rsc="a" node="node3" score="100"/>',
      properties: "",
      event: (copy) => copy.loseNode("node3"),
    });
    expect(await dryRun(line, cib)).toMatch(/The cluster would then.*start a on node/s);
  },
  120_000,
);

test("what an unfencing restarts is promoted again", async () => {
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>
      ${device("f", ALL, meta("provides=unfencing"))}`,
    properties: "",
    event: (copy) => {
      copy.setAttribute("node1", "master-db", "5");
      copy.settle();
    },
  });
  const stdout = await dryRun("stonith update f devices=b --force", cib);
  expect(stdout).toMatch(/demote db on node1.*promote db on node1/s);
  expect(stdout).not.toContain("not promoted again");
}, 120_000);

test.each([
  ["node1", true, TWO],
  [null, true, TWO + device("h", ALL)],
  [null, false, TWO],
])("a real stonith delete warns of fencing for %p (live: %p)", async (nodes, live, resources) => {
  const { cib } = new MemoryCluster(
    paperCluster({ resources, properties: "" })
      .set("admin_epoch", "0")
      .set("epoch", "1")
      .set("num_updates", "0"),
  ).env;
  const { code, stderr } = await pcsInWorld("stonith delete f --force", false, (env) => ({
    ...env,
    cib: { ...cib, live, standIn: false },
  }));
  expect(code).toBe(0);
  expect(/No other node could fence (.*?)\. /.exec(stderr)?.[1] ?? null).toBe(nodes);
});
