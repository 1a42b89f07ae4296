import {
  type Node,
  primitivesOf,
  type Resource,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";

export interface NodeResources {
  running: string[];
  /** Those of them that are unmanaged or blocked, or in a guest that is out of reach. */
  unstoppable: string[];
}

/** What may run on a remote node or guest, and in the replicas there: nothing while a guest's machine is off. */
export function resourcesOn({ resources }: WorkingSet, node: Node | undefined): NodeResources {
  if (node === undefined || hostsOf(node)?.length === 0) return { running: [], unstoppable: [] };
  const isThere = (place: Node): boolean =>
    place === node || (place.isBundle && hostsOf(place)!.includes(node));
  const active = resources.flatMap(primitivesOf).filter((each) => placesOf(each).some(isThere));
  const lost = node.isGuest && !node.online;
  return {
    running: active.map(({ configId }) => configId),
    unstoppable: active.filter(({ managed }) => lost || !managed).map(({ configId }) => configId),
  };
}

function hostsOf(guest: Node): readonly Node[] | undefined {
  const machine = guest.connection?.launcher;
  return machine == null ? undefined : placesOf(machine);
}

/** A stop under way has taken the entry of the start, and there may be no monitor to tell of that. */
function placesOf({ activeOn, pendingTask, pendingNode }: Resource): readonly Node[] {
  return pendingTask === "stop" ? [...activeOn, pendingNode!] : activeOn;
}
