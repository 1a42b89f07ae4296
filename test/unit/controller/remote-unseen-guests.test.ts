/** The cluster does not know what runs in a guest. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, pairs, prefer, service, setProperty, settle } from "./stage.ts";

const LIMIT_MS = 60_000;

function guestSite(): Site {
  const resources = `${service("app")}
    ${service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }))}
    <clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}
    ${service("db").replace("Dummy", "Stateful")}</clone>`;
  const constraints = `${place("app", "guest")}${place("vm", "node2")}
    <rsc_location id="p" rsc="dbs" role="Promoted" node="guest" score="1000"/>`;
  const score = pairs("instance_attributes", "n3", { "master-db": "5" });
  const cib = cibOf({ resources, constraints });
  const site = new Site(1, cib.replace('uname="node3"/>', `uname="node3">${score}</node>`));
  settle(site);
  site.world.script("node2/vm/stop", { takesMs: 8_000 });
  return site;
}

function setMeta(site: Site, id: string, values: Record<string, string>): void {
  const input = `<primitive id="${id}">${pairs("meta_attributes", `${id}-set`, values)}</primitive>`;
  site.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
  site.run(20_000);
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
    setProperty(site, "maintenance-mode", "true");
    for (const machine of site.machines) machine.shutDown();
    site.run(30_000);
    for (const machine of site.machines) machine.startAgain();
    site.run(40_000);
    setMeta(site, "vm", meta);
    prefer(site, "vm", host);
    const input =
      '<rsc_location id="out" rsc-pattern="^(app|dbs)$" node="guest" score="-INFINITY"/>';
    site.cib("node1", { operation: "create", scope: "constraints", input });
    setProperty(site, "maintenance-mode", "false");
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "a forgotten service is not recovered from a probe that fails elsewhere",
  () => {
    const site = guestSite();
    setMeta(site, "vm", { "is-managed": "false" });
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
    setMeta(site, "vm", { "target-role": "Stopped" });
    setMeta(site, "vm", { "is-managed": "false" });
    site.world.arrive("node2", "vm", site.queue.nowMs);
    site.call("node1", "historyDelete", { node: "node2", resource: "vm" });
    for (const role of ["Stopped", "Started"]) setMeta(site, "app", { "target-role": role });
    expectOnce(site);
  },
  LIMIT_MS,
);

test(
  "without fencing, the service of an unmanaged guest is recovered when the host dies",
  () => {
    const site = guestSite();
    setProperty(site, "stonith-enabled", "false");
    setMeta(site, "vm", { "is-managed": "false" });
    site.machine("node2").powerOff();
    expectOnce(site);
  },
  LIMIT_MS,
);
