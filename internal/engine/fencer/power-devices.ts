/** Which devices can tell whether a member has power. */
import { isSbdAgent } from "../sbd/mod.ts";
import { type FenceConfiguration, levelsFor } from "./configuration.ts";
import { asksOneHost, onlyObserves } from "./device-parameters.ts";
import { devicesOf } from "./head-start.ts";
import type { FenceAgentInfo, FenceDevice } from "./types.ts";

export interface PowerCheckSetup {
  /** The devices that the asking node may use. */
  usable: FenceDevice[];
  agentInfo: (agent: string) => FenceAgentInfo | null;
}

/**
 * Sets of devices, each enough to fence `target`: the fencing levels that only switch power, or
 * without levels all its devices. The target is dead when all devices of one set say "off".
 */
export function powerDeviceSets(
  configuration: FenceConfiguration,
  target: string,
  { usable, agentInfo }: PowerCheckSetup,
): FenceDevice[][] {
  const devices = devicesOf(configuration.clusterDevices, target).filter((d) => !onlyObserves(d));
  const levels = levelsFor(configuration, target);
  const observers = configuration.clusterDevices.filter(onlyObserves).map(({ id }) => id);
  const sets =
    levels.length === 0
      ? [devices.map(({ id }) => id)]
      : levels.map((level) => level.devices.filter((id) => !observers.includes(id)));
  const able = devicesOf(usable, target).filter((d) => tellsPower(d, agentInfo(d.agent)));
  return sets
    .filter((ids) => ids.length > 0 && ids.every((id) => able.some((device) => device.id === id)))
    .map((ids) => able.filter(({ id }) => ids.includes(id)));
}

/**
 * Some waits assume that both sides of a split notice it at about the same time: that for a watchdog
 * or a poison pill, and that without fencing. A wrong "off" would begin them too early.
 */
export function countsOnFullWait({
  enabled,
  watchdog,
  clusterDevices,
}: FenceConfiguration): boolean {
  return !enabled || watchdog !== null || clusterDevices.some(({ agent }) => isSbdAgent(agent));
}

/** Agents for storage and switches cannot reboot, and their "off" says nothing about the machine. */
function tellsPower(device: FenceDevice, info: FenceAgentInfo | null): boolean {
  if (info === null || isSbdAgent(device.agent) || device.skipsPowerCheck === true) return false;
  // One host says "off" for a virtual machine that has just moved to another, while it is briefly silent.
  if (asksOneHost(device.agent) || "missing_as_off" in device.parameters) return false;
  if (device.unfences === true || info.automaticUnfence || info.onTarget) return false;
  return info.actions.includes("reboot") && info.actions.includes("status");
}
