import { fromEpoch, statesOf } from "../../cib/mod.ts";
import { isZero } from "../../controller/mod.ts";
import { canBeFenced } from "../../fencer/mod.ts";
import type { ScheduleOptions } from "../../scheduler/mod.ts";
import type { Element } from "../../xml/mod.ts";

/** Whether one of the members that run has a way to switch a node off. */
export function membersCanFence(cib: Element, node: string, time: ScheduleOptions): boolean {
  const members = statesOf(cib)
    .filter((state) => !isZero(state.get("crmd")))
    .flatMap((state) => state.get("uname") ?? []);
  const now = fromEpoch(Math.floor(time.nowMs / 1000), time.localOffset ?? 0);
  return canBeFenced(cib, node, members, now);
}
