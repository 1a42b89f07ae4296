/** What a drill expects when it fences a node. */

import { err, ok, type Result, shell } from "../base/mod.ts";
import { onlyBlocksDisks } from "../fencer/mod.ts";
import { type Forecast, lostSince, placementOf } from "../forecast/mod.ts";
import { resourceParameters, type WorkingSet } from "../scheduler/mod.ts";
import type { Overview } from "../status/mod.ts";
import type { Scope } from "./trouble.ts";

export interface FencingPlan {
  node: string;
  /** What the loss of the node interrupts. */
  outages: Forecast["outages"];
  /** What can run nowhere else. */
  stranded: string[];
  /** The fencing does not power the node on again. */
  staysOff: boolean;
  warnings: string[];
}

/** `forecast` is for the loss of `node`. The error says why the node is not fenced. */
export function planFencing(
  overview: Overview,
  working: WorkingSet,
  node: string,
  forecast: Forecast,
): Result<FencingPlan> {
  const { seenFrom, fencing, nodes } = overview;
  if (node === seenFrom)
    return err(
      `a node cannot watch its own fencing; run '${shell`muster drill --fence ${node}`}' on another node`,
    );
  if (!fencing.enabled)
    return err("fencing is turned off; see 'muster help install' for how to set it up");
  const state = nodes.find(({ name }) => name === node)?.state;
  if (state !== "online" && state !== "standby")
    return err(`${node} is not online: its state is '${state}'`);
  if (fencing.targets.some((target) => target.node === node && target.fenceable === "no"))
    return err(`no fence device can fence ${node}; see 'pcs stonith config'`);
  const wrongPlug = overview.findings.find(
    (each) => each.kind === "fence-plug-off" && each.nodes.includes(node),
  );
  if (wrongPlug !== undefined)
    return err(`${wrongPlug.text}, so it may fence the wrong machine; see 'muster check'`);
  if (forecast.coded.some(({ code }) => code === "quorum-lost" || code === "watchdog-reset"))
    return err(`the cluster would not survive the loss of ${node}. ${forecast.warnings.join(" ")}`);
  const after = new Map(forecast.placement.map((each) => [each.resource, each]));
  const devices = overview.resources.filter(({ agent }) => agent.startsWith("stonith:"));
  const isService = (id: string): boolean => !devices.some((device) => device.id === id);
  return ok({
    node,
    outages: forecast.outages.filter(({ resource, to }) => to !== null && isService(resource)),
    stranded: lostSince(placementOf(working).values(), after),
    staysOff: leavesOff(working, overview, node),
    warnings: forecast.warnings,
  });
}

/** The action with which the cluster fences a lost node. */
export function fencingAction({ config }: WorkingSet): "off" | "reboot" {
  return /off$/i.test(config.fencingAction) ? "off" : "reboot";
}

function leavesOff(working: WorkingSet, { fencing }: Overview, node: string): boolean {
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
    ...outages.map(({ resource, part, from, to }) => {
      const name = part === "promoted" ? `${resource} (promoted)` : resource;
      return from === to ? `${name} restarts on ${to}` : `${name} moves from ${from} to ${to}`;
    }),
    ...stranded.map((name) => `${name} STAYS DOWN until ${node} is back`),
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

export function scopeOfFencing({ node, outages }: FencingPlan): Scope {
  return {
    resources: outages.map(({ resource }) => resource),
    targets: outages.flatMap(({ to }) => to ?? []),
    fenced: node,
  };
}
