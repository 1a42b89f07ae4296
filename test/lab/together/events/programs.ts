/** What happens to the programs on a machine: to the cluster's own, and to those of the services. */
import { UNHARMED_S } from "../judge/expectations.ts";
import { sleepS, type World } from "../world.ts";
import { type Event, FAILOVER_S, MEMBERS, MOVE_S, PROGRAMS, type Target } from "./event.ts";

/** A single copy that may only be busy is left alone for 65 s, and its stop can then take 90 s. */
const HANG_S = 190;
/** A monitor that runs every ten seconds, and a restart. */
const CRASH_S = 10 + MOVE_S;

const typing =
  (line: (target: Target) => string): Event["begin"] =>
  (world, target) =>
    world.type(target.node, line(target));

function edit(world: World, { node, service }: Target, kind: "good" | "typo"): Promise<unknown> {
  const { file, [kind]: line } = service.settings!;
  return world.type(node, `echo '${line}' >>${file}`);
}

/** On each node by hand, so that the next sequence does not depend on a sync. */
async function takeBack(world: World, { service }: Target): Promise<void> {
  const { file, good, typo } = service.settings!;
  for (const node of world.nodesOf(service))
    await world.run(node, `sed -i '/^${good}$/d; /^${typo}$/d' ${file}`);
}

const sync = (world: World, { node, service }: Target, mayFail: boolean): Promise<unknown> =>
  world.order(`muster sync ${service.id} --yes`, { node, mayFail });

const WITH_SETTINGS = ["site", "web"];

export const PROGRAM_EVENTS: Event[] = [
  {
    name: "kill-engine",
    targets: MEMBERS,
    harm: "breaks",
    outageS: FAILOVER_S,
    begin: typing(() => "systemctl kill --kill-whom=main --signal=KILL pacemaker"),
  },
  {
    name: "restart-engine",
    targets: MEMBERS,
    outageS: MOVE_S,
    begin: (world, { node }) => world.order("systemctl restart pacemaker", { node }),
  },
  {
    name: "kill-ring",
    targets: MEMBERS,
    harm: "breaks",
    outageS: FAILOVER_S,
    begin: typing(() => "systemctl kill --kill-whom=main --signal=KILL corosync"),
  },
  {
    name: "kill-service",
    targets: PROGRAMS,
    outageS: CRASH_S,
    begin: typing(({ service }) => service.signal!("KILL")),
  },
  {
    name: "hang-service",
    targets: ["web", "primary", "site"],
    outageS: HANG_S,
    begin: typing(({ service }) => service.signal!("STOP")),
    end: typing(({ service }) => service.signal!("CONT")),
  },
  {
    name: "lose-address",
    targets: PROGRAMS,
    outageS: CRASH_S,
    begin: (world, { node, service }) =>
      world.type(node, `ip address flush to ${world.addressOf(service)}/32`),
  },
  {
    name: "broken-setting",
    targets: WITH_SETTINGS,
    outageS: FAILOVER_S,
    async begin(world, target) {
      await edit(world, target, "typo");
      await world.type(target.node, target.service.signal!("KILL"));
    },
    end: takeBack,
  },
  {
    name: "sync",
    targets: WITH_SETTINGS,
    types: ["sync"],
    outageS: MOVE_S,
    lastsS: 0,
    begin: (world, target) => edit(world, target, "good").then(() => sync(world, target, false)),
    end: takeBack,
  },
  {
    // A restart shows whether the other nodes can still run the service.
    name: "sync-typo",
    targets: WITH_SETTINGS,
    types: ["sync"],
    outageS: FAILOVER_S + UNHARMED_S,
    async begin(world, target) {
      await edit(world, target, "typo");
      await sync(world, target, true);
      await world.type(target.node, target.service.signal!("KILL"));
      await sleepS(UNHARMED_S);
    },
    end: takeBack,
  },
];
