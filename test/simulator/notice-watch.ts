import { historiesOf, statesOf } from "../../internal/cib/mod.ts";
import { showsRunning } from "../../internal/controller/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";

const LOOK_MS = 5_000;
/** A DC also shows as idle while it gives a vanished engine five seconds to return. */
const IDLE_LOOKS = 3;

/**
 * When a node is fenced, each surviving instance of a clone with `notify=true` is told that the instance there
 * has stopped, whatever else is under way. That is owed while the DC, its quorum and the configuration stay.
 */
export function watchNotices(cluster: SimulatedCluster, fail: (text: string) => void): void {
  /** `NODE/RESOURCE/FENCED` */
  const debts = new Set<string>();
  cluster.world.listeners.push(({ node, resource, action, meta }) => {
    const isTold = meta("notify_type") === "post" && meta("notify_operation") === "stop";
    const named = isTold ? (meta("notify_stop_uname")?.split(" ") ?? []) : [];
    // An instance that stops, or that has failed, has nothing to learn.
    for (const { name } of cluster.machines)
      if (action === "stop" || named.includes(name)) debts.delete(`${node}/${resource}/${name}`);
  });
  cluster.onConfirmed.push((target, action) => {
    const dcs = cluster.machines.filter(({ name, node }) => node?.dcName === name);
    const dc = dcs.find(({ name }) => name !== target);
    if (action === "on" || dc === undefined || !dc.node!.synced) return;
    const { cib } = dc.node!;
    const shownOn = (node: string, id: string): boolean =>
      statesOf(cib, node).some((state) => historiesOf(state, id).some(showsRunning));
    for (const id of notifiedIn(cib).filter((each) => shownOn(target, each)))
      for (const survivor of cluster.world.where(id))
        if (survivor !== target && shownOn(survivor, id))
          owe(`${survivor}/${id}/${target}`, [dc, cluster.machine(survivor)], target);
  });

  function owe(debt: string, [dc, survivor]: [Machine, Machine], target: string): void {
    const others = cluster.machines.filter(({ name }) => name !== target);
    const circumstances = (): string | null => {
      const isSteady =
        cluster.ring.view(dc.nodeId).quorate &&
        dc.node?.dcName === dc.name &&
        survivor.node?.dcName === dc.name;
      const lives = others.map(({ engine, resumedMs }) => `${engine?.pid} ${resumedMs}`);
      return isSteady ? `${lives} ${dc.node!.cib.get("epoch")} ${cluster.faultsStruck}` : null;
    };
    const before = circumstances();
    let idleLooks = 0;
    const collect = (): void => {
      if (before === null || before !== circumstances()) debts.delete(debt);
      if (!debts.has(debt)) return;
      idleLooks = cluster.settled() ? idleLooks + 1 : 0;
      if (idleLooks < IDLE_LOOKS) cluster.queue.after(LOOK_MS, collect);
      else if (debts.delete(debt)) fail(`no notification of the fencing: ${debt}`);
    };
    debts.add(debt);
    cluster.queue.after(LOOK_MS, collect);
  }
}

/** The primitives of the clones that want notifications, unless anything is unmanaged. */
function notifiedIn(cib: Element): string[] {
  const has = (element: Element, name: string, ...values: string[]): boolean =>
    element
      .descendants("nvpair")
      .some((pair) => pair.get("name") === name && values.includes(pair.get("value") ?? ""));
  const isLeftAlone =
    has(cib, "maintenance-mode", "true") ||
    has(cib, "maintenance", "true", "on") ||
    has(cib, "is-managed", "false");
  return (isLeftAlone ? [] : cib.descendants("clone"))
    .filter((clone) => has(clone, "notify", "true"))
    .flatMap((clone) => clone.descendants("primitive").map(({ id }) => id));
}
