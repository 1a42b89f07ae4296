/** A unit with `KillMode=process` or `none` counts as stopped while processes stay in its cgroup. */
import { DbusError } from "./dbus.ts";
import type { Over } from "./systemd-bus.ts";
import type { SystemdManager } from "./systemd-manager.ts";
import { partsOf } from "./systemd-order.ts";

/** The first of this unit and its parts whose cgroup has a process; null if none has. */
export async function unitWithProcesses(
  manager: SystemdManager,
  unit: string,
  over: Over,
): Promise<string | null> {
  for (const each of [unit, ...(await partsOf(manager, unit, over))])
    if (await manager.hasProcesses(each, over).catch(unlessUnloaded)) return each;
  return null;
}

/** systemd keeps a unit loaded for as long as its cgroup has a process. */
function unlessUnloaded(error: unknown): false {
  if (error instanceof DbusError && error.error.endsWith(".NoSuchUnit")) return false;
  throw error;
}
