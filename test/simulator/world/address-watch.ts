import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";

const LOOK_MS = 50;
/** The last question goes out this long before the start, so a node that has come back since cannot have been heard. */
const UNHEARD_MS = 300;
/** After a second copy has ended, its neighbours are told within this time and that of a fencing. */
const ANNOUNCED_MS = 3_000;

/**
 * Judges an address that may start before the fencing, by who really answers on the clients' network. It never starts
 * while another copy answers, and an announcement follows each second copy, or some neighbours would keep the wrong node.
 */
export function watchAddress(
  cluster: SimulatedCluster,
  resource: string,
  fail: (text: string) => void,
): void {
  const { machines, queue, world } = cluster;
  /** Since when each node has answered for it. */
  const answering = new Map<string, number>();
  /** The copy that has outlasted a second one, until it announces. */
  let owed: { machine: Machine; lives: number; other: Machine; dueMs: number | null } | null = null;
  const look = (): void => {
    const before = [...answering.keys()];
    for (const machine of machines)
      if (!answersFor(cluster, machine, resource)) answering.delete(machine.name);
      else if (!answering.has(machine.name)) answering.set(machine.name, queue.nowMs);
    const [left] = answering.keys();
    const gone = before.find((name) => !answering.has(name));
    if (gone !== undefined && before.length > 1 && answering.size === 1) {
      const [machine, other] = [cluster.machine(left!), cluster.machine(gone)];
      owed = { machine, lives: machine.lives, other, dueMs: null };
    }
    if (owed === null) return;
    const { machine, other } = owed;
    if (answering.size !== 1 || !answering.has(machine.name) || machine.engine === null)
      owed = null;
    // Nobody can know that the copy has ended before its node is back or counts as fenced.
    else if (cluster.settled() && other.node?.dcName === machine.node!.dcName)
      owed.dueMs ??= queue.nowMs + ANNOUNCED_MS;
    if (owed?.dueMs == null || queue.nowMs < owed.dueMs) return;
    fail(`${resource} was on ${other.name} too, and ${machine.name} has not announced it since`);
    owed = null;
  };
  world.clients.onAnnounced.push((node) => {
    look();
    if (owed?.machine.name === node) owed = null;
  });
  cluster.onConfirmed.push((node) => {
    if (owed?.other.name === node) owed.dueMs ??= queue.nowMs + ANNOUNCED_MS;
  });
  world.listeners.push(({ node, resource: id, action, rc }) => {
    if (id !== resource) return;
    look();
    if (action !== "start" || rc !== null) return;
    for (const [other, sinceMs] of answering) {
      if (other === node) continue;
      if (world.undead.has(other) || world.undead.has(node) || world.deceived.has(resource))
        cluster.excuseGrave(
          "an injected lie",
          "a second copy, since a living node was said to be off",
        );
      else if (queue.nowMs - sinceMs < UNHEARD_MS)
        cluster.excuseGrave(
          "L139",
          "a second address, whose node came back after the last question",
        );
      else if (!world.clients.isConnected(node))
        cluster.excuseGrave(
          "L139",
          "a second address, whose node has just lost the clients' network",
        );
      else fail(`${resource} starts on ${node}, while ${other} answers for it`);
    }
  });
  const repeat = (): void => {
    look();
    queue.after(LOOK_MS, repeat);
  };
  repeat();
}

/** The kernel answers, whatever has become of the cluster's processes. */
export function answersFor(
  { world }: Pick<SimulatedCluster, "world">,
  { name, paused }: Machine,
  resource: string,
): boolean {
  return !paused && world.clients.isConnected(name) && world.runs(name, resource);
}
