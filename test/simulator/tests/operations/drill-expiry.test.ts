import { expect, test } from "bun:test";
import { applyStop, setJobBans } from "../../../../internal/foundations/cib/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "../../world/mod.ts";
import { running, service, settle } from "../clusters.ts";

const FAULTS: Record<string, (cluster: SimulatedCluster, dc: string) => void> = {
  "the job is killed": () => {},
  "the job's node, which is the DC, dies and is fenced": (cluster, dc) =>
    cluster.machine(dc).powerOff(),
  "all nodes lose power": (cluster) => {
    for (const machine of cluster.machines) machine.powerOff();
    cluster.run(40_000);
    cluster.powerOn();
  },
};

const CASES = ["drill", "move"].flatMap((kind) =>
  Object.keys(FAULTS).map((fault) => [kind, fault]),
);

test.each(CASES)("no constraint of a %s is left when %s", (kind, fault) => {
  const cluster = running({ resources: service("s") });
  const dc = cluster.call("node1", "info", {}).dc!;
  const other = dc === "node3" ? "node1" : "node3";
  const constraints = () => cluster.cib(other, { operation: "query", scope: "constraints" }).output;
  const before = constraints();
  const [cib, endMs] = [new Element("cib"), cluster.machine(dc).now.wallMs + 25_000];
  setJobBans(cib, { id: "muster-job-node1-1", kind }, [{ resource: "s", except: [other] }], endMs);
  const input = printXml(cib.descendants("rsc_location")[0]!);
  cluster.cib(dc, { operation: "create", scope: "constraints", input });
  cluster.run(20_000);
  expect(cluster.world.where("s")).toEqual([other]);
  expect(constraints()).toContain(kind);
  FAULTS[fault]!(cluster, dc);
  cluster.run(20_000);
  settle(cluster);
  expect([constraints(), cluster.world.violations]).toEqual([before, []]);
});

test.each(Object.keys(FAULTS))("what an apply has stopped runs again, as when %s", (fault) => {
  const cluster = running({ resources: service("s") });
  const dc = cluster.call("node1", "info", {}).dc!;
  const other = dc === "node3" ? "node1" : "node3";
  const resources = () => cluster.cib(other, { operation: "query", scope: "resources" }).output;
  const before = resources();
  const stop = printXml(applyStop("s", "0.1", cluster.machine(dc).now.wallMs + 25_000));
  cluster.cib(dc, {
    operation: "modify",
    scope: "resources",
    input: `<primitive id="s">${stop}</primitive>`,
  });
  cluster.run(20_000);
  expect(cluster.world.where("s")).toEqual([]);
  FAULTS[fault]!(cluster, dc);
  cluster.run(20_000);
  settle(cluster);
  expect([resources(), cluster.world.where("s").length, cluster.world.violations]).toEqual([
    before,
    1,
    [],
  ]);
});
