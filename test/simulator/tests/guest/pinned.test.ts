/** A service may run only in one guest. Pacemaker ignores that guest's standby and maintenance for it. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { parameter } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, expectUnharmed, service, settle } from "../clusters.ts";

function pinned(): Site {
  const resources = service("vm", [], meta("vm", { "remote-node": "guest" })) + service("app");
  const constraints = `<rsc_location id="pin" rsc="app"><rule id="r" score="-INFINITY">
    <expression id="e" attribute="#uname" operation="ne" value="guest"/></rule></rsc_location>`;
  const site = new Site(1, cibOf({ resources, constraints }));
  settle(site);
  expect(site.world.where("app")).toEqual(["guest"]);
  return site;
}

function set(site: Site, name: string, value: string): void {
  const input = `<nodes><node id="guest" uname="guest" type="remote">${parameter("guest", name, value)}</node></nodes>`;
  site.cib("node1", { operation: "modify", scope: "nodes", input });
  site.run(10_000);
}

test("a standby stops it, and its end starts it", () => {
  const site = pinned();
  set(site, "standby", "on");
  expect(site.world.where("app")).toEqual([]);
  set(site, "standby", "off");
  expect(site.world.where("app")).toEqual(["guest"]);
  expectUnharmed(site);
});

test.each([true, false])(
  "a refresh in the guest's maintenance leaves it as it is, running: %p",
  (runs) => {
    const site = pinned();
    set(site, "maintenance", "true");
    if (!runs) site.world.kill("guest", "app");
    site.call("node1", "historyDelete", { node: "guest", resource: "app" });
    site.run(10_000);
    expect(site.world.where("app")).toEqual(runs ? ["guest"] : []);
    set(site, "maintenance", "false");
    expect(site.world.where("app")).toEqual(["guest"]);
    expectUnharmed(site);
  },
);
