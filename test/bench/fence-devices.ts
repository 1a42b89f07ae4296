/** Outages with real fence agents: fence_ipmilan against simulated boards, and fence_sbd. For table.ts. */
import { join } from "node:path";
import { LAB, lab, must, on, Probe, peek, until } from "../lab/harness/machines.ts";
import { withPackages } from "../lab/harness/more-packages.ts";
import { makeMachines, VIP } from "../lab/harness/services.ts";
import { addHardware, DISKS, removeHardware, WATCHDOG } from "../lab/harness/watchdogs/hardware.ts";
import { median } from "./median.ts";

const RUNS = Number(process.env["RUNS"] ?? 3);
/** A longer outage consists of fixed timeouts, so it is measured only once. */
const REPEATED_BELOW_S = 15;
const LIMIT_S = 300;
/** A node has been a member for at least this long when it is lost. */
const REST_MS = 3_000;

function boards(...words: string[]): string {
  const done = Bun.spawnSync([join(LAB, "../ipmi/boards"), ...words], { env: process.env });
  if (!done.success) throw new Error(`${done.stderr}`);
  return `${done.stdout}`;
}

const holds = (node: string): boolean =>
  peek(node, "net/fib_trie")?.includes(`-- ${VIP}\n`) === true;

export function startWithAddress(devices: string): void {
  lab("reboots", "off");
  must(
    "node1",
    `set -e; pcs cluster start --all --wait=120; pcs property set load-threshold=0%
    ${devices}
    pcs resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24 meta resource-stickiness=100`,
  );
}

/** The median outage in seconds. `victim` has the address when `strike` hits it, and is repaired afterwards. */
export async function outage(
  nodes: string[],
  victim: string,
  strike: () => unknown,
  repair = (): unknown => null,
): Promise<number> {
  const others = nodes.filter((node) => node !== victim);
  const seconds: number[] = [];
  const online = `crm_mon -1 | grep -q 'Online: . ${nodes.join(" ")} ' && timeout 60 crm_resource --wait`;
  for (let run = 0; run < RUNS && (seconds[0] ?? 0) < REPEATED_BELOW_S; run++) {
    for (const node of nodes) if (!lab("leader", node).ok) lab("boot", node);
    await until("all nodes are online", () => on(others[0]!, online).ok, LIMIT_S, 500);
    const move = holds(victim)
      ? ""
      : `crm_resource -M -r vip -N ${victim}; crm_resource --wait; crm_resource -U -r vip;`;
    must(victim, `crm_resource --cleanup; ${move} crm_resource --wait`);
    await Bun.sleep(REST_MS);
    const probe = await Probe.start(VIP);
    strike();
    await until("the address has moved", () => others.some(holds), LIMIT_S).catch((error) => {
      probe.stop();
      throw error;
    });
    await Bun.sleep(REST_MS);
    seconds.push(await probe.end());
    repair();
  }
  console.error(`${victim}: ${seconds.map((each) => each.toFixed(1)).join(" ")} s`);
  return median(seconds);
}

/** Three nodes with a board each. The outlets of the second level are the lab's own device. */
export async function ipmiOutages(
  stack: string,
): Promise<Record<"off" | "pulled" | "deadBoard", number>> {
  const nodes = await makeMachines(stack, 3);
  const victim = "node2";
  const repair = (): unknown => [boards("alive", victim), lab("heal", victim)];
  try {
    boards("up");
    must("node1", `pcs cluster setup test ${nodes.join(" ")} --enable`);
    startWithAddress(boards("devices"));
    const off = await outage(nodes, victim, () => lab("kill", victim));
    must(
      "node1",
      `set -e; pcs stonith create outlets fence_lab pcmk_host_list="${nodes.join(" ")}"
      pcs stonith level add 1 ${victim} fence-${victim}; pcs stonith level add 2 ${victim} outlets`,
    );
    const pulled = await outage(nodes, victim, () => boards("pull", victim), repair);
    const deadBoard = await outage(
      nodes,
      victim,
      () => [boards("dead", victim), lab("cut", victim)],
      repair,
    );
    return { off, pulled, deadBoard };
  } finally {
    boards("down");
    lab("down");
  }
}

/** A pair of muster nodes with one SBD disk and no delay: the loss of the first node, and that of the second. */
export async function sbdOutages(): Promise<[number, number]> {
  withPackages("fence-agents-sbd");
  const nodes = await makeMachines("local", 2);
  delete process.env["LAB_SETUP"];
  try {
    await addHardware(nodes);
    must(
      "node1",
      `set -e; pcs cluster setup test ${nodes.join(" ")} --enable
      pcs stonith sbd device setup device=${DISKS[0]} --yes
      pcs stonith sbd enable device=${DISKS[0]} watchdog=${WATCHDOG} --no-watchdog-validation`,
    );
    startWithAddress(`pcs stonith create fence fence_sbd devices=${DISKS[0]}`);
    const lose = (node: string): Promise<number> => outage(nodes, node, () => lab("kill", node));
    return [await lose("node1"), await lose("node2")];
  } finally {
    removeHardware();
    lab("down");
  }
}
