/** The commands of scripts that take the arbitrator, or the order of a shutdown, into account. */
import type { Machine } from "../machine.ts";
import { type Command, each, machines, type Stage, setting } from "../stage.ts";

/** These groups reach neither each other, nor the other nodes, nor an arbitrator. */
function separate({ cluster }: Stage, groups: Machine[][]): () => void {
  const away = groups.flat();
  const rest = cluster.machines.filter((machine) => !away.includes(machine));
  const sides = [...groups, rest].filter(({ length }) => length > 0);
  cluster.ring.partition(sides.map((side) => side.map(({ nodeId }) => nodeId)));
  for (const { nodeId } of away) cluster.quorumDevices?.cut(nodeId, true);
  return () => {
    cluster.ring.heal();
    for (const { nodeId } of away) cluster.quorumDevices?.cut(nodeId, false);
  };
}

/** As `poweroff` does it: the engine, then the ring, then the machine. */
const halt: Command = (stage, names) => {
  const { cluster } = stage;
  const named = machines(stage, names);
  const halting = new Set(named.flatMap(({ engine }) => engine ?? []));
  let isUndone = false;
  cluster.onLeft.push((machine) => {
    if (!halting.delete(machine.engine!)) return;
    cluster.queue.after(cluster.random.between(100, 2_000), () => {
      if (machine.engine !== null) return;
      cluster.ring.sayGoodbye?.(machine.nodeId);
      machine.powerOff();
      if (isUndone) machine.powerOn();
    });
  });
  for (const { engine } of named) engine?.step({ type: "stop", withRing: true });
  return () => {
    isUndone = true;
    for (const machine of named) machine.powerOn();
  };
};

export const WATCHDOG_COMMANDS: Readonly<Record<string, Command>> = {
  isolate: (stage, names) =>
    separate(
      stage,
      machines(stage, names).map((machine) => [machine]),
    ),
  "split-off": (stage, names) => separate(stage, [machines(stage, names)]),
  halt,
  suspend: (stage, [name = "", ...words]) =>
    each((machine) => machine.suspend(setting(words, "takes") ?? 0))(stage, [name]),
  "proxy-arp": ({ cluster: { world } }) => {
    world.clients.hasProxyArp = true;
    return () => {
      world.clients.hasProxyArp = false;
    };
  },
};
