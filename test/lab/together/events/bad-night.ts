/** The nights of bad-night.md: most machines are gone, and the administrator types what the status prints. */
import { ensure } from "../../harness/checks.ts";
import { agreed } from "../advice.ts";
import { isServed } from "../clients.ts";
import { nodesOf } from "../clusters.ts";
import { sleepS, type World, within } from "../world.ts";
import { type Event, FAILOVER_S, MEMBERS } from "./event.ts";
import { CLOSE_RING, OPEN_RING } from "./machines.ts";

/** A database may wait for one further command, which the status has to give. */
const NIGHT = { harm: "breaks", outageS: Infinity, mostAdvised: 1 } satisfies Partial<Event>;

const offerOn = async (world: World, node: string): Promise<string | undefined> =>
  (await world.status(node))?.findings.find(({ fix }) => fix.startsWith("muster node lost"))?.fix;

const survivorOf = (world: World, dead: string[]): string =>
  world.cluster.members.find((node) => !dead.includes(node))!;

/** A pair with fence devices, or without fencing, may need no command. */
async function goOnAsAdvised(world: World, node: string): Promise<void> {
  const serves = (): boolean => isServed(world.services[0]!, 0);
  const needsNone = async (): Promise<boolean> =>
    serves() && (await world.status(node))?.quorate === true;
  await within(FAILOVER_S, async () => (await offerOn(world, node)) ?? (await needsNone()), 2);
  const line = await offerOn(world, node);
  if (line !== undefined) await world.order(agreed(line), { node, isDone: serves });
}

async function goOnInVain(world: World): Promise<void> {
  const { members } = world.cluster;
  await sleepS(12);
  for (const node of members) {
    if ((await world.status(node))?.quorate !== false) continue;
    const line = `muster node lost ${members.filter((other) => other !== node).join(" ")} --yes`;
    const code = await world.order(line, { node, mayFail: true });
    ensure(code !== 0, `'${line}' went on, although those nodes run`);
  }
}

/** The machine dies, and will return with nothing of the cluster's files. */
async function reinstall(world: World, node: string): Promise<void> {
  await world.type(node, "systemctl -q disable corosync pacemaker");
  await world.powerOff(node);
  await world.erase(node, [
    "etc/corosync/{corosync.conf,authkey}",
    "etc/{pacemaker/authkey,{default,sysconfig}/sbd}",
    "var/lib/{pacemaker/cib,corosync,pcsd}/*",
  ]);
}

async function restore(world: World, node: string, desk: string): Promise<void> {
  await world.powerOn(node);
  await world.awaitPcsd(node, desk);
  await world.order(`pcs host auth ${desk} ${node} -u hacluster -p lab`, { node: desk });
  await world.order(`muster node restore ${node} --start`, { node: desk });
}

async function restoreBackup(world: World, node: string): Promise<void> {
  await world.powerOn(node);
  await world.awaitPcsd(node);
  await world.order("pcs config restore --local /lab/backup.tar.bz2", { node });
  await world.order("pcs cluster start", { node });
  await goOnAsAdvised(world, node);
}

export const BAD_NIGHT_EVENTS: Event[] = [
  {
    name: "node-restore",
    targets: MEMBERS,
    types: ["node restore"],
    harm: "breaks",
    outageS: FAILOVER_S,
    begin: (world, { node }) => reinstall(world, node),
    end: (world, { node }) => restore(world, node, world.desk(node)),
  },
  {
    name: "node-lost",
    targets: ["all-but-primary", "all-but-standby"],
    types: ["node lost"],
    ...NIGHT,
    // L141
    uncountedS: { database: 7 },
    async begin(world, { nodes }) {
      await Promise.all(nodes.map((node) => world.powerOff(node)));
      await sleepS(12);
      await goOnAsAdvised(world, survivorOf(world, nodes));
    },
    async end(world, { nodes }) {
      for (const node of nodes) await world.powerOn(node).then(() => sleepS(10));
    },
  },
  {
    name: "one-returns-from-power-cut",
    targets: ["all-but-standby", "all-but-primary"],
    types: ["node lost"],
    ...NIGHT,
    async begin(world, { nodes }) {
      const survivor = survivorOf(world, nodes);
      await Promise.all([survivor, ...nodes].map((node) => world.powerOff(node)));
      await world.powerOn(survivor);
      await goOnAsAdvised(world, survivor);
    },
    end: (world, { nodes }) => Promise.all(nodes.map((node) => world.powerOn(node))),
  },
  {
    // The services' own data are as the backup of each had them.
    name: "restore-backup",
    targets: ["all-but-primary"],
    types: ["pcs config backup", "pcs config restore", "node lost", "node restore"],
    ...NIGHT,
    async begin(world, { nodes }) {
      const [node, { members }] = [survivorOf(world, nodes), world.cluster];
      await world.order("pcs config backup /lab/backup --force", { node });
      const lose = (each: string): Promise<void> =>
        members.includes(each) ? reinstall(world, each) : world.powerOff(each);
      await Promise.all([node, ...nodes].map(lose));
      await restoreBackup(world, node);
    },
    async end(world, { nodes }) {
      const first = survivorOf(world, nodes);
      // A second event may have destroyed the first node again, and with it the only configuration.
      await world.powerOn(first);
      await world.awaitPcsd(first);
      if ((await world.run(first, "test -e /etc/corosync/corosync.conf")).code !== 0)
        await restoreBackup(world, first);
      for (const node of nodes)
        if (world.cluster.members.includes(node)) await restore(world, node, first);
        else await world.powerOn(node);
    },
  },
  {
    // By an administrator who takes a node's word that the others are gone.
    name: "node-lost-refused",
    targets: MEMBERS,
    types: ["node lost"],
    fits: ({ switchesOff, isStateless }) => !switchesOff && !isStateless,
    harm: "isolates",
    outageS: FAILOVER_S,
    begin: (world, { node }) => world.type(node, CLOSE_RING).then(() => goOnInVain(world)),
    end: (world, { node }) => world.type(node, OPEN_RING),
  },
  {
    // The same with the ring's cable. haproxy is stopped, because its address would move at once, and show the others.
    name: "node-lost-refused-without-cable",
    targets: MEMBERS,
    fits: ({ hasOwnRing }) => hasOwnRing === true,
    harm: "isolates",
    stopsServices: true,
    outageS: FAILOVER_S,
    // L141
    uncountedS: { database: 7 },
    lastsS: 45,
    async begin(world, { node }) {
      await world.order("muster stop haproxy --yes", { node });
      await world.lab("cut", node, "1");
      await goOnInVain(world);
    },
    async end(world, { node }) {
      await world.lab("heal", node, "1");
      await world.order("muster start haproxy --yes", { node: world.desk(node) });
    },
  },
  {
    // The same with the steps of pcs, when the other members are really dead.
    name: "go-on-alone",
    targets: ["primary", "standby"],
    types: ["pcs stonith confirm", "pcs quorum expected-votes"],
    fits: (cluster) => cluster.members.length > 2 && nodesOf(cluster).length === 3,
    stopsServices: true,
    outageS: 2 * FAILOVER_S,
    lastsS: 60,
    async begin(world, { node }) {
      const others = world.cluster.members.filter((each) => each !== node);
      await Promise.all(others.map((each) => world.powerOff(each)));
      await sleepS(25);
      const confirm = others.map((each) => `pcs stonith confirm ${each} --yes`);
      for (const line of [...confirm, "pcs quorum expected-votes 1", ...confirm])
        await world.order(line, { node, mayFail: true });
    },
    end: (world) => Promise.all(world.cluster.members.map((node) => world.powerOn(node))),
  },
];
