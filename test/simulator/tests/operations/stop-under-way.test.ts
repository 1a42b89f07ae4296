/** The DC is lost while a resource stops, and the next one wants that resource to run. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { PROMOTABLE, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, only, service } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const bundle = `<bundle id="box"><podman image="box" replicas="1"/>
  <network ip-range-start="10.0.0.1"/>${service(PROMOTABLE, MONITOR)}</bundle>`;

/** `top` is disabled and enabled again, while `slow` stops. `follower` needs it. */
const CASES = [
  {
    name: "a replica's container on a remote node",
    top: ["bundle", "box"],
    slow: "box-podman-0",
    follower: "box-0",
    resources: connectionTo("far1", MONITOR) + bundle,
    constraints: place("far1", "node2") + only("box", "far1"),
  },
  {
    name: "a replica's address",
    top: ["bundle", "box"],
    slow: "box-ip-10.0.0.1",
    follower: "box-podman-0",
    resources: bundle,
    constraints: only("box", "node2"),
  },
  ...[MONITOR, []].flatMap((monitors) => [
    {
      name: `a guest's machine with ${monitors.length} monitors`,
      top: ["primitive", "vm"],
      slow: "vm",
      follower: "guest",
      resources: service("vm", monitors, meta("vm", { "remote-node": "guest" })),
      constraints: only("vm", "node2"),
    },
    ...["node2", "far1"].map((node) => ({
      name: `a file system on ${node} with ${monitors.length} monitors`,
      top: ["primitive", "disk"],
      slow: "disk",
      follower: "app",
      resources:
        connectionTo("far1", MONITOR) + service("disk", monitors) + service("app", MONITOR),
      constraints: `${place("far1", "node2")}${only("disk", node)}${only("app", node)}
        <rsc_order id="o" first="disk" then="app"/>`,
    })),
  ]),
];

test.each(CASES)("nothing starts on $name that is still stopping", (each) => {
  const site = new Site(1, cibOf(each));
  const [kind, id] = each.top as [string, string];
  const wish = (role: string) =>
    change(site, "resources", `<${kind} id="${id}">${meta(id, { "target-role": role })}</${kind}>`);
  site.run(30_000);
  const since = site.log.length;
  const lineOf = (pattern: string) =>
    site.log.slice(since).findIndex((line) => line.match(pattern));
  site.world.script(`*/${each.slow}/stop`, { takesMs: 15_000 });
  wish("Stopped");
  wish("Started");
  expect(site.log.findLast((line) => line.includes("Initiating"))).toContain(" node1 ");
  site.machine("node1").powerOff();
  site.run(120_000);
  const started = lineOf(`Operation ${each.slow}_start_0 .* ended`);
  expect(started).toBeGreaterThan(0);
  expect(lineOf(`Initiating start operation ${each.follower}_start_0`)).toBeGreaterThan(started);
  expect(site.world.violations).toEqual([]);
});

function change(site: Site, scope: string, input: string): void {
  site.machine("node2").request("cib", { operation: "modify", scope, input }, () => {});
  site.run(1_000);
}

test("a service that leaves a remote node without monitors or probes is stopped first", () => {
  const cib = cibOf({
    // The other's monitor is newer than the start, which the driver then does not tell again.
    resources: connectionTo("far1", MONITOR) + service("app") + service("other", MONITOR),
    constraints: place("far1", "node2") + place("app", "far1") + place("other", "far1"),
    properties: { "enable-startup-probes": "false" },
  });
  const site = new Site(1, cib);
  site.run(30_000);
  site.world.script("*/app/stop", { takesMs: 15_000 });
  change(site, "constraints", place("app", "node3"));
  site.machine("node1").powerOff();
  site.run(60_000);
  expect(site.world.violations).toEqual([]);
  expect(site.world.where("app")).toEqual(["node3"]);
});

test("what is still stopping is not migrated", () => {
  const resources = service("app", MONITOR, meta("app", { "allow-migrate": "true" }));
  const site = new Site(1, cibOf({ resources, constraints: place("app", "node2") }));
  site.run(30_000);
  site.world.script("*/app/stop", { takesMs: 15_000 });
  for (const role of ["Stopped", "Started"])
    change(
      site,
      "resources",
      `<primitive id="app">${meta("app", { "target-role": role })}</primitive>`,
    );
  change(site, "constraints", place("app", "node3"));
  site.machine("node1").powerOff();
  site.run(60_000);
  expect(site.log.filter((line) => line.includes("Initiating migrate"))).toEqual([]);
  expect(site.world.where("app")).toEqual(["node3"]);
});
