import { activeIn, isZero } from "../../engine/controller/mod.ts";
import { canBeFenced, othersCanFence, watchdogLimitMs } from "../../engine/fencer/mod.ts";
import type { Node, ScheduleOptions, WorkingSet } from "../../engine/scheduler/mod.ts";
import { fromEpoch, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

/** Out of reach. The scheduler has a remote node online until it is fenced. */
export function isLost(node: Node | undefined): boolean {
  if (node === undefined) return false;
  return !node.online || (node.isBareRemote && node.unclean && node.connection?.failed === true);
}

/** Lost, and the cluster waits for its fencing. A guest is fenced through its host. */
export function awaitsFencing({ config, nodesByName }: WorkingSet, name: string): boolean {
  const node = nodesByName.get(name);
  return config.fencingEnabled && node?.unclean === true && !node.isGuest && isLost(node);
}

/** Whether one of the members that run has a way to switch a node off, or on. */
export function membersCanFence(
  cib: Element,
  node: string,
  time: ScheduleOptions,
  action: "off" | "on" = "off",
): boolean {
  const members = statesOf(cib)
    .filter((state) => !isZero(state.get("crmd")))
    .map((state) => ({ node: state.get("uname") ?? "", running: activeIn(state) }));
  const now = fromEpoch(Math.floor(time.nowMs / 1000), time.localOffset ?? 0);
  return canBeFenced(cib, node, members, now, action);
}

/** No CIB shows a fencing that has begun. It goes on, whatever becomes of its device. */
export function* underWayDoubts(before: WorkingSet, after: WorkingSet): Iterable<string> {
  for (const { name } of before.nodes) {
    const reaches = ({ cib, options }: WorkingSet): boolean => membersCanFence(cib, name, options);
    if (awaitsFencing(before, name) && reaches(before) && !reaches(after))
      yield `Whether a fencing of ${name} is under way, and still succeeds: see 'pcs stonith history'.`;
  }
}

/** Nodes that a change leaves without another node that could fence them. */
export function* reachWarnings(before: WorkingSet, after: WorkingSet): Iterable<ForecastWarning> {
  if (!after.config.fencingEnabled || !after.nodes.some(({ online }) => online)) return;
  const names = after.nodes
    .filter(({ name, isGuest }) => !isGuest && !isReached(after, name))
    .map(({ name }) => name)
    .filter((name) => !before.config.fencingEnabled || isReached(before, name));
  if (names.length === 0) return;
  yield warning("fencing-lost", { nodes: names });
}

function isReached({ cib, nodes, now }: WorkingSet, target: string): boolean {
  const members = nodes
    .filter(({ isRemote }) => !isRemote)
    .map(({ name, online }) => ({
      node: name,
      online,
      running: statesOf(cib, name).flatMap(activeIn),
    }));
  return othersCanFence(cib, target, members, now);
}

/** A change that asks more of the nodes' watchdogs, whose timeouts the CIB does not tell. */
export function* watchdogWarnings(
  before: WorkingSet,
  after: WorkingSet,
): Iterable<ForecastWarning> {
  const now = fromEpoch(after.nowSeconds, after.options.localOffset ?? 0);
  const limitMs = ({ cib }: WorkingSet, node: string) => watchdogLimitMs(cib, node, now);
  const asked = after.nodes.filter(({ name, online }) => {
    const isMs = online ? limitMs(after, name) : Infinity;
    return isMs < Infinity && (!before.nodesByName.has(name) || isMs < limitMs(before, name));
  });
  const remotes = asked.filter(({ isBareRemote }) => isBareRemote).map(({ name }) => name);
  if (remotes.length > 0) yield warning("remote-needs-watchdog", { nodes: remotes });
  const names = asked.filter(({ isRemote }) => !isRemote).map(({ name }) => name);
  if (names.length === 0) return;
  yield warning("needs-watchdog", { nodes: names, haveWatchdog: before.config.haveWatchdog });
}
