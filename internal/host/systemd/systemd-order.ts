import { isTrigger } from "../../engine/executor/mod.ts";
import type { Over } from "./systemd-bus.ts";
import { TARGET } from "./systemd-drop-ins.ts";
import type { SystemdManager } from "./systemd-manager.ts";

/** What may be running us. */
const OWN_UNITS = ["pacemaker.service", "pacemaker_remote.service"];

/** The target's stop is queued from the first moment of a shutdown, and waits for ours. */
export function shutsDown(manager: SystemdManager, over: Over): Promise<boolean> {
  return manager.hasJob(TARGET, over);
}

/** Our own unit is stopping, or waits for its turn to. */
export async function isDraining(manager: SystemdManager, over: Over): Promise<boolean> {
  const states = await Promise.all(OWN_UNITS.map((unit) => manager.state(unit, over)));
  return states.includes("deactivating") || shutsDown(manager, over);
}

/** The units that a shutdown stops ahead of the target. An idle unit passes no order on. */
export async function unitsAfterTarget(manager: SystemdManager, over: Over): Promise<Set<string>> {
  const found = new Set(await manager.related(TARGET, "Before", over));
  for (const unit of found) {
    const down = ["inactive", "failed", "not-found"].includes(await manager.state(unit, over));
    if (down && !(await manager.hasJob(unit, over))) continue;
    for (const later of await manager.related(unit, "Before", over)) found.add(later);
  }
  return found;
}

/** The units that systemd stops with this one, by their `PartOf=` or `BindsTo=`. */
export async function partsOf(
  manager: SystemdManager,
  whole: string,
  over: Over,
): Promise<string[]> {
  const found = new Set([whole]);
  for (const unit of found) {
    for (const relation of ["ConsistsOf", "BoundBy"] as const)
      for (const part of await manager.related(unit, relation, over)) found.add(part);
  }
  return [...found].slice(1);
}

/** The units that a timer, a socket or a path unit starts. */
export async function jobsOf(manager: SystemdManager, unit: string, over: Over): Promise<string[]> {
  return isTrigger(unit) ? manager.related(unit, "Triggers", over) : [];
}

/** The sockets that can start this service, and that its own start brings up, as docker.service does with docker.socket. */
export async function ownSockets(
  manager: SystemdManager,
  service: string,
  over: Over,
): Promise<string[]> {
  const triggers = await manager.related(service, "TriggeredBy", over);
  const sockets = triggers.filter((unit) => unit.endsWith(".socket"));
  if (sockets.length === 0) return [];
  const wanted = await manager.related(service, "Wants", over);
  const required = await manager.related(service, "Requires", over);
  return sockets.filter((socket) => wanted.includes(socket) || required.includes(socket));
}
