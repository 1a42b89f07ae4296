/** What really runs on the two machines, seen from outside and without asking the cluster. */
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { peek } from "../../harness/machines.ts";
import { VIP } from "../../harness/services.ts";

export const PAIR = ["node1", "node2"];

export const isOn = (node: string): boolean => peek(node, "root/etc/hostname") !== null;

/** The members of the group: the address and two processes. */
function members(node: string): boolean[] {
  const processes = ["app", "web"].map((name) => peek(node, `root/run/${name}.pid`) !== null);
  return [peek(node, "net/fib_trie")?.includes(`${VIP}\n`) === true, ...processes];
}

/** Nodes that run the whole group. */
export const holders = (): string[] => PAIR.filter((node) => members(node).every(Boolean));

export const promoted = (): string[] =>
  PAIR.filter((node) => peek(node, "root/run/db.state")?.startsWith("Promoted"));

/** Seconds in which no node ran the group, both ran a part of it, both were promoted. */
export interface Seen {
  away: number;
  twice: number;
  twoPromoted: number;
}

/** Watches in a thread, since commands on the nodes block this one. The function ends it. */
export async function watch(): Promise<() => Seen> {
  const seconds = new Float64Array(new SharedArrayBuffer(3 * Float64Array.BYTES_PER_ELEMENT));
  const worker = new Worker(import.meta.path, { workerData: seconds, env: process.env });
  await new Promise((resolve) => worker.once("online", resolve));
  return () => {
    void worker.terminate();
    const [away = 0, twice = 0, twoPromoted = 0] = seconds;
    return { away, twice, twoPromoted };
  };
}

function count(seconds: Float64Array): void {
  let last = performance.now();
  setInterval(() => {
    const passed = (performance.now() - last) / 1000;
    last = performance.now();
    const twice = PAIR.every((node) => members(node).some(Boolean));
    [holders().length === 0, twice, promoted().length > 1].forEach((isSo, i) => {
      if (isSo) seconds[i]! += passed;
    });
  }, 100);
}

if (!isMainThread) count(workerData as Float64Array);
