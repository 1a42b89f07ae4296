/**
 * All members lose each other for some seconds, as when a switch restarts, while an administrator is at work.
 * No side has quorum and no machine is broken: nobody may be fenced, and whichever CIB wins, all has to come right.
 */
import { crowd, meta, nvpair } from "../configuration.ts";
import type { Machine } from "../machine.ts";
import { PROMOTABLE, parameter, place, SERVICES } from "./configuration.ts";
import { ask, enableAll, modify, setMaintenance, setMeta, setMigratable } from "./faults.ts";
import { recovers } from "./run.ts";
import { Site } from "./site.ts";

const GAPS_MS = [0, 50, 300, 1_000, 3_000];
const SPLITS_MS = [1_500, 3_000, 8_000, 20_000];
const AFTERMATH_MS = 100_000;

function setBundleRole(site: Site, role: string): void {
  modify(site, "resources", `<bundle id="box">${meta("box", { "target-role": role })}</bundle>`);
}

function setStandby(site: Site, { nodeId }: Machine, value: string): void {
  modify(
    site,
    "nodes",
    `<node id="${nodeId}">${parameter(`node-${nodeId}`, "standby", value)}</node>`,
  );
}

function undoAll(site: Site): void {
  for (const member of site.machines) setStandby(site, member, "off");
  enableAll(site);
  setBundleRole(site, "Started");
  for (const remote of site.remotes) remote.powerOn();
}

function move(site: Site, resource: string): void {
  modify(site, "constraints", place(resource, site.random.pick(site.machines).name));
}

const CHORES: Record<string, (site: Site) => void> = {
  "stop-daemon": (site) => site.remotes[0]!.step({ type: "stop" }),
  "disable-connection": (site) => setMeta(site, "far1", { "target-role": "Stopped" }),
  "disable-guest": (site) => setMeta(site, "vm", { "target-role": "Stopped" }),
  "disable-bundle": (site) => setBundleRole(site, "Stopped"),
  "move-connection": (site) => move(site, "far1"),
  "move-guest": (site) => move(site, "vm"),
  standby: (site) => setStandby(site, site.random.pick(site.machines), "on"),
  "kill-service"(site) {
    const { id, home } = site.random.pick(SERVICES);
    site.world.kill(home, id);
  },
  "kill-guest-daemon": (site) => site.random.pick(site.guests).machine.killDaemon(),
  maintenance: (site) => setMaintenance(site, true),
  refresh: (site) => ask(site, "reprobe", {}),
  undo: undoAll,
};

/** What went wrong stands in `world.violations`. */
export function simulateHiccups(seed: number, rounds: number): Site {
  const site = new Site(seed);
  const { random } = site;
  site.run(20_000);
  const policy = nvpair("options", "no-quorum-policy", random.pick(["stop", "freeze", "demote"]));
  modify(site, "crm_config", `<cluster_property_set id="options">${policy}</cluster_property_set>`);
  // The side on which most has happened wins.
  const busy = crowd(random.pick([1, 12]), random.pick(site.machines).name);
  modify(site, "configuration", `<configuration>${busy}</configuration>`);
  setMigratable(site, random.pick([true, false]));
  recovers(site, "the start");
  for (let i = 0; i < rounds && site.world.violations.length === 0; i++) {
    hiccup(site);
    for (const { target } of site.fenced) site.wrong(`${target} was fenced`);
    site.world.clearScripts();
    undoAll(site);
    // A daemon that was asked to stop may be let go only when the maintenance ends.
    site.run(10_000);
    undoAll(site);
    recovers(site, "the split");
  }
  return site;
}

function hiccup(site: Site): void {
  const { random, world } = site;
  const resources = [...SERVICES.map(({ id }) => id), "vm", PROMOTABLE];
  for (let i = 0; i < 4; i++) {
    const action = random.pick(["start", "stop", "stop", "demote", "migrate_to"]);
    world.script(`*/${random.pick(resources)}/${action}`, { takesMs: random.pick([2_000, 6_000]) });
  }
  const work = (most: number): void => {
    for (let left = random.between(0, most); left > 0; left--) {
      const [name, chore] = random.pick(Object.entries(CHORES));
      site.note("-", "FAULT", name);
      chore(site);
      site.run(random.pick(GAPS_MS));
    }
  };
  work(3);
  const splitMs = random.pick(SPLITS_MS);
  site.note("-", "FAULT", `all members are split for ${splitMs} ms`);
  site.ring.partition(site.machines.map(({ nodeId }) => [nodeId]));
  site.queue.after(splitMs, () => site.ring.heal());
  site.run(random.pick(GAPS_MS));
  work(1);
  site.run(AFTERMATH_MS);
}
