/**
 * Redis by redis.md, with a fence device, beside Debian's Redis under Sentinel, which gives a primary up after 5 s.
 * Both have the same settings, and a client that writes 50 times a second. It needs what the lab needs.
 * Usage: [LAB_DEB=PACKAGE.deb] [RUNS=3] bun test/bench/sentinel.ts
 */
import {
  cli,
  crash,
  followGuide,
  PASSWORD,
  prepareServers,
  replicates,
  rootWithRedis,
  Writer,
} from "../lab/databases/redis/site.ts";
import { takeDownAtExit } from "../lab/harness/checks.ts";
import { install, lab, must, on, quickPackage, until } from "../lab/harness/machines.ts";
import { allOnline, makeMachines, rest } from "../lab/harness/services.ts";
import { everywhere, holder, NET, NODES, nowS, VIP } from "../lab/harness/web-service/site.ts";
import { median } from "./median.ts";

interface Stack {
  begin(): unknown;
  addresses: string[];
  primary(): string;
  kill(node: string): unknown;
  switchOver(node: string): unknown;
  /** Returns when the next fault can be handled. */
  recover(): Promise<unknown>;
}

const ADDRESSES = NODES.map((_, at) => `${NET}.0.1${at + 1}`);
const SENTINEL = "redis-cli -p 26379 sentinel";
const SENTINEL_CONF = `protected-mode no
dir /var/lib/redis
sentinel monitor main ${ADDRESSES[0]} 6379 2
sentinel auth-pass main ${PASSWORD}
sentinel down-after-milliseconds main 5000
sentinel failover-timeout main 10000
`;

const STACKS: Record<string, Stack> = {
  muster: {
    begin: () => followGuide("redis"),
    addresses: [VIP],
    primary: holder,
    kill: crash,
    switchOver: (node) => must(node, "muster move redis --yes"),
    async recover() {
      await until("all nodes are online", () => allOnline("node1", NODES.length), 120, 1_000);
      must("node1", "pcs resource cleanup");
      await rest("node1");
    },
  },
  Sentinel: {
    begin() {
      prepareServers("redis");
      install(NODES, "/root/sentinel.conf", SENTINEL_CONF);
      for (const node of NODES.slice(1))
        must(node, `echo replicaof ${ADDRESSES[0]} 6379 >>/etc/redis/redis.conf`);
      everywhere(
        "cat /root/sentinel.conf >/etc/redis/sentinel.conf; systemctl -q enable --now redis-server redis-sentinel",
      );
    },
    addresses: ADDRESSES,
    primary() {
      const all = NODES.filter((node) => on(node, cli("role")).out.startsWith("master"));
      return all.length === 1 ? all[0]! : "";
    },
    kill: (node) => must(node, "systemctl kill --signal=KILL redis-server"),
    switchOver: (node) => must(node, `${SENTINEL} failover main`),
    recover() {
      const isReady = (node: string): boolean =>
        on(node, `${SENTINEL} ckquorum main`).out.startsWith("OK 3") &&
        on(node, `${SENTINEL} replicas main`).out.match(/^flags\nslave$/gm)?.length === 2;
      return until("the Sentinels know each other", () => NODES.every(isReady), 120, 1_000);
    },
  },
};

const FAULTS: Record<string, (stack: Stack, node: string) => unknown> = {
  "the primary's process is killed": (stack, node) => stack.kill(node),
  "a planned switch": (stack, node) => stack.switchOver(node),
  "the primary loses power": (_, node) => lab("kill", node),
};

/** For each fault, the median of the outages and the sum of the lost writes. */
async function measure(name: string, stack: Stack): Promise<string[]> {
  await makeMachines(rootWithRedis(), NODES.length);
  lab("reboots", "off");
  await stack.begin();
  using writer = new Writer(stack.addresses);
  const cells: string[] = [];
  for (const [fault, cause] of Object.entries(FAULTS)) {
    const outages: number[] = [];
    let lost = 0;
    while (outages.length < Number(process.env["RUNS"] ?? 3)) {
      await stack.recover();
      await replicates(stack.primary);
      await writer.served();
      // The fault must not always fall at the same point between two monitors.
      await Bun.sleep(5_000 * Math.random());
      const [node, sinceS] = [stack.primary(), nowS()];
      cause(stack, node);
      await writer.served();
      if (!on(node, "true").ok) lab("boot", node);
      await stack.recover();
      // Sentinel's former primary takes writes until it is told of its successor.
      await replicates(stack.primary);
      await writer.served();
      outages.push(writer.outageS(sinceS));
      lost += writer.lost(stack.primary(), sinceS - 2);
    }
    console.error(
      `${name}, ${fault}: ${outages.map((each) => each.toFixed(1)).join(" ")} s, ${lost} lost`,
    );
    cells.push(`${median(outages).toFixed(1)} s, ${lost} lost`);
  }
  return cells;
}

process.env["LAB_DEB"] ??= quickPackage();
takeDownAtExit();
const columns: string[][] = [];
for (const [name, stack] of Object.entries(STACKS)) columns.push(await measure(name, stack));
console.log(`| outage and lost writes | ${Object.keys(STACKS).join(" | ")} |\n|---|---|---|`);
for (const [at, fault] of Object.keys(FAULTS).entries())
  console.log(`| ${fault} | ${columns.map((cells) => cells[at]).join(" | ")} |`);
