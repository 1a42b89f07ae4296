/** The cluster does not know what runs in a guest. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, deeds, pairs, prefer, service, setMeta, setProperty, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
/** Longer than the machine's stop. */
const STEP_MS = 20_000;
const STORAGE_FIRST = `<rsc_order id="o" first="disk" then="vm"/>
  <rsc_location id="host-only" rsc="disk" node="guest" score="-INFINITY"/>`;

function guestSite(storage = ""): Site {
  const resources = `${storage}${service("app")}
    ${service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))}
    <clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}
    ${service("db").replace("Dummy", "Stateful")}</clone>`;
  const constraints = `${place("app", "guest")}${place("vm", "node2")}
    <rsc_location id="p" rsc="dbs" role="Promoted" node="guest" score="1000"/>`;
  const score = pairs("instance_attributes", "n3", { "master-db": "5" });
  const cib = cibOf({ resources, constraints: constraints + (storage && STORAGE_FIRST) });
  const site = new Site(1, cib.replace('uname="node3"/>', `uname="node3">${score}</node>`));
  site.world.clones.add("mount");
  settle(site);
  site.world.script("node2/vm/stop", { takesMs: 8_000 });
  return site;
}

/** The services are banned from the guest meanwhile. */
function restartInMaintenance(site: Site): void {
  setProperty(site, "maintenance-mode", "true");
  for (const machine of site.machines) machine.shutDown();
  site.run(30_000);
  for (const machine of site.machines) machine.startAgain();
  site.run(40_000);
  const input = '<rsc_location id="out" rsc-pattern="^(app|dbs)$" node="guest" score="-INFINITY"/>';
  site.cib("node1", { operation: "create", scope: "constraints", input });
}

function expectOnce(site: Site): void {
  site.run(200_000);
  expect([site.world.where("app").length, site.world.violations]).toEqual([1, []]);
}

test.each([
  ["disabled", { "target-role": "Stopped" }, "node2"],
  ["left where it is", { "target-role": "Started" }, "node2"],
  ["moved", { "allow-migrate": "false" }, "node1"],
  ["migrated", { "allow-migrate": "true" }, "node1"],
])(
  "the cluster is restarted in maintenance, the services are banned and the machine is %s",
  (_, meta, host) => {
    const site = guestSite();
    restartInMaintenance(site);
    setMeta(site, "vm", meta, STEP_MS);
    prefer(site, "vm", host);
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "a forgotten service is not recovered from a probe that fails elsewhere",
  () => {
    const site = guestSite();
    setMeta(site, "vm", { "is-managed": "false" }, STEP_MS);
    setProperty(site, "transition-delay", "1s");
    site.world.script("node3/app/monitor", { rc: 1 });
    site.call("node1", "reprobe", {});
    site.run(300);
    Object.assign(site.outposts.find(({ name }) => name === "guest")!, { hurt: true }).killDaemon();
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "a forgotten service is free for good once the machine has been stopped",
  () => {
    const site = guestSite();
    setProperty(site, "transition-delay", "1s");
    site.call("node1", "reprobe", { node: "guest" });
    setMeta(site, "vm", { "target-role": "Stopped" }, STEP_MS);
    setMeta(site, "vm", { "is-managed": "false" }, STEP_MS);
    site.world.arrive("node2", "vm", site.queue.nowMs);
    site.call("node1", "historyDelete", { node: "node2", resource: "vm" });
    for (const role of ["Stopped", "Started"])
      setMeta(site, "app", { "target-role": role }, STEP_MS);
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "without fencing, the service of an unmanaged guest is recovered when the host dies",
  () => {
    const site = guestSite();
    setProperty(site, "stonith-enabled", "false");
    setMeta(site, "vm", { "is-managed": "false" }, STEP_MS);
    site.machine("node2").powerOff();
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "after such a restart, the machine stops because its storage does",
  () => {
    const site = guestSite(service("disk"));
    restartInMaintenance(site);
    setMeta(site, "disk", { "target-role": "Stopped" }, STEP_MS);
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "after such a restart, the machine migrates to where its storage has yet to start",
  () => {
    const site = guestSite(`<clone id="disk">${service("mount")}</clone>`);
    setMeta(site, "vm", { "allow-migrate": "true" }, STEP_MS);
    site.world.kill("node1", "mount");
    restartInMaintenance(site);
    prefer(site, "vm", "node1");
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
    expect([site.world.where("vm"), site.world.where("mount").length]).toEqual([["node1"], 3]);
  },
  LIMIT_MS,
);

test(
  "after such a restart, the machine is not probed yet when the maintenance ends",
  () => {
    const site = guestSite();
    restartInMaintenance(site);
    setProperty(site, "transition-delay", "1s");
    site.call("node1", "historyDelete", { node: "node2", resource: "vm" });
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
  },
  LIMIT_MS,
);

test.each([false, true])(
  "after such a restart, another guest is ordered after the clone (machine refreshed: %p)",
  (refreshed) => {
    const site = guestSite();
    restartInMaintenance(site);
    const other = service(
      "vm2",
      [],
      pairs("meta_attributes", "m2", { "remote-node": "other", "target-role": "Stopped" }),
    );
    site.cib("node1", { operation: "create", scope: "resources", input: other });
    site.cib("node1", {
      operation: "create",
      scope: "constraints",
      input: '<rsc_order id="o" first="dbs" then="vm2"/>',
    });
    setProperty(site, "transition-delay", "1s");
    if (refreshed) site.call("node1", "historyDelete", { node: "node2", resource: "vm" });
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "after such a restart, two machines each wait for the promotion of their own storage",
  () => {
    const site = guestSite();
    restartInMaintenance(site);
    const create = (scope: string, input: string) =>
      site.cib("node1", { operation: "create", scope, input });
    site.world.arrive("node2", "vm2", site.queue.nowMs);
    create(
      "resources",
      service("vm2", [], pairs("meta_attributes", "m2", { "remote-node": "other" })),
    );
    create("constraints", place("vm2", "node2"));
    for (const vm of ["vm", "vm2"]) {
      const [disk, id] = [`${vm}-disk`, `${vm}-disks`];
      const meta = pairs("meta_attributes", `${id}-m`, { promotable: "true", "clone-max": "1" });
      const score = pairs("instance_attributes", `${id}-s`, { [`master-${disk}`]: "5" });
      site.world.arrive("node2", disk, site.queue.nowMs);
      site.cib("node1", {
        operation: "modify",
        scope: "nodes",
        input: `<node id="2">${score}</node>`,
      });
      create(
        "resources",
        `<clone id="${id}">${meta}${service(disk).replace("Dummy", "Stateful")}</clone>`,
      );
      create("constraints", place(id, "node2"));
      create(
        "constraints",
        `<rsc_order id="${id}-o" first="${id}" first-action="promote" then="${vm}" then-action="start"/>`,
      );
    }
    settle(site);
    const done = deeds(site);
    const input = pairs("cluster_property_set", "options", { "maintenance-mode": "false" });
    site.cib("node1", { operation: "modify", scope: "crm_config", input });
    site.run(40_000);
    expect(done.filter((each) => each === "promote node2").length).toBe(2);
  },
  LIMIT_MS,
);
