import { describe, expect, setDefaultTimeout, test } from "bun:test";
import {
  COMMAND_NAMES,
  parseScript,
  printScript,
  SimulatedCluster,
  shrink,
  simulate,
} from "../../world/mod.ts";

setDefaultTimeout(120_000);

const DEVICE =
  '<primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="fence-ia">' +
  '<nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2 node3"/>' +
  "</instance_attributes></primitive>";
const dummy = (id: string, operations = ""): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${operations}</primitive>`;
const MONITOR = '<operations><op id="d1-mon" name="monitor" interval="3s"/></operations>';
const RESOURCES =
  `<resources>${DEVICE}${dummy("d1", MONITOR)}` +
  `<group id="g">${dummy("g1")}${dummy("g2")}</group></resources>`;

/** What the checkers find when a script is played with its own seed. */
function violationsOf(lines: string[], options = {}): unknown[] {
  const script = parseScript(lines.join("\n"), COMMAND_NAMES);
  return simulate({ seed: script.seed, script, ...options }).violations;
}

function configured(seed: number, rebootMs: number | null = 4_000): SimulatedCluster {
  const cluster = new SimulatedCluster({ nodes: 3, seed, rebootMs });
  cluster.powerOn();
  cluster.run(1_000);
  const scope = "resources";
  cluster.cib("node1", { operation: "modify", scope, input: RESOURCES, allowCreate: true });
  cluster.run(3_000);
  expect(cluster.settled()).toBe(true);
  return cluster;
}

function only(cluster: SimulatedCluster, resource: string): string {
  const nodes = cluster.world.where(resource);
  expect(nodes).toHaveLength(1);
  return nodes[0]!;
}

/** What the agents did to a resource since the trace had `from` entries, without monitors. */
function deeds(cluster: SimulatedCluster, resource: string, from: number): string[] {
  const trace = cluster.world.trace.slice(from);
  const own = trace.filter((entry) => entry.resource === resource && entry.action !== "monitor");
  return own.map((entry) => `${entry.action} ${entry.node}`);
}

describe("a cluster under fault", () => {
  test("an error thrown by an engine is found, and the cluster goes on", () => {
    const { violations } = simulate({
      seed: 1,
      nodes: 3,
      faults: 1,
      storm: "model",
      kinds: ["cleanup"],
      sabotage: ({ queue, machines }) =>
        queue.after(5_000, () => {
          machines[1]!.node!.step = () => {
            throw new Error("a defect");
          };
        }),
    });
    expect(violations).toEqual([expect.stringContaining("engine of node2: Error: a defect")]);
  });

  test("a resource that dies is started again, and counted", () => {
    const cluster = configured(1);
    const node = only(cluster, "d1");
    cluster.world.kill(node, "d1");
    cluster.run(6_000);
    expect(only(cluster, "d1")).toBe(node);
    const { output } = cluster.cib("node1", { operation: "query", scope: "status" });
    expect(output).toContain('name="fail-count-d1#monitor_3000" value="1"');
    expect(output).toContain('<lrm_rsc_op id="d1_last_failure_0"');
  });

  test("fencing that was given up holds nothing else back, and a change has it tried again", () => {
    const cluster = configured(3, null);
    cluster.fencing = "fails";
    cluster.machine("node3").powerOff();
    cluster.run(65_000);
    const history = () => cluster.call("node1", "fenceHistory", {}).entries.length;
    const given = history();
    expect(given).toBeGreaterThanOrEqual(10);
    cluster.run(20_000);
    expect(history() - given).toBeLessThanOrEqual(1);
    cluster.fencing = "works";
    cluster.cib("node1", {
      operation: "modify",
      scope: "crm_config",
      input:
        '<crm_config><cluster_property_set id="o"><nvpair id="o-x" name="batch-limit" value="7"/></cluster_property_set></crm_config>',
      allowCreate: true,
    });
    cluster.run(5_000);
    expect(cluster.fenced.map(({ target }) => target)).toContain("node3");
    expect(only(cluster, "d1")).not.toBe("node3");
  });

  test("a node that loses power is fenced before its resources start elsewhere", () => {
    const cluster = configured(2);
    const node = only(cluster, "g1");
    const from = cluster.world.trace.length;
    cluster.machine(node).powerOff();
    cluster.run(3_000);
    const other = only(cluster, "g1");
    expect(other).not.toBe(node);
    expect(cluster.fenced.map((entry) => entry.target)).toEqual([node]);
    const start = cluster.world.trace
      .slice(from)
      .find((entry) => entry.resource === "g1" && entry.action === "start");
    expect(start!.atMs).toBeGreaterThanOrEqual(cluster.fenced[0]!.atMs);
    cluster.run(10_000);
    expect(cluster.settled()).toBe(true);
  });

  test("no fencing, no recovery", () => {
    const cluster = configured(3);
    cluster.fencing = "fails";
    const node = only(cluster, "g1");
    cluster.machine(node).powerOff();
    cluster.run(30_000);
    expect(cluster.world.where("g1")).toEqual([]);
    cluster.fencing = "works";
    cluster.run(70_000);
    expect(cluster.world.where("g1")).toHaveLength(1);
  });

  for (const who of ["the DC", "another"]) {
    test(`the engine of ${who} dies and is started again: no resource notices`, () => {
      const cluster = configured(4);
      const dc = cluster.machine("node1").node!.dcName!;
      const holder = only(cluster, "d1");
      const name = who === "the DC" ? dc : [holder, "node2", "node3"].find((n) => n !== dc)!;
      const from = cluster.world.trace.length;
      cluster.machine(name).killEngine();
      cluster.run(700);
      cluster.machine(name).startEngine();
      cluster.run(20_000);
      expect(cluster.settled()).toBe(true);
      for (const resource of ["d1", "g1", "g2"]) {
        expect(deeds(cluster, resource, from)).toEqual([]);
        only(cluster, resource);
      }
      expect(cluster.fenced).toEqual([]);
    });
  }

  test("an engine that stays away costs its node the power", () => {
    const cluster = configured(5);
    const holder = only(cluster, "d1");
    cluster.machine(holder).killEngine();
    cluster.run(4_000);
    expect(cluster.fenced).toEqual([]);
    cluster.run(4_000);
    expect(cluster.fenced.map((entry) => entry.target)).toEqual([holder]);
    only(cluster, "d1");
  });

  test("a stop that fails has its node fenced", () => {
    const cluster = configured(6);
    const node = only(cluster, "d1");
    cluster.world.script(`${node}/d1/stop`, { rc: 1 });
    const input =
      `<node id="${node.slice(-1)}" uname="${node}"><instance_attributes id="ia">` +
      '<nvpair id="ia-standby" name="standby" value="on"/></instance_attributes></node>';
    cluster.cib("node1", { operation: "modify", scope: "nodes", input, allowCreate: true });
    cluster.run(5_000);
    expect(cluster.fenced.map((entry) => entry.target)).toEqual([node]);
    expect(only(cluster, "d1")).not.toBe(node);
  });

  test("an orderly stop moves everything away first, without fencing", () => {
    const cluster = configured(7);
    for (const machine of Array.from(cluster.machines)) {
      const from = cluster.queue.nowMs;
      machine.shutDown();
      cluster.run(5_000);
      expect(machine.node).toBeNull();
      // Also when it was the DC that went: the next one takes over at once.
      expect(Math.max(0, ...cluster.world.trace.map((deed) => deed.atMs)) - from).toBeLessThan(
        5_000,
      );
      for (const resource of ["d1", "g1"]) only(cluster, resource);
      for (const resource of ["d1", "g1"]) {
        expect(cluster.world.where(resource)).not.toContain(machine.name);
      }
      machine.startEngine();
      cluster.run(5_000);
      expect(cluster.settled()).toBe(true);
    }
    expect(cluster.fenced).toEqual([]);
    expect(cluster.world.violations).toEqual([]);
  });

  test("the side without quorum stops, the other fences it and takes over", () => {
    const cluster = configured(8, 30_000);
    const node = only(cluster, "g1");
    const rest = cluster.machines.filter((machine) => machine.name !== node);
    cluster.ring.partition([[cluster.machine(node).nodeId], rest.map((m) => m.nodeId)]);
    cluster.run(5_000);
    expect(cluster.fenced.map((entry) => entry.target)).toEqual([node]);
    expect(only(cluster, "g1")).not.toBe(node);
    cluster.ring.heal();
    cluster.run(60_000);
    expect(cluster.settled()).toBe(true);
    expect(cluster.world.violations).toEqual([]);
  });

  test("waiting for idle means that what was asked for has happened", () => {
    const cluster = configured(9);
    const input = `<resources>${dummy("late")}</resources>`;
    cluster.world.script("*/late/start", { takesMs: 5_000 });
    const scope = "resources";
    cluster.cib("node2", { operation: "modify", scope, input, allowCreate: true });
    cluster.call("node3", "waitIdle", { timeoutMs: 60_000 });
    only(cluster, "late");
  });
});

describe("random faults", () => {
  for (let seed = 1; seed <= 6; seed++) {
    test(`seed ${seed}: nothing runs twice, all agree, the cluster comes to rest`, () => {
      expect(
        simulate({ seed, nodes: 2 + (seed % 4), storm: "model", faults: 12 }).violations,
      ).toEqual([]);
    });
  }

  test.each([
    [1, "cut-off"],
    [1, "half-started-node"],
    [2, "stop-leaves-a-process"],
    [3, "stopped-in-maintenance"],
  ])("the cluster of muster init, seed %d: %s", (seed, kind) => {
    expect(simulate({ seed, init: true, nodes: 3, faults: 1, kinds: [kind] }).violations).toEqual(
      [],
    );
  });

  test("services start when quorum comes while its absence is still being recorded", () => {
    const steps =
      "at 10000: stop-cluster all for 9000\nat 11000: cut node1 | node2 for 9000\nat 30000: end";
    const script = parseScript(`seed 56\ntwo-node\n${steps}`, COMMAND_NAMES);
    for (let seed = 51; seed <= 56; seed++)
      expect(simulate({ seed, nodes: 2, storm: "model", script }).violations).toEqual([]);
  });

  test("what a node changed without quorum does not undo what was acknowledged with it", () => {
    // Nodes that are cut off are changed and so get a higher epoch; they are fenced and come back.
    expect(
      simulate({ seed: 34, nodes: 3, storm: "model", kinds: ["partition", "configuration-change"] })
        .violations,
    ).toEqual([]);
  });

  test("a change without quorum that outlives its deletion on the other side is deleted again", () => {
    const lines = [
      "seed 1798376155",
      "reboot 7000",
      "at 87859: meta p-clone target-role Unpromoted for 2000",
      "at 168345: cut node2 node3 node4 node7 | node1 node5 node6 node8 node9 for 2611",
      "at 168423: during u1/start+0 stop-cluster all for 38708",
      "at 168423: meta u1 target-role Stopped for 2000",
      "at 243131: end",
    ];
    expect(violationsOf(lines)).toEqual([]);
  });

  test("the instance on a living node that was said to be off may end untold", () => {
    expect(simulate({ seed: 1_799_057_795, faults: 12 }).violations).toEqual([]);
  });

  test("the scheduler may run for each attribute that a repeated probe writes", () => {
    expect(simulate({ seed: 261_047_198, independent: true, powerCheck: true }).violations).toEqual(
      [],
    );
  });

  test("a node that is off may keep its score until the cluster has heard of its fencing", () => {
    const lines = [
      "seed 55325462\nreboot 5000\nqdevice ffsplit\npackets\nzone Asia/Shanghai",
      "at 10000: clock node1 step=18172 for 30000",
      "at 10000: fence node2",
      "at 55000: fence node2 tolerance=5",
      "at 60000: end",
    ];
    expect(violationsOf(lines, { independent: true, qdevice: true })).toEqual([]);
  });

  test("a fenced node that has booted may keep its score until it has returned to the cluster", () => {
    const lines = [
      "seed 132716119\nreboot 15000\nqdevice lms\npackets\nzone Asia/Shanghai",
      "at 222139: during p/demote+379 power-off node1 for 32570",
      "at 222139: kill-resource p",
      "at 231615: heuristics node1 fail takes=12700 for 50028",
      "at 264448: during p/start+397 fence node2 for 53838",
      "at 264448: kill-resource p",
      "at 282277: cut node1 | node2 for 64138",
      "at 283203: clock node1 step=-108000000 for 96073",
      "at 294203: end",
    ];
    expect(violationsOf(lines, { qdevice: true })).toEqual([]);
  });

  test("the fail counts of a dead engine may go when its node is said to be off", () => {
    const lines = [
      "seed 77087906\nreboot 8000\nwatchdog 15000",
      "at 10000: kill-resource p",
      "at 30000: kill-engine node2 for 1000",
      "at 30005: confirm node2 for 33753",
      "at 60000: set-property",
      "at 70000: end",
    ];
    expect(violationsOf(lines)).toEqual([]);
  });

  test("a start that outlasts its DC may go untold", () => {
    expect(simulate({ seed: 77_087_912, init: true, independent: true }).violations).toEqual([]);
  });

  test("a second fencing need not tell of an instance that went untold with the first", () => {
    const options = { seed: 77_087_919, independent: true, powerCheck: true };
    expect(simulate(options).violations).toEqual([]);
  });

  test("a start may wait for a fence device that hangs, although the node has returned", () => {
    const lines = [
      "seed 132716110\nreboot 2000\npower-check",
      "at 30000: power-device node6 stale off for 6293",
      "at 30700: fencing hangs for 13062",
      "at 34200: pause node6 for 888",
      "at 80000: end",
    ];
    expect(violationsOf(lines)).toEqual([]);
  });

  test("a change that is erased before a stalled disk lets it be acknowledged is not lost", () => {
    const lines = [
      "at 20000: disk node1 stalled for 15000",
      "at 20000: disk node2 stalled for 15000",
    ];
    for (let at = 0; at < 6; at++) lines.push(`at ${20_100 + at}: set-property`);
    lines.push("at 30000: erase for 1000", "at 60000: end");
    const script = parseScript(lines.join("\n"), COMMAND_NAMES);
    for (const seed of [1, 3, 5])
      expect(simulate({ seed, nodes: 5, storm: "model", script }).violations).toEqual([]);
  });

  test("the same seed gives the same log, byte for byte", () => {
    const [first, second] = [77, 77].map((seed) =>
      simulate({ seed, nodes: 3, storm: "model", faults: 12 }),
    );
    expect(first!.log.length).toBeGreaterThan(100);
    expect(first!.log.join("\n")).toBe(second!.log.join("\n"));
    const other = simulate({ seed: 78, nodes: 3, storm: "model", faults: 12 });
    expect(other.log.join("\n")).not.toBe(first!.log.join("\n"));
  });

  test("the same on the whole ring, packet by packet", () => {
    const run = () => simulate({ seed: 2, nodes: 3, storm: "whole", faults: 6 });
    const [first, second] = [run(), run()];
    expect(first.violations).toEqual([]);
    expect(first.log.join("\n")).toBe(second.log.join("\n"));
  });
});

describe("a failure", () => {
  const script = parseScript(
    "seed 5\nreboot 5000\nat 10000: set-property\nat 11000: kill-resource d1\n" +
      "at 12000: fencing takes=900 for 2000\nat 13000: cleanup d1 node1\nat 20000: end",
    COMMAND_NAMES,
  );

  test("is told by the shortest script that still fails", () => {
    const has = (kept: typeof script, word: string): boolean =>
      kept.steps.some((step) => step.words[0] === word);
    const short = shrink(script, (kept) => has(kept, "kill-resource") && has(kept, "cleanup"));
    expect(short.steps.map((step) => step.words[0])).toEqual(["kill-resource", "cleanup"]);
  });

  test("is repeated by a script as it was printed", () => {
    const again = parseScript(printScript(script), COMMAND_NAMES);
    expect(again).toEqual(script);
    const [first, second] = [script, again].map((each) => simulate({ seed: 5, script: each }));
    expect(first!.violations).toEqual([]);
    expect(first!.log.join("\n")).toBe(second!.log.join("\n"));
  });
});
