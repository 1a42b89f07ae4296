import {
  canFenceWith,
  type FenceDevice,
  hostCheck,
  inStaticList,
  plansWith,
  readConfiguration,
  supposedWatchdog,
  WATCHDOG_DEVICE,
} from "../../engine/fencer/mod.ts";
import type { Node, WorkingSet } from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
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
      const fencers = fencersOf(node, members);
      const usable = fencers.flatMap((other) => views.get(other)!.devices);
      const sound = fencers.flatMap((other) =>
        views.get(other)!.devices.filter((device) => worksOn(other, device)),
      );
      return target(configuration, node.name, usable, sound);
    });
}

/** The others that are online. A node that is alone is judged as if they were back. */
function fencersOf(node: Node, members: Node[]): Node[] {
  const others = members.filter((other) => other !== node);
  const online = others.filter((other) => other.online);
  if (online.length > 0) return online;
  return others.length > 0 ? others : members;
}

/** The fencer also tries a device whose start or monitor has failed, and it may answer again. */
function target(
  configuration: Configuration,
  node: string,
  usable: FenceDevice[],
  sound: FenceDevice[],
): Target {
  const possible = usable.filter((device) => canFence(device, node) !== "no");
  if (!canFenceWith(configuration, node, possible)) return { node, fenceable: "no", devices: [] };
  const certain = sound.filter((device) => canFence(device, node) === "yes");
  const devices = plansWith(configuration, node, possible, "off")
    .flatMap(({ steps }) => steps)
    .flatMap(({ watchdog, attempts }) =>
      watchdog ? WATCHDOG_DEVICE : attempts.map(({ device }) => device),
    );
  const fenceable = canFenceWith(configuration, node, certain) ? "yes" : "unknown";
  return { node, fenceable, devices: [...new Set(devices)] };
}

function canFence(device: FenceDevice, node: string): Target["fenceable"] {
  const check = hostCheck(device, null);
  if (check === "static-list") return inStaticList(device, node) ? "yes" : "no";
  return check === "none" ? "yes" : "unknown";
}
