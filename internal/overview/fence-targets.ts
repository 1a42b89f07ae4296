import { INFINITY_SCORE } from "../base/mod.ts";
import {
  type FenceDevice,
  fencesItself,
  hostCheck,
  inStaticList,
  levelsFor,
  onlyObserves,
  readConfiguration,
  supposedWatchdog,
  WATCHDOG_DEVICE,
} from "../fencer/mod.ts";
import type { Node, WorkingSet } from "../scheduler/mod.ts";
import type { Fencing, ResourceState } from "./model.ts";

type Target = Fencing["targets"][number];
type Configuration = ReturnType<typeof readConfiguration>;

/** Whether another node could switch each node off, as far as the CIB tells. No device is asked. */
export function fenceTargets(working: WorkingSet, resources: ResourceState[]): Target[] {
  const failed = resources.filter(({ failCounts }) => Object.keys(failCounts).length > 0);
  const worksOn = ({ name }: Node, device: FenceDevice): boolean =>
    !failed.some(
      ({ id, serving, failCounts }) =>
        id === device.id && (!serving || failCounts[name] === INFINITY_SCORE),
    );
  const members = working.nodes.filter((node) => !node.isRemote);
  const watchdog = supposedWatchdog(working.config.haveWatchdog);
  const views = new Map(
    members.map((node) => [node, readConfiguration(working.cib, node.name, working.now, watchdog)]),
  );
  const [configuration] = views.values();
  if (configuration === undefined) return [];
  return working.nodes
    .filter((node) => !node.isGuest)
    .map((node) => {
      const usable = fencersOf(node, members).flatMap((other) =>
        views.get(other)!.devices.filter((device) => worksOn(other, device)),
      );
      return target(configuration, node.name, usable);
    });
}

/** The others that are online. A node that is alone is judged as if they were back. */
function fencersOf(node: Node, members: Node[]): Node[] {
  const others = members.filter((other) => other !== node);
  const online = others.filter((other) => other.online);
  if (online.length > 0) return online;
  return others.length > 0 ? others : members;
}

function target(configuration: Configuration, node: string, usable: FenceDevice[]): Target {
  const answers = new Map(usable.map((device) => [device.id, canFence(device, node)]));
  if (fencesItself(configuration.watchdog, node)) answers.set(WATCHDOG_DEVICE, "yes");
  // All devices of a level must work; without levels any one will do.
  const levels = levelsFor(configuration, node).map(({ devices }) => devices);
  const ways = levels.length > 0 ? levels : [...answers.keys()].map((id) => [id]);
  const open = ways.filter((ids) => ids.every((id) => (answers.get(id) ?? "no") !== "no"));
  const observers = usable.filter(onlyObserves).map(({ id }) => id);
  const switching = open.filter((ids) => ids.some((id) => !observers.includes(id)));
  if (switching.length === 0) return { node, fenceable: "no", devices: [] };
  const certain = switching.some((ids) => ids.every((id) => answers.get(id) === "yes"));
  return { node, fenceable: certain ? "yes" : "unknown", devices: [...new Set(open.flat())] };
}

function canFence(device: FenceDevice, node: string): Target["fenceable"] {
  const check = hostCheck(device, null);
  if (check === "static-list") return inStaticList(device, node) ? "yes" : "no";
  return check === "none" ? "yes" : "unknown";
}
