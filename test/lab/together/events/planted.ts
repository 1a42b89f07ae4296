/** Faults that muster cannot prevent or know. Each has to fail its question, or the judge is blind there. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { STATE } from "../../harness/machines.ts";
import { sleepS, type World } from "../world.ts";
import { type Event, FAILOVER_S, MOVE_S, type Target } from "./event.ts";

/** The client's own machine drops its requests. */
const blackHole =
  (verb: string): Event["begin"] =>
  (world, { service }) =>
    world.lab("net", "ip", "route", verb, "blackhole", world.addressOf(service)!);

const hideFor =
  (seconds: number): Event["begin"] =>
  async (world, target) => {
    await blackHole("add")(world, target);
    await sleepS(seconds);
    await blackHole("delete")(world, target);
  };

const SLOW = "/run/systemd/system/nginx.service.d";

async function onOthers(world: World, { node, service }: Target, line: string): Promise<void> {
  for (const other of world.nodesOf(service).filter((each) => each !== node))
    await world.must(other, `${line}; systemctl daemon-reload`);
}

export const PLANTED: (Event & { fails: number })[] = [
  {
    name: "planted-second-writer",
    fails: 1,
    targets: ["site"],
    outageS: MOVE_S,
    begin: (world, { other }) => world.must(other, "mount /dev/site /mnt; sleep 2; umount /mnt"),
  },
  {
    name: "planted-lost-write",
    fails: 1,
    targets: ["primary"],
    outageS: MOVE_S,
    begin: (world, { node }) =>
      world.must(
        node,
        "cd /; runuser -u postgres -- psql -c 'delete from written where n % 7 = 0'",
      ),
  },
  {
    name: "planted-slow-start",
    fails: 2,
    targets: ["site"],
    harm: "breaks",
    predictedAs: ({ node }) => [["node", node]],
    outageS: Infinity,
    async begin(world, target) {
      const slow = `mkdir -p ${SLOW}; printf '[Service]\\nExecStartPre=sleep 30\\n' >${SLOW}/slow.conf`;
      await onOthers(world, target, slow);
      await world.powerOff(target.node);
    },
    async end(world, target) {
      await onOthers(world, target, `rm -r ${SLOW}`);
      await world.powerOn(target.node);
    },
  },
  {
    name: "planted-reset",
    fails: 3,
    targets: ["standby"],
    outageS: FAILOVER_S,
    begin: async (_, { node }) =>
      writeFileSync(join(STATE, "fence", `${node}.watchdog`), "reset\n"),
  },
  { name: "planted-false-status", fails: 4, targets: ["web"], outageS: 40, begin: hideFor(25) },
  {
    name: "planted-false-exit-code",
    fails: 4,
    targets: ["web"],
    outageS: MOVE_S,
    begin: (world, { service, other }) =>
      world.order(`muster move ${service.id} ${other} --dry-run`, {
        isDone: () => world.holders(service).includes(other),
      }),
  },
  { name: "planted-uncounted-outage", fails: 5, targets: ["web"], outageS: 40, begin: hideFor(8) },
  {
    name: "planted-no-advice",
    fails: 6,
    targets: ["web"],
    outageS: MOVE_S,
    begin: blackHole("add"),
    end: blackHole("delete"),
  },
];
