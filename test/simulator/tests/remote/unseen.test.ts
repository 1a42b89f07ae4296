/** A remote node that nobody has been connected to since the cluster started. */
import { expect, test } from "bun:test";
import { parameter, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, expectUnharmed, onMembers, service } from "../clusters.ts";

const resources = connectionTo("far1") + service("app");
const device = { pcmk_host_list: "node1 node2 node3 far1" };

function allIn(state: string, constraints = ""): Site {
  const cib = cibOf({ resources, constraints: place("app", "far1") + constraints, device });
  const set = (_: string, head: string, id: string): string =>
    `${head}>${parameter(`n${id}`, state, "on")}</node>`;
  const site = new Site(1, cib.replace(/(<node id="(\d)" uname="\w+")\/>/g, set));
  site.run(60_000);
  return site;
}

function release(site: Site, state: string): void {
  site.cib("node1", { operation: "modify", scope: "nodes", input: parameter("n2", state, "off") });
  site.run(60_000);
}

test.each(["standby", "maintenance"])("is left alone while all members are in %s", (state) => {
  const site = allIn(state);
  release(site, state);
  expect(site.world.where("app")).toEqual(["far1"]);
  expectUnharmed(site);
});

test("is fenced once a member may run services, but not connect", () => {
  const ban = '<rsc_location id="ban" rsc="far1" node="node2" score="-INFINITY"/>';
  const site = allIn("standby", ban);
  site.remotes[0]!.hurt = true;
  release(site, "standby");
  const log = site.log.join("\n");
  expect(log.indexOf("Fencing (reboot) of far1 by")).toBeWithin(
    0,
    log.indexOf("start operation app_start_0"),
  );
});

test("is not fenced in an opt-in cluster if a pattern lets the members connect", () => {
  const constraints = onMembers("far1").replaceAll('rsc="far1"', 'rsc-pattern="^far1$$"');
  const properties = { "symmetric-cluster": "false" };
  const site = new Site(
    1,
    cibOf({ resources: "", constraints: constraints + onMembers("fence"), properties, device }),
  );
  site.run(20_000);
  site.cib("node1", { operation: "create", scope: "resources", input: connectionTo("far1") });
  site.run(20_000);
  expect(site.log.join("\n")).toContain("Connected to remote node far1");
  expectUnharmed(site);
});
