import type { LocalCommand } from "../../../../internal/engine/node/mod.ts";
import { meta, nvpair } from "../configuration.ts";
import type { Machine } from "../machine.ts";
import { RELOADABLE } from "../world.ts";
import { PROMOTABLE, parameter, place, REMOTES, SERVICES } from "./configuration.ts";
import type { RemoteMachine } from "./machine.ts";
import type { Site } from "./site.ts";

/** Whom a burst of faults is aimed at. One member, so that quorum stays. */
export interface Victims {
  member: Machine;
  outpost: RemoteMachine;
}

type Fault = (site: Site, victims: Victims) => void;

/** Longer than a member is frozen or split off. */
const SLOW_FENCING_MS = 15_000;

export function ask(site: Site, command: LocalCommand, body: object): void {
  const up = site.machines.filter(({ engine }) => engine !== null);
  if (up.length > 0) site.random.pick(up).request(command, body, () => {});
}

export function modify(site: Site, scope: string, input: string): void {
  ask(site, "cib", { operation: "modify", scope, input, allowCreate: true });
}

export function setMeta(site: Site, resource: string, values: Record<string, string>): void {
  const input = `<primitive id="${resource}">${meta(resource, values)}</primitive>`;
  ask(site, "cib", { operation: "modify", scope: "resources", input });
}

export function setMigratable(site: Site, on: boolean): void {
  setMeta(site, "vm", { "allow-migrate": String(on) });
}

export function setMaintenance(site: Site, on: boolean): void {
  const input = `<cluster_property_set id="options">${nvpair("options", "maintenance-mode", String(on))}</cluster_property_set>`;
  modify(site, "crm_config", input);
}

/** Takes back what faults have set. */
export function enableAll(site: Site): void {
  setMaintenance(site, false);
  for (const id of [...REMOTES, "vm"]) setMeta(site, id, { "target-role": "Started" });
}

function cutFor(site: Site, outpost: RemoteMachine, ms: number): void {
  outpost.cut = true;
  site.queue.after(ms, () => {
    outpost.cut = false;
  });
}

function restartDaemon(site: Site, outpost: RemoteMachine, afterMs: number): void {
  site.queue.after(afterMs, () => outpost.powered && outpost.powerOn());
}

/** For a while transitions are aborted at each operation, or at every other. */
export function interrupt(site: Site): void {
  const untilMs = site.elapsedMs + 20_000;
  const odds = site.random.pick([[true], [true, false]]);
  site.interrupts = () => site.elapsedMs < untilMs && site.random.pick(odds);
}

export const OF_MEMBER: Record<string, Fault> = {
  "kill-engine"(_, { member }) {
    member.killEngine();
    member.respawn();
  },
  "kill-member": (_, { member }) => member.powerOff(),
  "stop-member"(site, { member }) {
    site.leaving = member;
    // The guest may be half-way through its migration to here.
    if (site.world.where("vm").includes(member.name) && !site.settled()) site.undisturbed = false;
    member.shutDown();
  },
  "freeze-member"(site, { member }) {
    member.pause();
    site.queue.after(site.random.between(500, 10_000), () => member.resume());
  },
  "split-member"(site, { member }) {
    const others = site.machines.filter((each) => each !== member);
    site.ring.partition([[member.nodeId], others.map(({ nodeId }) => nodeId)]);
    site.queue.after(site.random.between(500, 10_000), () => site.ring.heal());
  },
};

/** None of these alone is a reason to fence a remote node. */
const HARMLESS: Record<string, Fault> = {
  "move-connection"(site) {
    const input = place(site.random.pick(REMOTES), site.random.pick(site.machines).name);
    ask(site, "cib", { operation: "modify", scope: "constraints", input });
  },
  "move-guest"(site) {
    const { random, world } = site;
    for (const step of ["to", "from"])
      world.script(`*/vm/migrate_${step}`, { takesMs: random.pick([50, 3_000]) });
    if (!site.undisturbed) setMigratable(site, random.pick([true, true, false]));
    const input = place("vm", random.pick(site.machines).name);
    modify(site, "constraints", input);
  },
  disable(site, { outpost }) {
    setMeta(site, REMOTES.includes(outpost.name) ? outpost.name : "vm", {
      "target-role": "Stopped",
    });
    site.queue.after(site.random.between(10, 20_000), () => enableAll(site));
  },
  maintenance(site) {
    setMaintenance(site, true);
    site.queue.after(site.random.between(10, 40_000), () => enableAll(site));
  },
  "refresh-connection"(site, { member, outpost }) {
    ask(site, "historyDelete", { node: member.name, resource: outpost.name });
  },
  hiccup: (site, { outpost }) => cutFor(site, outpost, site.random.between(500, 4_000)),
  "kill-service"({ world, random }, { outpost }) {
    world.kill(outpost.name, random.pick(["", ...world.activeOn(outpost.name)]));
  },
  "slow-agents"({ world, random }) {
    for (const { id } of SERVICES)
      world.script(`*/${id}/${random.pick(["start", "stop"])}`, { takesMs: 4_000 });
  },
  reload(site) {
    const id = site.random.pick([PROMOTABLE, ...SERVICES.map((each) => each.id)]);
    const input = `<primitive id="${id}">${parameter(id, RELOADABLE, String(site.log.length))}</primitive>`;
    ask(site, "cib", { operation: "modify", scope: "resources", input });
  },
  "move-promoted"({ guests, random, world }) {
    world.script(`*/${PROMOTABLE}/${random.pick(["demote", "promote"])}`, { takesMs: 4_000 });
    const replicas = guests.filter(({ name }) => name !== "guest");
    random.pick(replicas).machine.setAttribute(`master-${PROMOTABLE}`, "1000");
  },
  refresh: (site, { outpost }) => ask(site, "reprobe", { node: outpost.name }),
  "refresh-all": (site) => ask(site, "reprobe", {}),
};

const HARMFUL: Record<string, Fault> = {
  "kill-daemon"(site, { outpost }) {
    outpost.killDaemon();
    restartDaemon(site, outpost, 200);
  },
  "stop-daemon"(site, { outpost }) {
    outpost.step({ type: "stop" });
    restartDaemon(site, outpost, site.random.between(20_000, 90_000));
  },
  "power-off": (_, { outpost }) => outpost.powerOff(),
  cut: (site, { outpost }) => cutFor(site, outpost, site.random.between(15_000, 60_000)),
};

/** Lets the next fault hit in the middle of a move, and its member return before it is fenced. */
export function ambush(site: Site, victims: Victims): void {
  const { random, log } = site;
  const [since, operations] = [log.length, random.between(1, 6)];
  site.fencingMs = SLOW_FENCING_MS;
  HARMLESS[random.pick(["move-guest", "move-connection"])]!(site, victims);
  const begun = (): string[] => log.slice(since).filter((line) => line.includes("Initiating"));
  site.runUntil(() => begun().length >= operations, 4_000, 1);
  site.run(random.pick([0, 1, 2, 3, 4, 6, 30]));
}

export const FAULTS = Object.entries({ ...OF_MEMBER, ...HARMLESS, ...HARMFUL });

/** Whether these faults together are a reason to fence a node. No other member may make a disabled connection. */
export function hurts(names: string[]): boolean {
  return names.some((name) => name in HARMFUL || (name in OF_MEMBER && names.includes("disable")));
}

const NOTICED = ["disable", "kill-service", "kill-member", "freeze-member", "split-member"];

/**
 * Whether services, and a guest that can migrate, have to run on through these faults. A member that
 * stops in maintenance leaves its resources behind, and is fenced afterwards.
 */
export function goUnnoticed(names: string[]): boolean {
  if (names.includes("maintenance") && names.includes("stop-member")) return false;
  return !names.some((name) => name in HARMFUL || NOTICED.includes(name));
}
