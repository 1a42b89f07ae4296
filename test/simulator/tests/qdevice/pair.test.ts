/** Two nodes with a quorum device, in simulated time with the default timeouts of the device. */
import { describe, expect, test } from "bun:test";
import { COMMANDS } from "../../world/commands.ts";
import { Checkers, SimulatedCluster, simulate } from "../../world/mod.ts";
import type { Stage } from "../../world/stage.ts";
import { standby } from "../clusters.ts";

const CIB = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config/><nodes/><constraints/><resources>
  <primitive id="fence" class="stonith" type="fence_sim"><instance_attributes id="f">
    <nvpair id="f-hosts" name="pcmk_host_list" value="node1 node2"/></instance_attributes></primitive>
  <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources></configuration><status/></cib>`;
/** Token and consensus of the simulator's ring. */
const DETECTION_MS = 6_600;

function pair(qdevice: string) {
  const cluster = new SimulatedCluster({
    nodes: 2,
    seed: 1,
    rebootMs: null,
    packets: true,
    qdevice,
    cib: CIB,
  });
  const checkers = new Checkers(cluster);
  cluster.powerOn();
  cluster.run(10_000);
  const begun = cluster.queue.nowMs;
  const firstLine = cluster.log.length;
  return {
    cluster,
    devices: cluster.quorumDevices!,
    /** What has come of it half a minute later. */
    outcome() {
      cluster.run(30_000);
      expect(checkers.all).toEqual([]);
      const losers = cluster.log.slice(firstLine).filter((line) => line.includes("Quorum lost"));
      return {
        fenced: cluster.fenced.map(({ target }) => target),
        lostQuorum: losers.map((line) => /node\d/.exec(line)![0]),
        web: cluster.world.where("web"),
      };
    },
    fencedAfterMs: () => cluster.fenced[0]!.atMs - begun,
  };
}

describe.each(["ffsplit", "lms"])("%s", (algorithm) => {
  const ban = '<rsc_location id="ban" rsc="web" node="node1" score="-INFINITY"/>';
  test.each<[string, (cluster: SimulatedCluster) => unknown]>([
    ["is in standby", (cluster) => standby(cluster, 1)],
    [
      "is banned",
      (cluster) => cluster.cib("node1", { operation: "create", scope: "constraints", input: ban }),
    ],
    ["has stopped its engine", (cluster) => cluster.machine("node1").shutDown()],
  ])("a first node that %s does not win a split", (_, prepare) => {
    const { cluster, outcome } = pair(algorithm);
    prepare(cluster);
    cluster.run(5_000);
    cluster.ring.partition([[1], [2]]);
    const { fenced, web } = outcome();
    expect(fenced).not.toContain("node2");
    expect(web).toEqual(["node2"]);
  });

  test("a vote that changes sides during a fencing does not get both nodes fenced", () => {
    const { cluster, outcome } = pair(algorithm);
    cluster.devices.lagMs = 400;
    cluster.ring.partition([[1], [2]]);
    cluster.runUntil(() => cluster.devices.underWay.size > 0, 30_000);
    COMMANDS["kill-qdevice"]!({ cluster } as Stage, ["node1"]);
    expect(outcome().fenced).toEqual(["node2"]);
  });

  test("a hung first node is fenced as soon as the ring knows, and the other never loses quorum", () => {
    const { cluster, outcome, fencedAfterMs } = pair(algorithm);
    cluster.machine("node1").pause();
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: [], web: ["node2"] });
    expect(fencedAfterMs()).toBeLessThan(DETECTION_MS + 2_000);
  });

  test("the tie breaker wins a cut between the nodes", () => {
    const { cluster, outcome } = pair(algorithm);
    cluster.ring.partition([[1], [2]]);
    expect(outcome()).toEqual({ fenced: ["node2"], lostQuorum: ["node2"], web: ["node1"] });
  });

  test("a node that is cut off from everything loses, and soon knows", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    cluster.fencingMs = 10_000;
    cluster.ring.partition([[1], [2]]);
    devices.cut(1, true);
    cluster.run(DETECTION_MS + 4_200);
    expect(cluster.ring.view(1).quorate).toBe(false);
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: ["node1"], web: ["node2"] });
  });

  test("the loser fences nobody, even if its scheduler is quicker than the record of the lost quorum", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    cluster.machine("node1").schedulerMs = () => 0;
    cluster.ring.partition([[1], [2]]);
    devices.cut(1, true);
    cluster.fencingMs = 10_000;
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: ["node1"], web: ["node2"] });
    expect(cluster.log.filter((line) => line.includes("(reboot) of node node2"))).toEqual([]);
  });

  test("a loser that becomes DC and waits long for its heuristics fences nobody", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    const winner = cluster.call("node1", "info", {}).dc!;
    const loser = cluster.machines.find(({ name }) => name !== winner)!;
    loser.schedulerMs = () => 0;
    devices.heuristics.set(loser.nodeId, { passes: false, takesMs: 6_000 });
    cluster.fencingMs = 10_000;
    cluster.ring.partition([[1], [2]]);
    expect(outcome()).toEqual({ fenced: [loser.name], lostQuorum: [loser.name], web: [winner] });
  });

  test("the vote of a hung corosync-qdevice expires also while a new ring waits for it", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    cluster.fencingMs = 10_000;
    devices.setPaused(1, "process", true);
    cluster.ring.partition([[1], [2]]);
    cluster.run(10_500);
    expect(cluster.ring.view(1).quorate).toBe(false);
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: ["node1"], web: ["node2"] });
  });

  test("slow heuristics are awaited, and beat the tie breaker", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    devices.heuristics.set(1, { passes: false, takesMs: 5 });
    devices.heuristics.set(2, { passes: true, takesMs: 4_900 });
    cluster.ring.partition([[1], [2]]);
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: ["node1"], web: ["node2"] });
  });

  test("the loss of the arbitrator alone costs nothing, and its return restores the vote", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    const web = cluster.world.where("web");
    devices.endArbitrator("power-off");
    expect(outcome()).toEqual({ fenced: [], lostQuorum: [], web });
    devices.startArbitrator();
    cluster.run(15_000);
    cluster.machine("node1").powerOff();
    expect(outcome()).toEqual({ fenced: ["node1"], lostQuorum: [], web: ["node2"] });
  });

  test("a node that is alone bears nine seconds without the arbitrator, but not twelve", () => {
    const { cluster, devices, outcome } = pair(algorithm);
    cluster.machine("node2").powerOff();
    cluster.run(20_000);
    devices.cut(1, true);
    cluster.run(9_000);
    devices.cut(1, false);
    expect(outcome().lostQuorum).toEqual([]);
    devices.cut(1, true);
    cluster.run(11_900);
    expect(cluster.ring.view(1).quorate).toBe(false);
    expect(cluster.log.join()).toContain("Quorum lost (1 members): no vote from the quorum device");
  });
});

test("random faults", () => {
  expect(simulate({ seed: 1, qdevice: true, storm: "whole", faults: 10 }).violations).toEqual([]);
});

test.each([
  [15_000, []],
  [40_000, ["node2"]],
])("after a power cut node2 boots %d ms after node1; fenced are %j", (lateMs, fenced) => {
  const options = { nodes: 2, seed: 1, rebootMs: null, packets: true, cib: CIB };
  const cluster = new SimulatedCluster({ ...options, qdevice: "ffsplit" });
  cluster.machine("node1").powerOn();
  cluster.run(lateMs);
  cluster.machine("node2").powerOn();
  cluster.run(10_000);
  expect(cluster.fenced.map(({ target }) => target)).toEqual(fenced);
  expect(cluster.world.where("web")).toHaveLength(1);
});

test("a node in standby does not cost its serving neighbour an even split", () => {
  const cib = CIB.replace("node1 node2", "node1 node2 node3 node4");
  const setup = { nodes: 4, seed: 1, rebootMs: null, packets: true, qdevice: "ffsplit", cib };
  const cluster = new SimulatedCluster(setup);
  cluster.powerOn();
  cluster.run(10_000);
  const input = '<rsc_location id="home" rsc="web" node="node2" score="100"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  standby(cluster, 1);
  cluster.run(5_000);
  cluster.ring.partition([
    [1, 2],
    [3, 4],
  ]);
  cluster.run(30_000);
  expect(cluster.fenced.map(({ target }) => target).sort()).toEqual(["node3", "node4"]);
});
