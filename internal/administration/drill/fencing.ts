/** What a drill expects when it fences a node. */

import { onlyBlocksDisks } from "../../engine/fencer/mod.ts";
import { resourceParameters, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { type Forecast, placementOf, stoppedSince } from "../../reports/forecast/mod.ts";
import { type Facts, isEquipment } from "../../reports/status/mod.ts";
import { absenceOf, type Snapshot, type Step } from "../work/mod.ts";

export interface FencingPlan {
  node: string;
  /** What the loss of the node interrupts. */
  outages: Forecast["outages"];
  /** What can run nowhere else. */
  stranded: string[];
  /** The fencing does not power the node on again. */
  staysOff: boolean;
  warnings: string[];
  unknowns: string[];
}

export function planFencing(now: Snapshot, node: string): FencingPlan {
  const { facts, working } = now;
  const { forecast } = absenceOf(now, node, true);
  const after = new Map(forecast.placement.map((each) => [each.resource, each]));
  const devices = facts.resources.filter(({ agent }) => isEquipment(agent));
  const isService = (id: string): boolean => !devices.some((device) => device.id === id);
  return {
    node,
    outages: forecast.outages.filter(({ resource, to }) => to !== null && isService(resource)),
    stranded: stoppedSince(placementOf(working).values(), after),
    staysOff: leavesOff(working, facts, node),
    warnings: forecast.warnings,
    unknowns: forecast.unknowns,
  };
}

/** The action with which the cluster fences a lost node. */
export function fencingAction({ config }: WorkingSet): "off" | "reboot" {
  return /off$/i.test(config.fencingAction) ? "off" : "reboot";
}

function leavesOff(working: WorkingSet, { fencing }: Facts, node: string): boolean {
  const devices = fencing.targets.find((target) => target.node === node)?.devices ?? [];
  const onlyPowersOff = (id: string): boolean => {
    const device = working.resourcesById.get(id);
    return (
      device !== undefined &&
      (onlyBlocksDisks(device.type) ||
        resourceParameters(working, device, null).get("pcmk_reboot_action") === "off")
    );
  };
  return fencingAction(working) === "off" || (devices.length > 0 && devices.every(onlyPowersOff));
}

export function fencingPlanLines({
  node,
  outages,
  stranded,
  staysOff,
  warnings,
}: FencingPlan): string[] {
  const effects = [
    ...outages.map(({ resource, part, from, to, commitsWait }) => {
      if (commitsWait) return `${resource} takes no writes until ${node} is fenced`;
      const name = part === "promoted" ? `${resource} (promoted)` : resource;
      return from === to ? `${name} restarts on ${to}` : `${name} moves from ${from} to ${to}`;
    }),
    ...stranded
      .filter((name) => name !== node)
      .map((name) => `${name} STAYS DOWN until ${node} is back`),
  ];
  return [
    `The drill fences ${node} without a shutdown. Whatever else runs on that machine ends too.`,
    ...(effects.length > 0 ? effects : ["no service should be interrupted"]).map(
      (text) => `  ${text}`,
    ),
    ...(staysOff ? [`  ${node} STAYS OFF until you power it on`] : []),
    ...warnings.map((text) => `Warning: ${text}`),
  ];
}

export function stepOfFencing({ node, outages }: FencingPlan): Step {
  return { kind: "fence", node, resources: outages.map(({ resource }) => resource) };
}
