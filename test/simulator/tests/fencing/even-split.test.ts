import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  crash,
  fenced,
  machines,
  pairs,
  running,
  type Setting,
  service,
  settle,
  standby,
} from "../clusters.ts";

const TWO: Setting = { resources: service("s"), nodes: 2, twoNode: true };

/** Those that gave a device an order: a real one carries it out even when its sender dies. */
function shooters(cluster: SimulatedCluster): string[] {
  const lines = cluster.log.filter((line) =>
    /requests fencing \(reboot\) .*this node coordinates/.test(line),
  );
  return [...new Set(lines.map((line) => line.trim().split(/\s+/)[1]!))];
}

function cut(cluster: SimulatedCluster, forMs = 90_000): void {
  cluster.ring.partition([[1], [2]]);
  cluster.run(forMs);
}

test.each([
  ["node1", 500],
  ["node2", 500],
  ["node1", 15_000],
  ["node2", 15_000],
])("DC %s, a device that takes %d ms: one side fences", (dc, takesMs) => {
  const cluster = machines(TWO);
  cluster.machine(dc).powerOn();
  cluster.run(3_000);
  cluster.powerOn();
  settle(cluster);
  expect(cluster.machine(dc).node?.dcName).toBe(dc);
  cluster.fencingMs = takesMs;
  cut(cluster);
  expect([shooters(cluster), cluster.world.where("s")]).toEqual([["node1"], ["node1"]]);
});

test.each([
  [8_000, "node1"],
  [12_000, "node2"],
  [20_000, "node2"],
  [40_000, "node2"],
])("a DC whose start takes %d ms more: only %s fences", (takesMs, shooter) => {
  const cluster = running(TWO);
  cluster.fencingMs = 3_000;
  cluster.devices.lagMs = 3_000;
  cluster.world.script("node1/w/start", { takesMs });
  const input = service("w", ['name="start" interval="0s" timeout="60s"']);
  cluster.cib("node1", { operation: "create", scope: "resources", input });
  cluster.run(1_000);
  cut(cluster);
  expect(shooters(cluster)).toEqual([shooter]);
});

test.each([
  ["node2", 20_000, "node2"],
  ["node2", 34_000, "node1"],
  ["node2", 40_000, "node1"],
  ["node1", 48_000, "node1"],
  ["node1", 60_000, "node2"],
])(
  "the peer of %s is in standby, and its start takes %d ms: only %s fences",
  (dc, takesMs, shooter) => {
    const cluster = machines(TWO);
    cluster.machine(dc).powerOn();
    cluster.run(3_000);
    cluster.powerOn();
    settle(cluster);
    cluster.fencingMs = 3_000;
    cluster.devices.lagMs = 3_000;
    standby(cluster, dc === "node1" ? 2 : 1);
    settle(cluster);
    cluster.world.script(`${dc}/w/start`, { takesMs });
    const input = service("w", ['name="start" interval="0s" timeout="90s"']);
    cluster.cib("node1", { operation: "create", scope: "resources", input });
    cluster.run(1_000);
    cut(cluster);
    expect(shooters(cluster)).toEqual([shooter]);
  },
);

test.each([
  ["hangs", 40_000, "pause"],
  ["has no power", 15_000, "powerOff"],
] as const)("a late DC fences a peer that %s after %d ms", (_, afterMs, fault) => {
  const cluster = running({ ...TWO, powerCheck: true });
  cluster.world.script("node1/w/start", { takesMs: 15_000 });
  cluster.cib("node1", { operation: "create", scope: "resources", input: service("w") });
  cluster.run(1_000);
  cluster.machine("node2")[fault]();
  cluster.run(afterMs - 2_000);
  expect(fenced(cluster)).toEqual([]);
  cluster.run(10_000);
  expect(fenced(cluster)).toEqual(["node2"]);
});

test("a transition-delay makes no side late", () => {
  const cluster = running(TWO);
  const input = pairs("cluster_property_set", "more", { "transition-delay": "19s" });
  cluster.cib("node1", { operation: "create", scope: "crm_config", input });
  cluster.run(30_000);
  cut(cluster);
  expect(shooters(cluster)).toEqual(["node1"]);
});

test.each(["ignore", "Ignore"])("two against two that %s quorum and have never met", (policy) => {
  const cluster = machines({
    resources: service("s"),
    nodes: 4,
    properties: { "no-quorum-policy": policy },
  });
  cluster.ring.partition([
    [1, 4],
    [2, 3],
  ]);
  cluster.powerOn();
  cluster.run(90_000);
  expect([shooters(cluster), fenced(cluster).sort()]).toEqual([["node1"], ["node2", "node3"]]);
});

test.each<Partial<Setting>>([
  { device: { pcmk_delay_base: "5s" } },
  { properties: { "priority-fencing-delay": "5s" } },
])("%j is the same for both, and decides nothing", (more) => {
  const cluster = running({ ...TWO, ...more });
  cut(cluster);
  expect(shooters(cluster)).toEqual(["node1"]);
});

test.each<[Record<string, string>, string[]]>([
  [{ pcmk_host_list: "node1 node2", pcmk_delay_base: "5s" }, ["node1"]],
  [{ pcmk_host_list: "node1 node2", pcmk_delay_max: "5s" }, ["node1"]],
  [{ pcmk_host_list: "remote1", pcmk_delay_max: "5s" }, ["node1"]],
])("a second device with %j favours neither node", (parameters, first) => {
  const set = pairs("instance_attributes", "pdu-set", parameters);
  const resources = `<primitive id="pdu" class="stonith" type="fence_sim">${set}</primitive>`;
  const cluster = running({ ...TWO, resources });
  cut(cluster);
  expect(shooters(cluster)).toEqual(first);
});

test.each<[Record<string, string>, string, boolean]>([
  [{ pcmk_delay_max: "5s" }, "fence pdu", true],
  [{ pcmk_delay_max: "5s" }, "pdu fence", false],
])("a pdu with %j, levels %s: head start %p", (delay, order, granted) => {
  const set = pairs("instance_attributes", "pdu-set", { pcmk_host_list: "node1 node2", ...delay });
  const resources = `<primitive id="pdu" class="stonith" type="fence_sim">${set}</primitive>`;
  const cluster = running({ ...TWO, resources });
  const level = (id: string, at: number): string =>
    `<fencing-level id="l${at}" target-pattern="node" index="${at + 1}" devices="${id}"/>`;
  const input = `<fencing-topology>${order.split(" ").map(level).join("")}</fencing-topology>`;
  cluster.cib("node1", { operation: "create", scope: "configuration", input });
  settle(cluster);
  cut(cluster, 15_000);
  expect(cluster.log.some((line) => line.includes("node1 may fence first"))).toBe(granted);
});

test.each<[string, Partial<Setting>]>([
  ["pcmk_delay_base", { device: { pcmk_delay_base: "node2:5s" } }],
  [
    "priority-fencing-delay",
    {
      properties: { "priority-fencing-delay": "5s" },
      resources: service("s", [], pairs("meta_attributes", "m", { priority: "1" })),
    },
  ],
])("the survivor that %s chooses stays it", (_, more) => {
  const cluster = running({ ...TWO, ...more });
  cut(cluster);
  expect(fenced(cluster)).toEqual(["node1"]);
});

test("priority-fencing-delay holds no majority back, so the lone node waits for it", () => {
  const cluster = running({
    nodes: 3,
    properties: { "no-quorum-policy": "ignore", "priority-fencing-delay": "5s" },
    resources: service("s", [], pairs("meta_attributes", "m", { priority: "1" })),
  });
  const [lone = ""] = cluster.world.where("s");
  const id = Number(lone.slice(-1));
  cluster.fencingMs = 5_000;
  cluster.ring.partition([[id], [1, 2, 3].filter((each) => each !== id)]);
  cluster.run(90_000);
  expect([shooters(cluster).includes(lone), fenced(cluster)]).toEqual([false, [lone]]);
});

test("a device that declares its 50 seconds costs one node", () => {
  const cluster = running({ ...TWO, device: { pcmk_reboot_timeout: "55s" } });
  cluster.fencingMs = 50_000;
  cluster.devices.lagMs = 50_000;
  cut(cluster, 120_000);
  expect(fenced(cluster)).toEqual(["node2"]);
});

test.each([
  [4_000, "node1"],
  [15_000, "node2"],
  [25_000, "node2"],
])("with that device, a DC whose start takes %d ms more: only %s fences", (takesMs, shooter) => {
  const cluster = running({ ...TWO, device: { pcmk_reboot_timeout: "55s" } });
  cluster.fencingMs = 50_000;
  cluster.devices.lagMs = 50_000;
  cluster.world.script("node1/w/start", { takesMs });
  const input = service("w", ['name="start" interval="0s" timeout="60s"']);
  cluster.cib("node1", { operation: "create", scope: "resources", input });
  cluster.run(1_000);
  cut(cluster, 150_000);
  expect([shooters(cluster), fenced(cluster).length]).toEqual([[shooter], 1]);
});

test("a peer that hangs is fenced after its head start", () => {
  const cluster = running(TWO);
  cluster.machine("node1").pause();
  cut(cluster, 30_000);
  expect(fenced(cluster)).toEqual(["node1"]);
});

test("a peer that is back within its head start is not fenced", () => {
  const cluster = running(TWO);
  cluster.fencing = "fails";
  cut(cluster, 8_000);
  cluster.ring.heal();
  cluster.run(5_000);
  cluster.fencing = "works";
  cluster.run(60_000);
  expect([fenced(cluster), cluster.settled()]).toEqual([[], true]);
});

test.each(["node1", "node2"])(
  "a device that took 40 seconds to fence %s costs one node",
  (node) => {
    const cluster = running(TWO);
    const other = cluster.machines.find(({ name }) => name !== node)!;
    const quickMs = cluster.fencingMs;
    cluster.fencingMs = 40_000;
    other.request("fence", { node, action: "reboot" }, () => {});
    cluster.run(50_000);
    cluster.fencingMs = quickMs;
    cluster.powerOn();
    settle(cluster);
    crash(cluster, "node2");
    cluster.fencingMs = 45_000;
    cluster.devices.lagMs = 45_000;
    cut(cluster, 150_000);
    expect(fenced(cluster)).toEqual([node, "node2"]);
    expect(cluster.log.join("\n")).toContain(`Fencing ${node} took 40s`);
  },
);

test.each(["node1", "node2"])(
  "the engine of %s crashes as the split begins: one survives",
  (node) => {
    const cluster = running({ ...TWO, packets: true });
    cluster.fencingMs = 4_000;
    cluster.devices.lagMs = 4_000;
    cut(cluster, 1_000);
    crash(cluster, node);
    expect(fenced(cluster)).toEqual(["node2"]);
  },
);

test.each([
  [["node1"], "node2"],
  [["node2"], "node1"],
  [["node1", "node2"], "node1"],
])("a cut while %j shut down: %s alone fences", (leaving, survivor) => {
  const slow = service("s", ['name="stop" interval="0" timeout="100s"']);
  const cluster = running({ ...TWO, resources: `<clone id="c">${slow}</clone>` });
  for (const node of leaving) {
    cluster.world.script(`${node}/s/stop`, { takesMs: 15_000 });
    cluster.machine(node).shutDown();
  }
  cluster.run(1_000);
  cut(cluster);
  expect(shooters(cluster)).toEqual([survivor]);
});

test.each([
  [[1], "node2"],
  [[2], "node1"],
  [[1, 2], "node1"],
])("a cut with %j in standby: %s alone fences", (idle, survivor) => {
  const cluster = running(TWO);
  for (const nodeId of idle) standby(cluster, nodeId);
  settle(cluster);
  cut(cluster);
  expect(shooters(cluster)).toEqual([survivor]);
});
