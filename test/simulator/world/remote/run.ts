/** Bursts of random faults on a {@link Site}; after each, all has to come right. */
import { GUESTS, MEMBERS, PROMOTABLE, REMOTES, remoteCib, SERVICES } from "./configuration.ts";
import {
  ambush,
  enableAll,
  FAULTS,
  goUnnoticed,
  hurts,
  interrupt,
  OF_MEMBER,
  setMigratable,
} from "./faults.ts";
import { Site } from "./site.ts";

const GAPS_MS = [10, 60, 300, 2_000, 10_000];
/** Longer than any fault lasts. */
const AFTERMATH_MS = 100_000;
const RECOVERY_MS = 400_000;
/** Every monitor runs within this time. */
const ROUND_MS = 12_000;
/** With such seeds a remote node is off when the cluster starts, and is fenced before it has a state. */
const ABSENT_EVERY = 7;

/** What went wrong stands in `world.violations`. */
export function simulateRemotes(seed: number, bursts: number): Site {
  const site = new Site(seed, remoteCib(MEMBERS, seed % 4 === 0 ? "30s" : "0", seed % 3 === 2));
  site.world.agentsReload = true;
  const absent = seed % ABSENT_EVERY === 0 ? site.remotes.slice(0, 1) : [];
  for (const remote of absent) {
    remote.hurt = true;
    remote.powerOff();
  }
  recovers(site, "the start");
  for (const remote of absent) remote.hurt = false;
  for (let i = 0; i < bursts && site.world.violations.length === 0; i++) {
    site.undisturbed = site.random.pick([true, false]);
    if (site.undisturbed) setMigratable(site, true);
    site.run(1_000);
    burst(site);
    repair(site);
    if (!recovers(site, "the faults")) break;
    for (const outpost of site.outposts) outpost.hurt = false;
    site.undisturbed = false;
    // Shows whether the monitors have outlived it all.
    for (const { id, home } of SERVICES) site.world.kill(home, id);
    recovers(site, "the death of all services");
  }
  const dropped = site.log.find((line) => line.includes("Dropped a message"));
  if (dropped !== undefined) site.wrong(dropped);
  return site;
}

export function burst(site: Site): void {
  const { random } = site;
  const victims = { member: random.pick(site.machines), outpost: random.pick(site.outposts) };
  const names: string[] = [];
  const { fencingMs } = site;
  const faults = Array.from({ length: random.between(1, 3) }, () => random.pick(FAULTS));
  // It matters only beside another fault.
  if (random.between(0, 3) === 0) faults.unshift(["interrupt", interrupt]);
  for (const [name, fault] of faults) {
    const { member, outpost } = victims;
    site.note("-", "FAULT", `${name}: ${member.name}, ${outpost.name} (${outpost.dialect})`);
    names.push(name);
    site.membersWell = !names.some((each) => each in OF_MEMBER);
    site.undisturbed &&= goUnnoticed(names);
    outpost.hurt ||= hurts(names);
    if (name in OF_MEMBER && random.between(0, 2) === 0) ambush(site, victims);
    fault(site, victims);
    site.run(random.between(0, random.pick(GAPS_MS)));
  }
  site.run(AFTERMATH_MS);
  site.fencingMs = fencingMs;
}

/** As an administrator would. Remote nodes need no cleanup; a guest that failed to start does. */
function repair(site: Site): void {
  revive(site);
  for (const resource of GUESTS.flatMap(({ name, container }) => [name, container]))
    site.call("node1", "attributeClearFailures", { resource });
}

/** Ends all faults, and starts what they have stopped. */
export function revive(site: Site): void {
  site.world.clearScripts();
  site.leaving = null;
  for (const machine of [...site.machines, ...site.remotes]) machine.powerOn();
  for (const machine of site.machines) machine.startAgain();
  site.runUntil(() => site.settled(), RECOVERY_MS, 1_000);
  // A daemon that was asked to stop may have been let go only now.
  for (const remote of site.remotes) remote.powerOn();
  enableAll(site);
}

export function recovers(site: Site, after: string): boolean {
  let wrong = "";
  const isWell = (): boolean => {
    site.promoted.clear();
    site.run(ROUND_MS);
    wrong = amiss(site).join(", ");
    return wrong === "";
  };
  for (let waitedMs = 0; waitedMs < RECOVERY_MS; waitedMs += ROUND_MS) if (isWell()) return true;
  site.wrong(`after ${after}: ${wrong}`);
  return false;
}

function amiss(site: Site): string[] {
  const { world, promoted } = site;
  const astray = SERVICES.filter(({ id, home }) => world.where(id).join() !== home);
  const found = astray.map(({ id }) => `${id} runs on [${world.where(id)}]`);
  if (world.where(PROMOTABLE).length !== 2) found.push("a replica is missing");
  if (promoted.size !== 1) found.push(`${promoted.size} are promoted`);
  if (!site.settled()) found.push("the cluster does not rest");
  if (isBarred(site)) found.push("a member may not connect to a remote node");
  return found;
}

/** A start that failed there is not forgotten yet. */
function isBarred({ machines }: Site): boolean {
  const counts = new Set(REMOTES.map((name) => `fail-count-${name}#start_0`));
  const pairs = machines[0]!.node?.cib.descendants("nvpair") ?? [];
  return pairs.some((pair) => counts.has(pair.get("name") ?? ""));
}
