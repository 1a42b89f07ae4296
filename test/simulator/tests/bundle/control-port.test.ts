/** A bundle as OpenStack has it: no address of its own, each replica is reached at a port of its host. */
import { expect, test } from "bun:test";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  expectUnharmed,
  fenced,
  pairs,
  service,
  setProperty,
  standby,
} from "../clusters.ts";

const ROLES = [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="11s" role="Unpromoted"',
];
const NOTIFIED = pairs("meta_attributes", "db-meta", { notify: "true", ordered: "true" });
const DB = service("db", ROLES, NOTIFIED).replace("Dummy", "Stateful");
const BOX = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1" network="host"/>
  <network control-port="3123"/>${DB}</bundle>`;
const WITH_ROLE =
  '<rsc_colocation id="with" rsc="vip" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>';

function atRest(): Site {
  const replicas = [0, 1].map((i) => ({
    name: `box-${i}`,
    container: `box-podman-${i}`,
    address: "",
  }));
  const cib = cibOf({ resources: BOX + service("vip"), constraints: WITH_ROLE });
  const site = new Site(1, cib, null, replicas);
  for (const guest of site.guests)
    Object.defineProperty(guest, "address", { get: () => site.world.where(guest.container)[0] });
  site.run(40_000);
  return site;
}

/** The host of the one promoted replica, which has the address too. */
function promotedHost({ world }: Site): string {
  const promoted = world.where("db").filter((node) => world.isPromoted(node, "db"));
  const hosts = promoted.flatMap((node) => world.where(node.replace("box", "box-podman")));
  expect([hosts.length, world.where("db").length, world.violations]).toEqual([1, 2, []]);
  expect(world.where("vip")).toEqual(hosts);
  return hosts[0]!;
}

test("a replica whose host goes into standby is reached at its next one", () => {
  const site = atRest();
  const host = promotedHost(site);
  standby(site, site.machine(host).nodeId);
  site.run(60_000);
  expect(promotedHost(site)).not.toBe(host);
  expectUnharmed(site);
}, 600_000);

test("so is one whose host dies", () => {
  const site = atRest();
  const host = promotedHost(site);
  site.machine(host).powerOff();
  site.run(120_000);
  promotedHost(site);
  expect(fenced(site)).toEqual([host]);
}, 600_000);

test("a restart of the whole cluster in maintenance finds each replica, and restarts none", () => {
  const site = atRest();
  const host = promotedHost(site);
  const stopped: string[] = [];
  site.world.listeners.push(({ action, resource }) => {
    // The address may be restarted, as the manual says: the role is unknown until the replica is connected.
    if (resource !== "vip" && (action === "stop" || action === "demote")) stopped.push(resource);
  });
  setProperty(site, "maintenance-mode", "true");
  for (const machine of site.machines) machine.shutDown();
  site.run(20_000);
  for (const machine of site.machines) machine.startAgain();
  site.run(60_000);
  setProperty(site, "maintenance-mode", "false");
  site.run(60_000);
  expect([promotedHost(site), stopped]).toEqual([host, []]);
  expectUnharmed(site);
}, 600_000);
