import { describe, expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  expectUnharmed,
  fenced,
  machines,
  running,
  service,
  settle,
  standby,
  status,
} from "../clusters.ts";

const resources = service("s");

/** The machine boots, and its ring alone is started. */
function bootRing(cluster: SimulatedCluster, nodeId: number): void {
  cluster.machine(`node${nodeId}`).powered = true;
  cluster.ring.powerOn(nodeId);
}

describe("a ring member whose engine is not there yet", () => {
  function waiting(properties = {}): SimulatedCluster {
    const cluster = machines({ resources, nodes: 2, properties });
    cluster.machine("node1").powerOn();
    cluster.run(40_000);
    bootRing(cluster, 2);
    cluster.run(120_000);
    return cluster;
  }

  test("brings quorum, is pending, and joins", () => {
    const cluster = waiting();
    expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
    cluster.machine("node2").startEngine();
    settle(cluster);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    expectUnharmed(cluster);
  });

  test("is fenced after node-pending-timeout, and the log says why", () => {
    const cluster = waiting({ "node-pending-timeout": "60s" });
    expect(fenced(cluster)).toEqual(["node2"]);
    expect(cluster.log.join("\n")).toContain(
      "Cluster node node2 will be fenced: peer pending timed out",
    );
  });

  test("is not taken for clean when it goes without ever having joined", () => {
    const cluster = machines({ resources });
    bootRing(cluster, 3);
    cluster.powerOn();
    cluster.run(60_000);
    expect(fenced(cluster)).toEqual([]);
    cluster.ring.partition([[1, 2], [3]]);
    cluster.run(20_000);
    expect([fenced(cluster), cluster.world.where("s")]).toEqual([["node3"], ["node2"]]);
  });

  test("gets time too when it was lost before and brings quorum back", () => {
    const cluster = running({ resources, nodes: 2 });
    cluster.machine("node2").powerOff();
    cluster.run(40_000);
    bootRing(cluster, 2);
    cluster.run(10_000);
    cluster.machine("node2").startEngine();
    settle(cluster);
    expectUnharmed(cluster);
  });
});

describe("a tool takes away what the cluster knows of its members", () => {
  test("after an erase the nodes are back, new resources run, and a stop ends", () => {
    const cluster = running({ resources });
    cluster.cib("node2", { operation: "erase" });
    settle(cluster, 2_000);
    expect(cluster.world.where("s")).toEqual([]);
    const input = `<configuration><crm_config><cluster_property_set id="o"><nvpair id="f"
      name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
      <resources>${service("fresh")}</resources></configuration>`;
    cluster.cib("node2", { operation: "modify", input });
    settle(cluster, 2_000);
    expect(cluster.world.where("fresh")).toEqual(["node1"]);
    cluster.machine("node1").shutDown();
    cluster.run(2_000);
    expect(cluster.machine("node1").engine).toBeNull();
  });

  test("an erase in the middle of a node's stop", () => {
    const cluster = running({ resources });
    cluster.world.script("*/s/stop", { takesMs: 5_000 });
    cluster.machine("node2").shutDown();
    cluster.run(1_000);
    cluster.cib("node1", { operation: "erase" });
    cluster.run(15_000);
    expect([cluster.machine("node2").engine, cluster.world.where("s")]).toEqual([null, []]);
  });

  test.each([
    { operation: "replace", scope: "status", input: "<status/>" },
    { operation: "replace", scope: "nodes", input: "<nodes/>" },
    { operation: "delete", xpath: "//node_state[@uname='node2']" },
    { operation: "delete", xpath: "//nodes/node[@uname='node2']" },
  ] as const)("%j moves nothing and fences nobody, not one that is down either", (call) => {
    const cluster = running({ resources });
    cluster.machine("node3").shutDown();
    settle(cluster);
    cluster.machine("node3").powerOff();
    cluster.run(10_000);
    cluster.cib("node1", call);
    settle(cluster, 2_000);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    expectUnharmed(cluster);
  });

  test.each([
    ["names as ids", "node1=node1 node2=node2 node3=node3"],
    ["ids in another order", "2=node1 3=node2 1=node3"],
    ["other machines' names", "1=old1 2=node2 3=old3"],
    ["a node twice", "1=node1 2=node2 3=node3 7=NODE3"],
  ])("nodes of another cluster, with %s, become ours and keep their attributes", (_, list) => {
    const cluster = running({ resources });
    const entries = list.split(" ").map((entry) => {
      const [id, name] = entry.split("=");
      const set = `<instance_attributes id="nodes-${id}">
        <nvpair id="nodes-${id}-site" name="site" value="b"/></instance_attributes>`;
      return `<node id="${id}" uname="${name}">${name === "node2" ? set : ""}</node>`;
    });
    const input = `<nodes>${entries.join("")}</nodes>`;
    cluster.cib("node1", { operation: "replace", scope: "nodes", input });
    cluster.run(10_000);
    expectUnharmed(cluster);
    const query = (xpath: string) => cluster.cib("node1", { operation: "query", xpath }).output!;
    const listed = [...query("//nodes").matchAll(/id="(\w+)" uname="(\w+)"/g)];
    const pairs = listed.map(([, id, name]) => `${id}=${name}`);
    expect(pairs.sort()).toEqual(["1=node1", "2=node2", "3=node3"]);
    expect(query("//node[@id='2']")).toContain('id="nodes-2-site" name="site" value="b"');
    expect(cluster.world.where("s")).toEqual(["node2"]);
  });

  test.each([
    ["refers to its set", '<node id="b" uname="node2"><utilization id-ref="nodes-a"/></node>'],
    ["has a set with its new id", '<node id="2" uname="node2"><utilization id="nodes-1"/></node>'],
    [
      "is its twin and refers to it",
      '<node id="1" uname="node1"><utilization id-ref="nodes-a"/></node>',
    ],
  ])("a node gets its id although another %s", (_, other) => {
    const cluster = running({ resources });
    const input = `<nodes><node id="a" uname="node1"><utilization id="nodes-a"/></node>${other}</nodes>`;
    cluster.cib("node1", { operation: "replace", scope: "nodes", input });
    cluster.run(10_000);
    expectUnharmed(cluster);
    const { output } = cluster.cib("node1", { operation: "query", xpath: "//node[@id='1']" });
    expect(output).toContain('id="nodes-a"');
  });

  test("a fail count that comes with a saved status does not count", () => {
    const cluster = running({ resources });
    const pair = '<nvpair id="old" name="fail-count-s#start_0" value="INFINITY"/>';
    const input = status(cluster).replace('<instance_attributes id="status-2">', `$&${pair}`);
    expect(input).toContain(pair);
    cluster.cib("node1", { operation: "replace", scope: "status", input });
    settle(cluster, 2_000);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    expectUnharmed(cluster);
  });

  test.each(["have-quorum", "dc-uuid"])("a pushed CIB without %s gets it back", (name) => {
    const cluster = running({ resources });
    const whole = () => cluster.cib("node1", { operation: "query" }).output!;
    const [said] = new RegExp(` ${name}="\\d"`).exec(whole())!;
    cluster.cib("node1", { operation: "replace", input: whole().replace(said, "") });
    cluster.run(5_000);
    expect(whole()).toContain(said);
    expect(cluster.world.where("s")).toEqual(["node2"]);
  });

  test("an old state of a node that is no member does not count", () => {
    const cluster = running({ resources });
    const xpath = "//node_state[@uname='node3']";
    const input = cluster.cib("node1", { operation: "query", xpath }).output!;
    cluster.machine("node3").shutDown();
    settle(cluster);
    cluster.machine("node3").powerOff();
    cluster.run(10_000);
    cluster.cib("node1", { operation: "replace", xpath, input });
    cluster.run(10_000);
    expect(cluster.cib("node1", { operation: "query", xpath }).output).toContain('expected="down"');
    expectUnharmed(cluster);
  });

  test("an old status that is pushed does not count", () => {
    const cluster = running({ resources });
    const input = status(cluster);
    standby(cluster, 2);
    settle(cluster);
    const done = cluster.world.trace.length;
    cluster.cib("node1", { operation: "replace", scope: "status", input });
    settle(cluster);
    expect(cluster.world.trace.slice(done)).toEqual([]);
  });
});

test.each(["runs", "is dead"])(
  "a node that is confirmed while its engine %s loses its vote",
  (how) => {
    const cluster = running({ resources });
    if (how === "is dead") cluster.machine("node3").killEngine();
    cluster.call("node2", "fenceConfirm", { node: "node3" });
    cluster.run(10_000);
    expect(cluster.ring.view(1).quorate).toBe(true);
    cluster.machine("node2").powerOff();
    cluster.run(10_000);
    expect(cluster.ring.view(1).quorate).toBe(false);
  },
);

test("nodes that share a name end before they start anything", () => {
  // The model of the ring would tell of the first exit before all have had the message that caused it.
  const cluster = machines({ resources, nodes: 2, packets: true });
  Object.assign(cluster.machine("node2"), { name: "node1" });
  cluster.powerOn();
  cluster.run(5_000);
  expect(cluster.log.join("\n")).toContain("are both called node1");
  expect(cluster.machines.map(({ engine }) => engine)).toEqual([null, null]);
  expect([cluster.world.where("s"), cluster.fenced]).toEqual([[], []]);
});

test.each([5, 6, 7, 8])("a node that stops %i ms before another joins is not fenced", (ms) => {
  const cluster = running({ resources: "", nodes: 4 });
  cluster.machine("node4").shutDown();
  cluster.run(3_000);
  cluster.machine("node3").shutDown();
  cluster.run(ms);
  cluster.machine("node4").startAgain();
  cluster.run(12_000);
  expect([cluster.machine("node3").engine, fenced(cluster)]).toEqual([null, []]);
});

test("a switch that boots late, port by port, costs no node", () => {
  const cluster = machines({ resources });
  cluster.ring.partition([[1], [2], [3]]);
  cluster.powerOn();
  cluster.run(60_000);
  cluster.ring.partition([[1, 2], [3]]);
  cluster.run(3_000);
  cluster.ring.heal();
  settle(cluster);
  expectUnharmed(cluster);
});

test.each(["2", "typo"])("fencing of %s, which is no node's name, changes no state", (node) => {
  const cluster = running({ resources });
  const before = status(cluster);
  cluster.call("node1", "fenceConfirm", { node });
  settle(cluster);
  expect(status(cluster)).toBe(before);
});
