/** What happens to machines and their networks. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { ensure } from "../../harness/checks.ts";
import { varOf } from "../build.ts";
import { nodesOf } from "../clusters.ts";
import { UNHARMED_S } from "../judge/expectations.ts";
import { sleepS, type World, within } from "../world.ts";
import { type Event, FAILOVER_S, MACHINES, MEMBERS, MOVE_S } from "./event.ts";

type Act = Event["begin"];

const onEach =
  (act: (world: World, node: string) => Promise<unknown>): Act =>
  (world, { nodes }) =>
    Promise.all(nodes.map((node) => act(world, node)));
const byLab = (verb: string, ...link: string[]): Act =>
  onEach((world, node) => world.lab(verb, node, ...link));

const powerOff = onEach((world, node) => world.powerOff(node));
const powerOn = onEach((world, node) => world.powerOn(node));
const asNodeLoss: Event["predictedAs"] = ({ node }) => [["node", node]];
/** With two links, the check has no row for the loss of both. The others then see what they see of a dead node. */
const asCut: Event["predictedAs"] = ({ node }) => [
  ["link", node],
  ["node", node],
];

/** An orderly shutdown that takes longer than this hangs. */
const SHUTDOWN_S = 90;

const goDown = (verb: string): Act =>
  onEach(async (world, node) => {
    if (verb === "poweroff") world.keptOff.add(node);
    await world.order(`systemctl --no-block ${verb}`, { node, mayFail: true });
    if (!(await within(SHUTDOWN_S, () => !world.isOn(node))))
      throw new Error(`${node} has not finished its shutdown within ${SHUTDOWN_S} s`);
  });

/** The kernel of a frozen container would still answer, so its cables are cut too. Its watchdog runs on. */
async function freeze(world: World, node: string): Promise<void> {
  await world.lab("cut", node);
  if (world.isOn(node)) await world.lab("freeze", node);
}

async function thaw(world: World, node: string): Promise<void> {
  if (world.isOn(node)) await world.lab("thaw", node);
  await world.lab("heal", node);
}

/** A pause that the cluster bears causes no operation anywhere. */
const pauseFor = (seconds: number): Act =>
  onEach(async (world, node) => {
    const line = `cibadmin --query | grep -o 'call-id="[0-9]*"' | sort`;
    const operations = async (): Promise<string> => (await world.run(world.desk(node), line)).out;
    const before = await operations();
    await freeze(world, node);
    await sleepS(seconds);
    await thaw(world, node);
    await sleepS(10);
    ensure(!world.isAlone || (await operations()) === before, "the pause has caused an operation");
  });

export const OPEN_RING = "nft delete table inet ring";
export const CLOSE_RING = `nft 'add table inet ring
  add chain inet ring in { type filter hook input priority 0; }; add rule inet ring in udp dport 5405-5406 drop
  add chain inet ring out { type filter hook output priority 0; }; add rule inet ring out udp dport 5405-5406 drop'`;

const CLOCK =
  "LD_PRELOAD=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1 FAKETIME_DONT_FAKE_MONOTONIC=1 NO_FAKE_STAT=1 FAKETIME=-90s".replace(
    "x86_64",
    process.arch === "arm64" ? "aarch64" : "x86_64",
  );

/** The machines share the kernel's clock, so the cluster's programs are started anew with a shifted one. */
async function setClock(world: World, node: string, variables: string): Promise<void> {
  world.variables.delete(node);
  await world.type(
    node,
    `for unit in corosync pacemaker pcsd; do mkdir -p /etc/systemd/system/$unit.service.d
      printf '[Service]\\nEnvironment=${variables}\\n' >/etc/systemd/system/$unit.service.d/clock.conf
    done
    systemctl daemon-reload; pcs cluster stop --force; systemctl restart pcsd; pcs cluster start --wait=60`,
  );
  if (variables !== "") world.variables.set(node, variables);
}

const fillerOf = (node: string): string => join(varOf(node), "filler");

export const MACHINE_EVENTS: Event[] = [
  {
    name: "power-loss",
    targets: MACHINES,
    harm: "breaks",
    predictedAs: asNodeLoss,
    outageS: FAILOVER_S,
    begin: powerOff,
    end: powerOn,
  },
  {
    name: "power-loss:all",
    targets: ["all"],
    harm: "breaks",
    stopsServices: true,
    outageS: FAILOVER_S,
    begin: powerOff,
    end: powerOn,
  },
  {
    name: "stays-off-after-power-cut",
    targets: ["site", "standby", "remote"],
    // A pair that boots waits for both nodes.
    fits: ({ members }) => members.length > 2,
    harm: "breaks",
    outageS: 2 * FAILOVER_S,
    async begin(world, { node }) {
      const all = nodesOf(world.cluster);
      await Promise.all(all.map((each) => world.powerOff(each)));
      await Promise.all(all.filter((each) => each !== node).map((each) => world.powerOn(each)));
    },
    end: powerOn,
  },
  {
    name: "cut",
    targets: MACHINES,
    harm: "isolates",
    predictedAs: asCut,
    outageS: FAILOVER_S,
    begin: byLab("cut"),
    end: byLab("heal"),
  },
  {
    name: "cut-ring",
    targets: MEMBERS,
    harm: "isolates",
    // The node still answers the clients, so its addresses wait for the fencing.
    outageS: FAILOVER_S,
    // L141
    overcountedS: 7,
    begin: (world, { node }) => world.type(node, CLOSE_RING),
    end: (world, { node }) => world.type(node, OPEN_RING),
  },
  {
    // Both nodes still reach the clients and the arbitrator.
    name: "split",
    targets: ["all"],
    fits: ({ members, isStateless }) => members.length === 2 && !isStateless,
    harm: "isolates",
    outageS: FAILOVER_S,
    // L141. A primary that loses the split has answered its clients, but has had no standby to confirm their commits.
    uncountedS: { database: 7 },
    overcountedS: 7,
    begin: (world) => world.lab("block", "node1", "node2"),
    end: (world) => world.lab("unblock", "node1", "node2"),
  },
  {
    name: "cut-clients",
    targets: ["web", "primary", "cache", "standby", "host"],
    outageS: MOVE_S + 10,
    // L105
    needsAdvice: ["cache"],
    begin: byLab("cut", "0"),
    end: byLab("heal", "0"),
  },
  {
    name: "cut-spare-link",
    targets: MEMBERS,
    outageS: UNHARMED_S,
    begin: byLab("cut", "1"),
    end: byLab("heal", "1"),
  },
  {
    name: "cut:all",
    targets: ["all"],
    harm: "isolates",
    stopsServices: true,
    outageS: FAILOVER_S,
    lastsS: 30,
    // L141
    uncountedS: { web: 7, site: 7, database: 7, cache: 7 },
    begin: byLab("cut"),
    end: byLab("heal"),
  },
  {
    name: "pause",
    targets: MACHINES,
    harm: "breaks",
    predictedAs: asCut,
    outageS: FAILOVER_S,
    begin: onEach(freeze),
    end: onEach(thaw),
  },
  {
    name: "short-pause",
    targets: MACHINES,
    // A pair without fencing bears less.
    fits: ({ isStateless }) => !isStateless,
    outageS: 10,
    begin: pauseFor(2),
  },
  {
    name: "named-pause",
    targets: MACHINES,
    fits: ({ init }) => init.includes("--pause 30"),
    outageS: 35,
    // L141
    uncountedS: { web: 25, site: 25, database: 25, timer: 25 },
    begin: pauseFor(25),
  },
  { name: "reboot", targets: MACHINES, harm: "removes", outageS: MOVE_S, begin: goDown("reboot") },
  {
    name: "shutdown",
    targets: MACHINES,
    harm: "removes",
    outageS: MOVE_S,
    begin: goDown("poweroff"),
    end: powerOn,
  },
  {
    name: "shutdown:all",
    targets: ["all"],
    harm: "removes",
    stopsServices: true,
    outageS: FAILOVER_S,
    begin: goDown("poweroff"),
    end: powerOn,
  },
  {
    name: "full-disk",
    targets: MACHINES,
    // Nothing moves by itself, because the other disks usually fill up next. The status has to advise.
    outageS: Infinity,
    // A file's last block still has room, which Redis's client fills within 30 s.
    lastsS: 35,
    begin: (_, { node }) => $`dd if=/dev/zero of=${fillerOf(node)} bs=1M`.nothrow().quiet(),
    async end(world, { node }) {
      rmSync(fillerOf(node), { force: true });
      for (const { afterFullDisk } of world.services)
        if (afterFullDisk) await world.type(node, afterFullDisk);
    },
  },
  {
    name: "wrong-clock",
    targets: ["standby", "dc"],
    outageS: MOVE_S,
    begin: (world, { node }) => setClock(world, node, CLOCK),
    end: (world, { node }) => setClock(world, node, ""),
  },
  {
    name: "arbitrator-off",
    targets: ["arbitrator"],
    harm: "breaks",
    predictedAs: () => [["arbitrator", ""]],
    outageS: UNHARMED_S,
    begin: powerOff,
    end: powerOn,
  },
  {
    name: "fence-device-off",
    targets: ["all"],
    fits: ({ init }) => init.includes("--fence"),
    outageS: UNHARMED_S,
    begin: (world) => world.lab("fencing", "broken"),
    end: (world) => world.lab("fencing", "ok"),
  },
];
