import { existsSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import {
  follow,
  HttpServer,
  listen,
  makeWorld,
  run,
} from "../../internal/command-support/pcsd/mod.ts";
import type { Sandbox, SandboxNode } from "../../internal/command-support/sandbox/mod.ts";
import {
  cutAddresses,
  isUp,
  nodeEnvironment,
  writePidFile,
} from "../../internal/command-support/sandbox/mod.ts";
import { type PcsdWorld, sandboxApp } from "../../internal/frontends/api/mod.ts";
import { keepHeapSmall } from "../../internal/host/daemon/mod.ts";
import { pagePath, redeemTicket } from "./page.ts";

const CHECK_MS = 5_000;

/** Serves on a free port of the loopback device for as long as the sandbox exists. */
export async function servePage(sandbox: Sandbox): Promise<number> {
  const { dir, nodes } = sandbox;
  keepHeapSmall();
  const world = sandboxWorld(sandbox);
  const app = sandboxApp(world, (ticket) => redeemTicket(dir, ticket));
  const http = new HttpServer((request, address) => app.fetch(request, { address }));
  // Cookies know no ports: each sandbox has an address of its own.
  const host = `127.${nodes[0]!.address.split(".")[1]}.0.1`;
  const server = await listen(world, { host, port: 0 }, (socket) => http.accept(socket, ""));
  writeFileSync(
    pagePath(dir, "address"),
    `http://${host}:${(server.address() as AddressInfo).port}`,
  );
  writePidFile(pagePath(dir, "pid"), process.pid);
  while (existsSync(pagePath(dir, "pid"))) await Bun.sleep(CHECK_MS);
  return 0;
}

/** Programs run as the sandbox's owner, on a node that is up and least cut off; on the same one while it is. */
function sandboxWorld(sandbox: Sandbox): PcsdWorld {
  let chosen = sandbox.nodes[0]!;
  const choose = (): SandboxNode => {
    const cuts = (node: SandboxNode): number => cutAddresses(sandbox, node).length;
    const up = [chosen, ...sandbox.nodes].filter((node) => isUp(sandbox, node));
    chosen = up.sort((a, b) => cuts(a) - cuts(b))[0] ?? chosen;
    return chosen;
  };
  return {
    ...makeWorld(() => {}),
    login: async () => null,
    isClosed: async () => false,
    groupsOf: async () => [],
    run: (argv, stdin) => run(argv, stdin, nodeEnvironment(sandbox, choose())),
    async *follow(_caller, signal) {
      for (let node: SandboxNode | null = null; node !== choose(); ) {
        node = chosen;
        for await (const line of follow(nodeEnvironment(sandbox, node), signal)) {
          if (choose() !== node) break;
          yield line;
        }
      }
    },
  };
}
