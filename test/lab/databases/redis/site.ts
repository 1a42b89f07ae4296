/** redis.md on three machines, and a client that writes. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shownFile, shownFiles } from "../../../harness/guide.ts";
import { ensure } from "../../harness/checks.ts";
import { install, LAB, lab, must, on, STATE, until } from "../../harness/machines.ts";
import { everywhere, holder, init, NODES, nowS, VIP } from "../../harness/web-service/site.ts";

export const PASSWORD = "REDIS_PASS";
export type Server = "redis" | "valkey";

export function rootWithRedis(): string {
  const packages = "resource-agents redis-server redis-sentinel valkey-server python3";
  const built = lab("rootfs", "redis", ...packages.split(" "));
  ensure(built.ok, built.out);
  return "redis";
}

export const cli = (words: string): string => `REDISCLI_AUTH=${PASSWORD} redis-cli ${words}`;

export function prepareServers(server: Server): void {
  const [{ path, text }] = shownFiles("redis") as [{ path: string; text: string }];
  install(NODES, "/root/lines", text);
  everywhere(
    `systemctl -q disable --now redis-server redis-sentinel valkey-server
    cat /root/lines >>${path.replaceAll("redis", server)}`,
  );
}

/** `before` is typed once the cluster exists. */
export async function followGuide(server: Server, before = "true"): Promise<void> {
  prepareServers(server);
  init();
  const more = server === "valkey" ? "    server: valkey\n" : "";
  install(["node1"], "/root/redis.yaml", shownFile("redis").replace("192.0.2.60", VIP) + more);
  must("node1", `${before}; muster apply /root/redis.yaml --yes --wait`);
  await replicates(holder);
}

export async function replicates(primary: () => string): Promise<void> {
  const online = (): number =>
    on(primary(), cli("info replication")).out.match(/state=online/g)?.length ?? 0;
  await until("both replicas follow", () => primary() !== "" && online() === 2, 120, 1_000);
}

export const crash = (node: string, server: Server = "redis"): unknown =>
  must(node, `kill -KILL $(cat /run/${server}/redis-server.pid)`);

export class Writer implements Disposable {
  readonly #file = join(STATE, "written");
  readonly #child: Bun.Subprocess;

  /** The floating address, or those of the Sentinels. */
  constructor(addresses: string[] = [VIP]) {
    writeFileSync(this.#file, "");
    const program = [join(import.meta.dir, "client.py"), this.#file, PASSWORD, ...addresses];
    this.#child = Bun.spawn([LAB, "net", "python3", ...program], {
      env: process.env,
      stdio: ["pipe", "inherit", "inherit"],
    });
  }

  #writes(): { number: string; atS: number }[] {
    const lines = readFileSync(this.#file, "utf8").matchAll(/^(\d+) (\S+)\n/gm);
    return [...lines].map(([, number, atS]) => ({ number: number!, atS: Number(atS) }));
  }

  /** Returns when it has been served for some seconds. */
  async served(): Promise<void> {
    const sinceS = nowS();
    const count = (): number => this.#writes().filter(({ atS }) => atS > sinceS).length;
    await until("the client writes", () => count() > 100, 150, 500);
  }

  outageS(sinceS: number): number {
    const times = this.#writes().map(({ atS }) => atS);
    return Math.max(...times.map((atS, at) => (atS > sinceS ? atS - times[at - 1]! : 0)));
  }

  /** How many of the writes that were acknowledged in that time the node lacks. */
  lost(node: string, fromS = 0, toS = nowS()): number {
    const told = this.#writes().filter(({ atS }) => atS >= fromS && atS <= toS);
    const stored = new Set(must(node, cli("smembers written")).split("\n"));
    return told.filter(({ number }) => !stored.has(number)).length;
  }

  [Symbol.dispose](): void {
    this.#child.kill();
  }
}
