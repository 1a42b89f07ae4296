/** What can happen to a quorum device: the commands of scripts, and how they are drawn. */
import type { SeededRandom } from "../random.ts";
import { type Command, each, type Stage, setting } from "../stage.ts";
import type { Drawn, Fault } from "../troubles.ts";
import type { QuorumDevices } from "./devices.ts";

function devicesOf({ cluster }: Stage): QuorumDevices {
  if (cluster.quorumDevices === null) throw new Error("the script has no line 'qdevice ALGORITHM'");
  return cluster.quorumDevices;
}

/** A command that switches something on for each node named, and off again. */
function toggle(set: (devices: QuorumDevices, nodeId: number, on: boolean) => void): Command {
  return (stage, names) =>
    each(
      ({ nodeId }) => set(devicesOf(stage), nodeId, true),
      ({ nodeId }) => set(devicesOf(stage), nodeId, false),
    )(stage, names);
}

export const DEVICE_COMMANDS: Record<string, Command> = {
  arbitrator(stage, [what]) {
    const devices = devicesOf(stage);
    if (what === "hangs") devices.pauseArbitrator();
    else devices.endArbitrator(what === "killed" ? "killed" : "power-off");
    return () => devices.startArbitrator();
  },
  "cut-arbitrator": toggle((devices, nodeId, on) => devices.cut(nodeId, on)),
  "pause-qdevice": toggle((devices, nodeId, on) => devices.setPaused(nodeId, "process", on)),
  "kill-qdevice": toggle((devices, nodeId, on) => (on ? devices.killDaemon(nodeId) : undefined)),
  heuristics: (stage, [name = "", ...words]) =>
    toggle((devices, nodeId, on) => {
      const outcome = { passes: !words.includes("fail"), takesMs: setting(words, "takes") ?? 5 };
      if (on) devices.heuristics.set(nodeId, outcome);
      else devices.heuristics.delete(nodeId);
    })(stage, [name]),
};

const lasting = (random: SeededRandom): number => random.between(500, 60_000);

const ALONE: Record<string, (random: SeededRandom, node: string) => string> = {
  "arbitrator-loses-power": () => "arbitrator off",
  "arbitrator-dies": () => "arbitrator killed",
  "arbitrator-hangs": () => "arbitrator hangs",
  "arbitrator-cut-off": (_, node) => `cut-arbitrator ${node}`,
  "qdevice-hangs": (_, node) => `pause-qdevice ${node}`,
  "qdevice-dies": (_, node) => `kill-qdevice ${node}`,
  "heuristics-fail": (random, node) => `heuristics ${node} fail takes=${random.between(5, 20_000)}`,
};

/** Each alone, and while the nodes are split. Slow fencing keeps the loser alive to compete. */
export const DEVICE_FAULTS: readonly Fault[] = Object.entries(ALONE).flatMap(([name, words]) => [
  { name, draw: (random, nodes) => [[words(random, random.pick(nodes)), lasting(random)]] },
  {
    name: `split-and-${name}`,
    draw(random, nodes): Drawn[] {
      const slow = random.between(0, 1) === 0 ? [] : [["fencing fails", lasting(random)] as Drawn];
      return [
        ...slow,
        [`cut ${nodes.join(" | ")}`, 30_000 + lasting(random), random.between(0, 5_000)],
        [words(random, random.pick(nodes)), lasting(random), random.between(0, 12_000)],
      ];
    },
  },
]);
