/** pcsd's routes on a sandbox node's real engine. Only the accounts are made up: see pcsd-world.ts. */
import { join } from "node:path";
import { follow, run } from "../../internal/command-support/pcsd/world.ts";
import { pcsdApp } from "../../internal/frontends/api/mod.ts";
import type { Cluster } from "./cluster.ts";
import { madeUpMachine } from "./pcsd-world.ts";

export function nodeVariables(cluster: Cluster, node: string): Record<string, string> {
  return {
    MUSTER_ROOT: cluster.root(node),
    MUSTER_SANDBOX: cluster.dir,
    PATH: `${join(cluster.dir, "bin")}:${process.env["PATH"]}`,
  };
}

export function siteOn(
  cluster: Cluster,
  node: string,
): { app: ReturnType<typeof pcsdApp> } & Disposable {
  const { world } = madeUpMachine();
  const ending = new AbortController();
  const variables = nodeVariables(cluster, node);
  world.nowMs = Date.now;
  world.uuid = () => crypto.randomUUID();
  world.run = (argv, stdin, caller) => run(argv, stdin, { ...variables, ...caller });
  world.follow = async function* (caller) {
    if (!ending.signal.aborted) yield* follow({ ...variables, ...caller }, ending.signal);
  };
  return { app: pcsdApp(world, false), [Symbol.dispose]: () => ending.abort() };
}

/** A fence device, a group that prefers node2, and a promotable clone. */
export function makeServices(cluster: Cluster): void {
  const commands = [
    "stonith create power fence_sandbox pcmk_host_list=node1,node2,node3",
    "property set stonith-action=off",
    "resource create address ocf:pacemaker:Dummy --group shop",
    "resource create web ocf:pacemaker:Dummy --group shop",
    "constraint location shop prefers node2=50",
    "resource create database ocf:pacemaker:Stateful promotable",
    "status wait",
  ];
  for (const command of commands) {
    const { code, output } = cluster.exec("node1", "pcs", ...command.split(" "));
    if (code !== 0) throw new Error(`pcs ${command}: ${output}`);
  }
}
