/** `muster node lost` in the simulator: the ring and the engine are the shipped ones, and the search for signs of life is made up. */
import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";
import { TotemRing } from "./totem-ring.ts";

const LOOK_MS = 100;

/** `canSee` tells whether one machine would get an answer from the other. The command is given for all other nodes. */
export function goOnAlone(
  cluster: SimulatedCluster,
  last: Machine,
  canSee: (other: Machine) => boolean,
): void {
  const { machines, queue, ring, world } = cluster;
  const others = machines.filter((each) => each !== last);
  const answers = (other: Machine): boolean => other.powered && !other.paused && canSee(other);
  if (!(ring instanceof TotemRing) || last.engine === null || others.some(answers))
    return cluster.note(last.name, "admin", "node lost: refused");
  cluster.note(last.name, "admin", "node lost");
  cluster.hasGoneAlone = true;
  // The administrator's word counts as a fencing only where it is true.
  for (const { name } of others.filter(({ powered }) => !powered))
    for (const tell of cluster.onConfirmed) tell(name, "off");
  ring.goOnAlone(last.nodeId);
  // Either side then takes the other for off. That lasts until they have met, or the last node has lost its lowered votes.
  const look = (): void => {
    const own = ring.view(last.nodeId);
    const isApart = ring.isAlone(last.nodeId) || (own.quorate && own.members === 1);
    const rivals = others.filter(
      (other) =>
        !ring.reaches(last.nodeId, other.nodeId) &&
        (world.activeOn(other.name).length > 0 || ring.view(other.nodeId).quorate),
    );
    if (isApart && rivals.length > 0) {
      if (!cluster.hasTwoSides)
        cluster.knownLimits.push(`L140, ${rivals[0]!.name} runs without reaching ${last.name}`);
      cluster.hasTwoSides = true;
    }
    const haveMet = !isApart && own.members === machines.length;
    if (haveMet) cluster.hasGoneAlone = false;
    if (!haveMet || queue.nowMs < untilMs) queue.after(LOOK_MS, look, true);
  };
  const untilMs = queue.nowMs + 5_000;
  look();
}
