/** What commands and the status say in a cluster whose nodes have leases. */
import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import {
  ClusterCopy,
  forecastOf,
  setPair,
  switchRestartResets,
} from "../../../../internal/reports/forecast/mod.ts";
import { factsOf, judge, type Ring } from "../../../../internal/reports/status/mod.ts";
import { meta, type Paper, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

/** Unless the resources are others, `a` runs on node1 and `b` on node2. */
function leased(paper: Partial<Paper> = {}): Element {
  const cib = paperCluster({
    resources: service("a") + service("b"),
    properties: "have-watchdog=true stonith-watchdog-timeout=20 watchdog-lease=true",
    event(copy) {
      for (const node of [1, 2, 3]) copy.setAttribute(`node${node}`, "#watchdog-lease", "9000");
    },
    ...paper,
  });
  return cib.set("admin_epoch", "0").set("epoch", "1").set("num_updates", "0");
}

async function warningsOf(line: string, cib: Element): Promise<string> {
  const { code, stderr } = await pcsInWorld(line, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
  }));
  expect(code).toBe(0);
  return stderr;
}

test.each([
  ["resource meta a maintenance=true", "node1: the cluster would not stop a,"],
  ["resource unmanage b", "node2: the cluster would not stop b,"],
  ["node maintenance node2", "node2: the cluster would not stop b,"],
  ["property set maintenance-mode=true", "node1 and node2: the cluster would not stop a and b,"],
  ["resource meta a allow-migrate=true", "node2 and node3: a could be migrating"],
])("%s warns of resets", async (line, text) => {
  expect(await warningsOf(line, leased())).toContain(`network switch, would reset ${text}`);
});

test("no warning where nothing runs, or where the node would have been reset before", async () => {
  expect(await warningsOf("node maintenance node3", leased())).toBe("");
  const cib = leased();
  setPair(cib.byId("a", "primitive")!, "meta_attributes", "maintenance", "true");
  expect(await warningsOf("node maintenance node1", cib)).toBe("");
});

test.each([
  ["another node", service("b"), '<rsc_location id="l" rsc="b" node="node2" score="100"/>'],
  [
    "a guest of another node",
    service("vm", meta("remote-node=guest")) + service("b"),
    '<rsc_location id="l" rsc="vm" node="node2" score="100"/><rsc_location id="m" rsc="b" node="guest" score="100"/>',
  ],
])("a stop does not wait for a service on %s", (_, resources, locations) => {
  const cib = leased({
    resources: service("a") + resources,
    constraints: `${locations}<rsc_location id="k" rsc="a" node="node1" score="100"/><rsc_order id="o" first="a" then="b"/>`,
  });
  expect(switchRestartResets(unpackStatus(cib, { ...TIME, rules: "muster" }))).toEqual([]);
  const copy = new ClusterCopy(cib, TIME);
  for (const node of ["node2", "node3"]) copy.loseNode(node);
  expect(forecastOf(copy).steps).toContainEqual(
    expect.objectContaining({ action: "stop", resource: "a", node: "node1" }),
  );
  expect(copy.watchdogResets).toEqual([]);
});

test("the status tells a node that is off from one whose ring runs without its engine", () => {
  const copy = new ClusterCopy(leased(), TIME);
  copy.confirmDown("node3");
  const facts = factsOf(copy.settle(), "node1");
  const adviceWith = (ids: number[]): string | undefined => {
    const members = ids.map((nodeId) => ({ nodeId, name: `node${nodeId}`, votes: 1 }));
    const ring = {
      members,
      flags: [],
      links: [],
      votes: { total: 3, expected: 3 },
    } as unknown as Ring;
    return judge({ ...facts, ring }).findings.find(({ kind }) => kind === "offline")?.next;
  };
  expect(adviceWith([1, 2])).toStartWith("Power the node on");
  expect(adviceWith([1, 2, 3])).toContain("sbd has found no watchdog");
});
