/**
 * Things fail while the cluster waits for a slow start, and their `failure-timeout` ends before it.
 * The next decision meets only expired failures. Nobody cleans up, and all has to come right.
 */
import { meta } from "../configuration.ts";
import { PROMOTABLE, place, REMOTES, SERVICES } from "./configuration.ts";
import { modify, setMeta, setMigratable } from "./faults.ts";
import { burst, recovers, revive } from "./run.ts";
import { Site } from "./site.ts";

const SLOW = "slow";
const SLOW_START_MS = 90_000;
const TIMEOUTS = ["20s", "40s", "80s"];
const IDS = SERVICES.map(({ id }) => id);

function failOnce(site: Site, resource: string, action: string): void {
  site.world.script(`*/${resource}/${action}`, { rc: 1 });
  site.queue.after(15_000, () => site.world.script(`*/${resource}/${action}`, null));
}

/** Each gives the place that a resource is to go to when the slow start begins, if any. */
const FAILURES: Record<string, (site: Site) => string> = {
  monitor(site) {
    failOnce(site, site.random.pick([...IDS, "vm", PROMOTABLE, "box-podman-0"]), "monitor");
    return "";
  },
  death(site) {
    const id = site.random.pick([...IDS, PROMOTABLE]);
    for (const node of site.world.where(id)) site.world.kill(node, id);
    return "";
  },
  stop(site) {
    const { id, home } = site.random.pick(SERVICES);
    site.outposts.find(({ name }) => name === home)!.hurt = true;
    site.world.script(`*/${id}/stop`, { takesMs: SLOW_START_MS });
    site.queue.after(15_000, () => site.world.script(`*/${id}/stop`, null));
    return place(id, site.random.pick(site.machines).name);
  },
  "guest-move"(site) {
    failOnce(site, "vm", site.random.pick(["start", "migrate_to", "migrate_from"]));
    return place("vm", site.random.pick(site.machines).name);
  },
  "service-move"(site) {
    const id = site.random.pick(IDS);
    failOnce(site, id, "start");
    return place(id, site.random.pick([...REMOTES, "guest"]));
  },
  handover(site) {
    const [remote, { name }] = [site.random.pick(site.remotes), site.random.pick(site.machines)];
    site.queue.after(SLOW_START_MS + 10_000, () => remote.distrusted.clear());
    remote.distrusted.add(name);
    return place(remote.name, name);
  },
  promotion(site) {
    failOnce(site, PROMOTABLE, site.random.pick(["promote", "demote"]));
    site.random.pick(site.guests.slice(1)).machine.setAttribute(`master-${PROMOTABLE}`, "1000");
    return "";
  },
};

/** What went wrong stands in `world.violations`. */
export function simulateExpiries(seed: number, rounds: number): Site {
  const site = new Site(seed);
  const { random } = site;
  site.run(20_000);
  const defaults = meta("expiry", { "failure-timeout": random.pick(TIMEOUTS) });
  const slow =
    `<primitive id="${SLOW}" class="ocf" provider="pacemaker" type="Dummy">${meta(SLOW, { "target-role": "Stopped" })}` +
    `<operations><op id="${SLOW}-start" name="start" interval="0" timeout="120s"/></operations></primitive>`;
  modify(
    site,
    "configuration",
    `<configuration><resources>${slow}</resources><rsc_defaults>${defaults}</rsc_defaults></configuration>`,
  );
  setMigratable(site, random.pick([true, false]));
  recovers(site, "the start");
  for (let i = 0; i < rounds && site.world.violations.length === 0; i++) {
    failBehindSlowStart(site);
    revive(site);
    setMeta(site, SLOW, { "target-role": "Stopped" });
    for (const { id, home } of SERVICES) modify(site, "constraints", place(id, home));
    recovers(site, "the failures have expired");
    for (const outpost of site.outposts) outpost.hurt = false;
  }
  return site;
}

function failBehindSlowStart(site: Site): void {
  const { random } = site;
  site.world.script(`*/${SLOW}/start`, { takesMs: SLOW_START_MS });
  const [name, failure] = random.pick(Object.entries(FAILURES));
  site.note("-", "FAULT", name);
  const start = `<primitive id="${SLOW}">${meta(SLOW, { "target-role": "Started" })}</primitive>`;
  const constraints = place(SLOW, random.pick(site.machines).name) + failure(site);
  modify(
    site,
    "configuration",
    `<configuration><resources>${start}</resources><constraints>${constraints}</constraints></configuration>`,
  );
  site.run(random.pick([500, 16_000, SLOW_START_MS]));
  // A start on a member that the node refuses gets it fenced, as the manual says.
  if (name !== "handover" && random.pick([true, false])) burst(site);
  site.run(SLOW_START_MS);
}
