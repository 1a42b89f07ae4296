/** The systemd units that bear on a cluster. */

import { unitName } from "../../engine/executor/mod.ts";
import { knownAgent, knownUnit } from "../../foundations/cib/mod.ts";
import type { Primitive } from "./primitives.ts";

export const CLUSTER_UNITS: readonly string[] = [
  "corosync.service",
  "corosync-qdevice.service",
  "pacemaker.service",
  "pacemaker_remote.service",
];

/** The units that would start a resource's program behind the cluster's back. */
export function unitsOf({ agent }: Primitive): string[] {
  return unitsOfAgent(agent);
}

/** `agent` is such as `systemd:postfix` or `ocf:heartbeat:postfix`. */
export function unitsOfAgent(agent: string): string[] {
  const [, type] = /^(?:systemd|service|lsb):([^/]+)$/.exec(agent) ?? [];
  if (type !== undefined) return [unitName(type)];
  return agent.startsWith("ocf:") ? (knownAgent(agent).units ?? []).map(unitName) : [];
}

/** Whether one of `units` is in `list`, itself or as its template. */
export function isAmongUnits(units: readonly string[], list: readonly string[]): boolean {
  return units.some((unit) => list.includes(unit) || list.includes(unit.replace(/@.*\./, "@.")));
}

/** Whether the cluster starts the resource through its unit. The agent nfsserver does that too. */
export function isRunAsUnit({ resource: { cls, type } }: Primitive): boolean {
  return cls !== "ocf" || type === "nfsserver";
}

export function configTestOf({
  resource: { cls, type },
}: Primitive): { file: string; argv: string[] } | null {
  return (cls !== "ocf" && knownUnit(type).configTest) || null;
}

/** The commands by which these resources test their settings before a reload. */
export function settingsTestsOf(
  all: readonly Primitive[],
  ids: readonly string[],
): { resource: string; file: string; argv: string[] }[] {
  return all.flatMap((each) => {
    const test = configTestOf(each) ?? knownUnit(each.resource.type).reloadTest;
    return test && each.resource.cls !== "ocf" && ids.includes(each.id)
      ? { resource: each.id, ...test }
      : [];
  });
}
