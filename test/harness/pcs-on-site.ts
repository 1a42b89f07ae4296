/** pcs at work on a simulated cluster with remote nodes and guests, whose time passes while pcs waits. */

import type { PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { ok } from "../../internal/foundations/base/mod.ts";
import { printXml } from "../../internal/foundations/xml/mod.ts";
import type { Site } from "../simulator/world/remote/site.ts";
import { pcsInWorld, type WorldRun } from "./pcs-world.ts";

const HERE = "node2";
const STEP_MS = 300;
const WAIT_MS = 60_000;
const SUCCESS = { code: "success" };
const RELEASED = JSON.stringify({
  actions: { "pacemaker_remote disable": SUCCESS, "pacemaker_remote stop": SUCCESS },
  files: { "pacemaker authkey": { code: "deleted" } },
});

/** `waited` runs at the end of each wait for the cluster, and gives its exit code. */
export function pcsOnSite(
  cluster: Site,
  line: string,
  waited = async (): Promise<number> => 0,
): Promise<WorldRun> {
  const current = () => cluster.machine(HERE).node!.cib;
  const host = (addr: string) => ({ destinations: [{ addr, port: 2224 }], token: "t" });
  const adapt = (env: PcsEnvironment): PcsEnvironment => ({
    ...env,
    cib: {
      ...env.cib,
      read: async () => ok(current().clone()),
      async write(before, after) {
        const input = printXml(after.first("configuration")!);
        cluster.cib(HERE, { operation: "replace", scope: "configuration", input });
        cluster.run(STEP_MS);
        return env.cib.write(before, after);
      },
    },
    nodes: {
      ...env.nodes,
      known: async () => new Map(cluster.outposts.map(({ name }) => [name, host(name)])),
      async call({ destinations }, path) {
        const machine = cluster.outposts.find(({ name }) => name === destinations[0]!.addr)!;
        if (path.endsWith("manage_services") && machine.listens) {
          machine.step({ type: "stop" });
          if (!cluster.runUntil(() => !machine.listens, WAIT_MS))
            return { ok: false, layer: "tcp", message: "timed out" };
        }
        cluster.run(STEP_MS);
        return { ok: true, body: RELEASED };
      },
    },
    async tool(argv, stdin) {
      let code = 0;
      if (argv.includes("--wait")) code = Math.max(waitForIdle(cluster, argv), await waited());
      else if (argv.includes("--remove")) cluster.call(HERE, "removeNode", { node: argv.at(-1)! });
      else return env.toolOnCopy(printXml(current()), argv, stdin);
      return { code, stdout: "", stderr: "" };
    },
  });
  return pcsInWorld(line, false, adapt);
}

function waitForIdle(cluster: Site, argv: readonly string[]): number {
  const limitMs = Number(/--timeout=(\d+)/.exec(argv.join())?.[1] ?? 600) * 1_000;
  cluster.run(STEP_MS);
  return cluster.runUntil(() => cluster.settled(), limitMs) ? 0 : 124;
}
