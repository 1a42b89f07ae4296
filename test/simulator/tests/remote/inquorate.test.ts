/** A member without quorum gives up its services, whatever has become of its remote nodes and their drivers. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { PROMOTABLE, parameter, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, service } from "../clusters.ts";

const inside = service(PROMOTABLE, [
  'name="monitor" interval="7s" role="Promoted"',
  'name="monitor" interval="8s" role="Unpromoted"',
]).replace("Dummy", "Stateful");
const SHAPES = {
  clone: (notify: string) =>
    `<clone id="box">${meta("box", { promotable: "true", notify })}${inside}</clone>`,
  bundle: (notify: string) => `<bundle id="box">${meta("box", { notify })}
    <podman image="box" replicas="2" promoted-max="1"/><network ip-range-start="10.0.0.1"/>${inside}</bundle>`,
};
const ban = (id: string, node: string) =>
  `<rsc_location id="no-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`;

for (const [shape, boxWith] of Object.entries(SHAPES))
  for (const notify of ["true", "false"])
    test.each([
      ["stop", false],
      ["demote", false],
      ["stop", true],
      ["freeze", true],
    ])(
      `a ${shape} with notify=${notify}, no-quorum-policy=%s, shutting down: %p`,
      (policy, leaves) => {
        const cib = cibOf({
          resources: boxWith(notify) + connectionTo("far1") + service("vip"),
          constraints: `${place("far1", "node2")}${ban("box", "node2")}${ban("box", "node3")}
          <rsc_colocation id="c" rsc="vip" with-rsc="box" with-rsc-role="Promoted" score="INFINITY"/>
          <rsc_order id="o" first="box" first-action="promote" then="vip" then-action="start"/>${place("vip", "node1")}`,
          properties: { "no-quorum-policy": policy },
        }).replace(
          'uname="node1"/>',
          `uname="node1">${parameter("n1", `master-${PROMOTABLE}`, "100")}</node>`,
        );
        const site = new Site(1, cib);
        const { world } = site;
        site.run(30_000);
        expect(world.where(PROMOTABLE)).toHaveLength(2);
        expect(world.where("vip")).toEqual(["node1"]);
        const done: string[] = [];
        world.listeners.push(({ resource, action, rc }) => {
          if (rc === 0) done.push(`${resource} ${action}`);
        });
        for (const name of ["node2", "node3"]) site.machine(name).powerOff();
        if (leaves) site.machine("node1").shutDown();
        site.run(60_000);
        expect(done).toContain(`${PROMOTABLE} demote`);
        if (policy !== "demote") expect(world.activeOn("node1")).toEqual([]);
        if (leaves) expect(site.machine("node1").engine).toBeNull();
        expect(site.fenced).toEqual([]);
      },
    );

test.each(["stop", "demote", "freeze"])(
  "a member that has taken over from an unfenced driver still empties the node, no-quorum-policy=%s",
  (policy) => {
    const next = '<rsc_location id="next" rsc="far1" node="node1" score="50"/>';
    const site = new Site(
      1,
      cibOf({
        resources: service("app") + connectionTo("far1"),
        constraints: place("far1", "node2") + next + place("app", "far1"),
        properties: { "no-quorum-policy": policy },
      }),
    );
    site.run(20_000);
    site.fencing = "fails";
    site.machine("node2").powerOff();
    site.run(10_000);
    site.machine("node3").powerOff();
    site.run(60_000);
    expect(site.world.where("app")).toEqual(policy === "freeze" ? ["far1"] : []);
    site.machine("node1").shutDown();
    site.run(60_000);
    expect(site.world.where("app")).toEqual([]);
    expect(site.machine("node1").engine).toBeNull();
  },
);

test.each(Object.entries(SHAPES))(
  "a driver that is split off gives up its %s, though it has lost its remote node too",
  (_, boxWith) => {
    const cib = cibOf({
      resources: boxWith("true") + connectionTo("far1", ['name="monitor" interval="5s"']),
      constraints: place("far1", "node1") + ban("box", "node2") + ban("box", "node3"),
    });
    const site = new Site(1, cib);
    site.run(30_000);
    expect(site.world.where(PROMOTABLE)).toHaveLength(2);
    site.fencing = "fails";
    site.ring.partition([[1], [2, 3]]);
    site.remotes[0]!.killDaemon();
    site.run(180_000);
    expect(site.world.activeOn("node1")).toEqual([]);
  },
);

// The connection is to stop, and the end of the role's monitor must not wait for its start.
test.each(["demote", "stop"])(
  "the last member demotes what it drives, no-quorum-policy=%s",
  (policy) => {
    const cib = cibOf({
      resources: SHAPES.clone("false") + connectionTo("far1"),
      constraints:
        place("far1", "node1") +
        ["node1", "node2", "node3"].map((node) => ban("box", node)).join(""),
      properties: { "no-quorum-policy": policy },
    });
    const site = new Site(1, cib);
    site.run(30_000);
    const done = deeds(site);
    for (const name of ["node2", "node3"]) site.machine(name).powerOff();
    site.run(60_000);
    expect(done.filter((each) => /^(demote|stop) far1/.test(each))).toEqual([
      "demote far1",
      "stop far1",
    ]);
  },
);

test.each(["stop", "demote"])(
  "a failed stop on a remote node holds up no demotion, no-quorum-policy=%s",
  (policy) => {
    const cib = cibOf({
      resources: SHAPES.clone("true") + connectionTo("far1") + service("app"),
      constraints: place("far1", "node1") + place("app", "far1"),
      properties: { "no-quorum-policy": policy },
    }).replace(
      'uname="node1"/>',
      `uname="node1">${parameter("n1", `master-${PROMOTABLE}`, "100")}</node>`,
    );
    const site = new Site(1, cib);
    site.run(30_000);
    const done = deeds(site);
    site.world.script("far1/app/stop", { rc: 1 });
    site.world.script(`*/${PROMOTABLE}/notify`, { takesMs: 2_000 });
    for (const name of ["node2", "node3"]) site.machine(name).powerOff();
    site.run(60_000);
    expect(done).toContain("demote node1");
  },
);
