/** The systemd units that bear on a cluster. */

import { unitName } from "../../engine/executor/mod.ts";
import {
  type ConfigTest,
  isCheckProgram,
  knownAgent,
  knownUnit,
} from "../../foundations/cib/mod.ts";
import type { Primitive } from "./primitives.ts";
import { parametersOf } from "./relations.ts";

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

/** How a resource tests its settings: by the administrator's program, or in the way that is known for it. */
export type SettingsTest = { resource: string } & (
  | { program: string }
  | { known: ConfigTest; unit: string | undefined; parameters: Record<string, string | undefined> }
);

/** The one in the meta attribute `settings-test`, if it may be run. */
export function testProgramsOf({ resource }: Primitive): string[] {
  return [resource.meta.get("settings-test")?.trim() ?? ""].filter(isCheckProgram);
}

/** The test that every check runs. */
export function configTestOf(primitive: Primitive): SettingsTest | null {
  const { cls, type } = primitive.resource;
  return knownTest(primitive, cls === "ocf" ? undefined : knownUnit(type).configTest);
}

/** The tests that a sync runs. */
export function settingsTestsOf(all: readonly Primitive[], ids: readonly string[]): SettingsTest[] {
  return all
    .filter(({ id }) => ids.includes(id))
    .flatMap((each): SettingsTest | [] => {
      const [{ cls, type }, [program]] = [each.resource, testProgramsOf(each)];
      if (program !== undefined) return { resource: each.id, program };
      const known = cls === "ocf" ? knownAgent(type).agentTest : knownUnit(type).syncTest;
      return configTestOf(each) ?? knownTest(each, known) ?? [];
    });
}

function knownTest(primitive: Primitive, known: ConfigTest | undefined): SettingsTest | null {
  if (known === undefined) return null;
  const [unit] = primitive.resource.cls === "ocf" ? [] : unitsOf(primitive);
  return { resource: primitive.id, known, unit, parameters: parametersOf(primitive) };
}
