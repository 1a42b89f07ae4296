import type { SimulatedCluster } from "./cluster.ts";
import { effectOf } from "./world.ts";

/** The parameter that administrators change. */
export const ADDRESS = "ip";
/** A cleanup is asked for again and again, for so long. */
export const FORGETTING_MS = 150_000;

/** A stop is given the address of its start, unless the node has lost its history since. */
export function watchParameters(cluster: SimulatedCluster, fail: (text: string) => void): void {
  const started = new Map<string, { address: string | undefined; atMs: number; pid: number }>();
  cluster.world.listeners.push(({ node, resource, action, rc, atMs, parameter }) => {
    const { engine, forgotMs } = cluster.machine(node);
    if (rc === null || engine === null) return;
    const key = `${node}/${resource}`;
    const start = started.get(key);
    const address = parameter(ADDRESS);
    if (action !== "monitor") started.delete(key);
    if (effectOf(action) === "start" && rc === 0)
      started.set(key, { address, atMs, pid: engine.pid });
    if (action !== "stop" || start?.pid !== engine.pid || start.address === address) return;
    if (start.atMs - forgotMs < FORGETTING_MS)
      return void cluster.excuse("a stop with other parameters: the history was erased");
    fail(`${resource} on ${node} was started with ${start.address} and stopped with ${address}`);
  });
}
