/** What can go wrong with the answers of power devices. Only runs with `power-check` meet these. */
import type { PowerFlaw } from "./power-status.ts";
import type { SeededRandom } from "./random.ts";
import { type Command, machines, setting } from "./stage.ts";
import { cutOff, type Drawn, type Fault } from "./troubles.ts";

/** `NODE [takes=MS] [stale|miswired on|off]`. */
const powerDevice: Command = (stage, [name = "", ...words]) => {
  const { powerStatus } = stage.cluster;
  if (powerStatus === null) throw new Error("power-device needs 'power-check'");
  const takesMs = setting(words, "takes");
  const state = words.includes("off") ? "off" : "on";
  const flaw: PowerFlaw = {
    ...(takesMs !== null && { takesMs }),
    ...(words.includes("stale") && { stale: state }),
    ...(words.includes("miswired") && { miswired: state }),
  };
  const nodes = machines(stage, [name]);
  for (const node of nodes) powerStatus.flaws.set(node.name, flaw);
  return () => {
    for (const node of nodes) powerStatus.flaws.delete(node.name);
  };
};

export const POWER_COMMANDS: Readonly<Record<string, Command>> = { "power-device": powerDevice };

/** Long enough to be reported, and shorter than the shortest token. */
function shortPause(r: SeededRandom, node: string, afterMs: number): Drawn {
  return [`pause ${node}`, r.between(600, 950), afterMs];
}

function silence(r: SeededRandom, node: string, nodes: string[], afterMs: number): Drawn {
  const words = r.pick([`pause ${node}`, cutOff(node, nodes), `power-off ${node}`]);
  const forMs = r.pick([r.between(300, 2_000), r.between(2_000, 40_000)]);
  return r.pick([shortPause(r, node, afterMs), [words, forMs, afterMs]]);
}

function flawed(name: string, flaw: (r: SeededRandom) => string): Fault {
  return {
    name,
    draw: (r, nodes) => {
      const node = r.pick(nodes);
      const afterMs = r.between(1, 5_000);
      return [
        [`power-device ${node} ${flaw(r)}`, afterMs + r.pick([r.between(300, 3_000), 45_000])],
        silence(r, node, nodes, afterMs),
      ];
    },
  };
}

export const POWER_FAULTS: readonly Fault[] = [
  { name: "silence", draw: (r, nodes) => [silence(r, r.pick(nodes), nodes, 0)] },
  flawed("slow-power-device", (r) => `takes=${r.pick([r.between(200, 3_000), 3_600_000])}`),
  flawed("stale-power-device", (r) => `stale ${r.pick(["on", "off", "off"])}`),
  flawed("miswired-power-device", (r) => `miswired ${r.pick(["on", "off"])}`),
  {
    // The node comes back on another outlet, and the former one stays off.
    name: "miswired-during-a-repair",
    draw: (r, nodes) => {
      const node = r.pick(nodes);
      return [
        [`power-off ${node}`, 25_000],
        [`power-device ${node} miswired off`, 60_000, 100],
        shortPause(r, node, r.between(45_000, 55_000)),
      ];
    },
  },
];
