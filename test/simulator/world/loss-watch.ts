import type { Element } from "../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";

const LOOK_MS = 1_000;
/** A ring that has formed without a node has told its DC long before. */
const NOTICE_MS = 20_000;

/** A machine that has lost power does not stay a member in a DC's CIB: its services would wait for ever. */
export function watchLosses(cluster: SimulatedCluster, fail: (text: string) => void): void {
  let sinceMs = new Map<string, number>();
  const check = (): void => {
    const { nowMs } = cluster.queue;
    sinceMs = new Map(ghosts(cluster).map((ghost) => [ghost, sinceMs.get(ghost) ?? nowMs]));
    const old = [...sinceMs].find(([, since]) => nowMs - since > NOTICE_MS);
    if (old === undefined) cluster.queue.after(LOOK_MS, check);
    else fail(old[0]);
  };
  check();
}

function ghosts({ machines, ring }: SimulatedCluster): string[] {
  const off = machines.filter(({ powered }) => !powered);
  if (off.length === 0 || ring.rough || ring.forming) return [];
  return machines.flatMap(({ name, node, engine }) => {
    if (node?.dcName !== name || !node.synced || engine?.paused) return [];
    return off
      .filter(({ nodeId }) => isMember(node.cib, nodeId))
      .map((lost) => `${lost.name} has no power, and ${name} still counts on it`);
  });
}

function isMember(cib: Element, nodeId: number): boolean {
  return Number(cib.first("status")?.child("node_state", String(nodeId))?.get("crmd")) > 0;
}
