import { fromEpoch, statesOf } from "../../cib/mod.ts";
import { isZero, servicesOf } from "../../controller/mod.ts";
import { canBeFenced, watchdogLimitMs } from "../../fencer/mod.ts";
import type { ScheduleOptions, WorkingSet } from "../../scheduler/mod.ts";
import type { Element } from "../../xml/mod.ts";

/** Whether one of the members that run has a way to switch a node off, or on. */
export function membersCanFence(
  cib: Element,
  node: string,
  time: ScheduleOptions,
  action: "off" | "on" = "off",
): boolean {
  const members = statesOf(cib)
    .filter((state) => !isZero(state.get("crmd")))
    .map((state) => ({ node: state.get("uname") ?? "", running: servicesOf(state) }));
  const now = fromEpoch(Math.floor(time.nowMs / 1000), time.localOffset ?? 0);
  return canBeFenced(cib, node, members, now, action);
}

/** A change that asks more of the nodes' watchdogs, whose timeouts the CIB does not tell. */
export function* watchdogWarnings(before: WorkingSet, after: WorkingSet): Iterable<string> {
  const now = fromEpoch(after.nowSeconds, after.options.localOffset ?? 0);
  const limitMs = ({ cib }: WorkingSet, node: string) => watchdogLimitMs(cib, node, now);
  const asked = after.nodes.filter(({ name, online }) => {
    const wasMs = before.nodesByName.has(name) ? limitMs(before, name) : Infinity;
    return online && limitMs(after, name) < wasMs;
  });
  const remotes = asked.filter(({ isBareRemote }) => isBareRemote).map(({ name }) => name);
  if (remotes.length > 0)
    yield `The daemon ends on each of ${remotes.join(", ")} that runs Pacemaker's, without sbd or with one slower than stonith-watchdog-timeout.`;
  const names = asked.filter(({ isRemote }) => !isRemote).map(({ name }) => name);
  if (names.length === 0) return;
  const none = before.config.haveWatchdog ? "" : " The cluster knows of no watchdog.";
  yield `The engine ends on each of ${names.join(", ")} that feeds no watchdog, or one slower than stonith-watchdog-timeout.${none}`;
}
