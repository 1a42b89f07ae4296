/** A site whose failed stops block: its configuration, what can be done to it, and its repair. */
import { meta, monitor, nvpair, primitive } from "../configuration.ts";
import { MEMBERS, PROMOTABLE, place, REMOTES, remoteCib, SERVICES } from "./configuration.ts";
import { ask, modify, setMeta } from "./faults.ts";
import { recovers, revive } from "./run.ts";
import type { Site } from "./site.ts";

/** A promotable clone on members and remote nodes. */
const LEDGER = "ledger";
const HOSTS = [...MEMBERS, ...REMOTES];
const BLOCKING = SERVICES.filter(({ id }) => id.endsWith("-b"));
const SPOILABLE = [LEDGER, PROMOTABLE, ...BLOCKING.map(({ id }) => id)];
/** Nothing is done to these. */
export const BYSTANDERS = REMOTES.map((name) => `${name}-a`);
export const QUIET_MS = 30_000;

function blockingStop(id: string): string {
  return `<op id="${id}-stop" name="stop" interval="0" on-fail="block"/>`;
}

/** With `nested`, a replica runs on a remote node. */
export function blockingCib(nested: boolean): string {
  const roles = monitor(LEDGER, "7s", "Promoted") + monitor(LEDGER, "11s", "Unpromoted");
  const ledger = primitive(LEDGER, roles, "", "Stateful");
  const clone = `<clone id="ledgers">${meta("ledgers", { promotable: "true" })}${ledger}</clone>`;
  const ban = '<rsc_location id="no-ledger" rsc="ledgers" node="guest" score="-INFINITY"/>';
  let cib = remoteCib(MEMBERS, "0")
    .replace("</resources>", `${clone}</resources>`)
    .replace("</constraints>", `${ban}</constraints>`);
  if (nested) cib = cib.replace(/(rsc="box" node="far2" score=)"-INFINITY"/, '$1"1000"');
  for (const id of SPOILABLE) cib = cib.replace(`<op id="${id}-`, `${blockingStop(id)}$&`);
  return cib;
}

function setNode(site: Site, name: string, attribute: string, value: string): void {
  const at = MEMBERS.indexOf(name);
  const node = at < 0 ? `id="${name}" type="remote"` : `id="${at + 1}"`;
  const set = `<instance_attributes id="set-${name}">${nvpair(name, attribute, value)}</instance_attributes>`;
  modify(site, "nodes", `<nodes><node ${node} uname="${name}">${set}</node></nodes>`);
}

function moveRole(site: Site, id: string, node: string): void {
  const role = `<rsc_location id="role-${id}" rsc="${id}" role="Promoted" node="${node}" score="5000"/>`;
  modify(site, "constraints", `<constraints>${role}</constraints>`);
}

/** Makes the operation fail where the resource runs, or is promoted. */
function spoil(site: Site, id: string, action: string): void {
  const { random, world } = site;
  const nodes = world.where(id);
  if (nodes.length === 0) return;
  const node = random.pick([random.pick(nodes), ...nodes.filter((at) => world.isPromoted(at, id))]);
  world.script(`${node}/${id}/stop`, { rc: 1 });
  world.script(`${node}/${id}/${action}`, random.pick([{ rc: 1 }, { takesMs: 999_000 }]));
}

function moveRoles(site: Site): void {
  moveRole(site, "ledgers", site.random.pick(HOSTS));
  moveRole(site, "box", site.random.pick(["box-0", "box-1"]));
}

export const STEPS: Record<string, (site: Site) => void> = {
  "spoil-service": (site) => spoil(site, site.random.pick(BLOCKING).id, "monitor"),
  "spoil-instance"(site) {
    const { random } = site;
    spoil(site, random.pick([LEDGER, PROMOTABLE]), random.pick(["monitor", "demote", "stop"]));
  },
  "move-roles": moveRoles,
  "spoil-switchover"(site) {
    spoil(site, site.random.pick([LEDGER, PROMOTABLE]), "demote");
    moveRoles(site);
  },
  unmanage(site) {
    const id = site.random.pick(SPOILABLE);
    setMeta(site, id, { "is-managed": "false" });
  },
  refresh: (site) => ask(site, "reprobe", { node: site.random.pick([...HOSTS, "box-0"]) }),
  "move-connection"(site) {
    modify(site, "constraints", place(site.random.pick(REMOTES), site.random.pick(MEMBERS)));
  },
  "move-service"(site) {
    modify(site, "constraints", place(site.random.pick(BLOCKING).id, site.random.pick(HOSTS)));
  },
  "stop-migrations"(site) {
    setMeta(site, site.random.pick(REMOTES), { "allow-migrate": "false" });
  },
  maintenance: (site) => setNode(site, site.random.pick(HOSTS), "maintenance", "true"),
  "end-maintenance"(site) {
    for (const name of HOSTS) setNode(site, name, "maintenance", "false");
  },
  // Two members stay, so that connections and replicas have a place.
  standby: (site) => setNode(site, MEMBERS[0]!, "standby", site.random.pick(["on", "on", "off"])),
  "clone-max"(site) {
    const input = meta("ledgers", { "clone-max": String(site.random.between(2, 5)) });
    modify(site, "resources", `<clone id="ledgers">${input}</clone>`);
  },
};

/** The role goes to a remote node, where its instance then fails whatever it is asked. */
export function spoilPromoted(site: Site): void {
  const node = site.random.pick(REMOTES);
  moveRole(site, "ledgers", node);
  site.run(QUIET_MS);
  for (const action of ["monitor", "demote", "stop"])
    site.world.script(`${node}/${LEDGER}/${action}`, { rc: 1 });
}

export function bringUp(site: Site): void {
  site.world.clones.add(LEDGER);
  site.run(20_000);
  for (const name of HOSTS) setNode(site, name, `master-${LEDGER}`, "10");
  recovers(site, "the start");
}

export function tidyUp(site: Site): void {
  const { world } = site;
  site.note("-", "FAULT", "none any more");
  revive(site);
  for (const name of HOSTS)
    for (const attribute of ["maintenance", "standby"]) setNode(site, name, attribute, "false");
  for (const id of REMOTES) setMeta(site, id, { "allow-migrate": "true" });
  for (const id of SPOILABLE) setMeta(site, id, { "is-managed": "true" });
  for (const { id, home } of BLOCKING) modify(site, "constraints", place(id, home));
  site.run(QUIET_MS);
  ask(site, "attributeClearFailures", {});
  ask(site, "reprobe", {});
  recovers(site, "the cleanup");
  const promoted = world.where(LEDGER).filter((node) => world.isPromoted(node, LEDGER));
  if (promoted.length !== 1) site.wrong(`after the cleanup ${LEDGER} is promoted on [${promoted}]`);
}
