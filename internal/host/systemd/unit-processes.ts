/** A unit with `KillMode=process` or `none` counts as stopped while processes stay in its cgroup. */
import type { Over } from "./systemd-bus.ts";
import type { SystemdManager } from "./systemd-manager.ts";
import { jobsOf, partsOf } from "./systemd-order.ts";

/** The first of this unit, its parts and its jobs whose cgroup has a process; null if none has. */
export async function unitWithProcesses(
  manager: SystemdManager,
  unit: string,
  over: Over,
): Promise<string | null> {
  const [parts, jobs] = [await partsOf(manager, unit, over), await jobsOf(manager, unit, over)];
  for (const each of [unit, ...parts, ...jobs])
    if (await manager.hasProcesses(each, over)) return each;
  return null;
}
