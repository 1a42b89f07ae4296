/** What the commands of scripts act on, and how they read their words. */
import type { Administrator } from "./administrator.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";

export interface Stage {
  cluster: SimulatedCluster;
  admin: Administrator;
}

/** Does what its words say; what comes back undoes it. */
export type Command = (stage: Stage, words: readonly string[]) => () => void;

export const nothing = (): void => {};

/** Machines by name, `all` of them, the `dc`, `holder:RESOURCE`: whoever runs it, or `primary:RESOURCE`. */
export function machines({ cluster }: Stage, names: readonly string[]): Machine[] {
  return names.flatMap((name) => {
    if (name === "all") return [...cluster.machines];
    if (name === "dc") return cluster.machines.filter((each) => each.node?.dcName === each.name);
    if (name.startsWith("primary:"))
      return cluster.machines.filter((each) => cluster.world.isPromoted(each.name, name.slice(8)));
    const resource = /^holder:(.+)$/.exec(name)?.[1];
    if (resource === undefined) return [cluster.machine(name)];
    return cluster.world.where(resource).map((holder) => cluster.machine(holder));
  });
}

/** A command that does one thing to each machine named. */
export function each(act: (machine: Machine) => void, undo: (machine: Machine) => void = nothing) {
  return (stage: Stage, names: readonly string[]) => {
    const touched = machines(stage, names);
    for (const machine of touched) act(machine);
    return () => {
      for (const machine of touched) undo(machine);
    };
  };
}

/** The value of `NAME=number` among the words. */
export function setting(words: readonly string[], name: string): number | null {
  const found = words.find((word) => word.startsWith(`${name}=`));
  return found === undefined ? null : Number(found.slice(name.length + 1));
}
