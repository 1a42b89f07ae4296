import type { SimulatedCluster } from "../cluster.ts";
import { APP } from "../configuration.ts";
import type { Machine } from "../machine.ts";

const LOOK_MS = 1_000;
/** Longer than the failover of twelve nodes with slow watchdogs. */
const FAILOVER_MS = 120_000;
/** With one of these, the administrator has asked that something is not started. */
const RESTRAINTS = new Map([
  ["standby", "on"],
  ["maintenance", "on true"],
  ["maintenance-mode", "true"],
  ["is-managed", "false"],
]);

/** While an engine has quorum, and no agent misbehaves, the service does not stay away. */
export function watchService(cluster: SimulatedCluster, fail: (text: string) => void): void {
  let sinceMs = 0;
  let changes = -1;
  // The others cannot see that a node which was stopped with its services has rebooted since.
  const mayRunServices = (name: string): boolean =>
    cluster.world.activeOn(name).length > 0 ||
    cluster.machines.some(({ node }) =>
      node?.cib
        .descendants("node")
        .filter((entry) => entry.get("uname") === name)
        .flatMap((entry) => entry.descendants("nvpair"))
        .some((pair) => pair.get("name") === "#left-running"),
    );
  const look = (): void => {
    const { machines, queue, ring, world } = cluster;
    const isDue =
      changes === ring.changes &&
      world.where(APP).length === 0 &&
      !world.isScripted &&
      !ring.rough &&
      machines.some(couldStart) &&
      // Its watchdog may be off, so that only the administrator can go on.
      !machines.some(({ name, engine }) => engine === null && mayRunServices(name));
    changes = ring.changes;
    if (!isDue) sinceMs = queue.nowMs;
    if (queue.nowMs - sinceMs < FAILOVER_MS) queue.after(LOOK_MS, look);
    else fail(`${APP} runs nowhere, although healthy nodes have quorum`);
  };
  look();
}

function couldStart({ engine, node, name }: Machine): boolean {
  if (engine?.quorum?.quorate !== true || engine.paused || engine.stopping) return false;
  const pairs = node!.cib.descendants("nvpair");
  return (
    node!.cib.byId(APP, "primitive") !== null &&
    // After an erasure the cluster has no leases, and then waits for a node that runs only its ring.
    pairs.some((pair) => pair.get("name") === "watchdog-lease") &&
    node!.cib.byId(`voter-${name}`) === null &&
    !pairs.some((pair) => pair.get("name")?.startsWith(`fail-count-${APP}#start`)) &&
    !pairs.some((pair) => RESTRAINTS.get(pair.get("name") ?? "")?.includes(pair.get("value") ?? ""))
  );
}
