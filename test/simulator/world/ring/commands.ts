/** Changes of corosync.conf in a whole cluster: the words of scripts, and the faults made of them. */
import { type Command, machines, nothing } from "../stage.ts";
import type { Fault } from "../troubles.ts";

const KINDS = ["link-added", "link-removed", "link-exchanged", "token", "key"] as const;

export const RING_COMMANDS: Readonly<Record<string, Command>> = {
  reconfigure: (stage, [word, ...names]) => {
    const { ring, random } = stage.cluster;
    const kind = KINDS.find((one) => one === word);
    if (kind === undefined) throw new Error(`reconfigure takes one of: ${KINDS.join(" ")}`);
    const strays = machines(stage, names).map(({ nodeId }) => nodeId);
    ring.files.change(kind, strays, random);
    ring.reload();
    return () => {
      for (const nodeId of strays) ring.files.mend(nodeId);
      ring.reload();
    };
  },
  // One of an odd number only: the checkers count on a majority that stays the same.
  unlist: (stage, names) => {
    const { ring } = stage.cluster;
    const [machine] = machines(stage, names);
    if (machine === undefined || machine.powered || ring.files.plan.nodes.length % 2 === 0)
      return nothing;
    ring.files.remove(machine.nodeId);
    ring.reload();
    return nothing;
  },
};

export const RING_FAULTS: readonly Fault[] = [
  {
    name: "ring-reconfigured",
    draw: (r, nodes) => [[`reconfigure ${r.pick(KINDS)} ${r.pick(nodes)}`, r.between(100, 30_000)]],
  },
  {
    name: "node-removed-and-added",
    draw: (r, nodes) => {
      const node = r.pick(nodes);
      return [
        [`power-off ${node}`, r.between(5_000, 30_000)],
        [`unlist ${node}`, null, r.between(1, 5_000)],
      ];
    },
  },
];
