/** A member takes a remote node over, and loses quorum before the former driver is fenced and the node is probed. */
import { expect, test } from "bun:test";
import { PROMOTABLE, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];

function takenOver(resources: string, constraints: string, policy: string, gapMs: number): Site {
  const next = '<rsc_location id="next" rsc="far1" node="node2" score="50"/>';
  const site = new Site(
    1,
    cibOf({
      resources: connectionTo("far1", MONITOR) + resources,
      constraints: place("far1", "node3") + next + place("fence", "node1") + constraints,
      properties: { "no-quorum-policy": policy },
      device: { pcmk_host_list: "node1 node2 node3 far1" },
    }),
  );
  site.run(30_000);
  const since = site.log.length;
  site.fencingMs = 10_000;
  site.machine("node3").powerOff();
  const hasConnected = () => site.log.slice(since).some((line) => line.includes("Connected to"));
  expect(site.runUntil(hasConnected, 1_000, 1)).toBe(true);
  site.run(gapMs);
  site.machine("node1").powerOff();
  site.fencing = "fails";
  return site;
}

// After 5 ms the connection's start is not on record yet.
test.each([
  ["stop", 5],
  ["stop", 3_000],
  ["demote", 3_000],
])("a service there never runs twice, no-quorum-policy=%s, after %d ms", (policy, gapMs) => {
  const site = takenOver(service("app", MONITOR), place("app", "far1"), policy, gapMs);
  site.run(60_000);
  if (gapMs > 5) expect(site.world.where("app")).toEqual([]);
  Object.assign(site.remotes[0]!, { cut: true, hurt: true });
  site.fencing = "works";
  site.machine("node1").powerOn();
  site.run(200_000);
  expect(site.world.violations).toEqual([]);
  expect(site.world.where("app")).toHaveLength(1);
  expect(site.world.where("app")).not.toContain("far1");
});

test.each(["stop", "freeze"])(
  "a replica there is not taken for fenced, and holds up no other, no-quorum-policy=%s",
  (policy) => {
    const inside = service(PROMOTABLE, MONITOR).replace("Dummy", "Stateful");
    const bundle = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/>
      <network ip-range-start="10.0.0.1"/>${inside}</bundle>`;
    const bans = ["node1", "node3"].map(
      (node) => `<rsc_location id="no-${node}" rsc="box" node="${node}" score="-INFINITY"/>`,
    );
    const site = takenOver(bundle, bans.join(""), policy, 3_000);
    const [replica] = site.guests.filter(({ container }) =>
      site.world.where(container).includes("far1"),
    );
    site.run(2_000);
    const state = site
      .machine("node2")
      .node!.cib.first("status")!
      .child("node_state", replica!.name);
    expect(state!.get("node_fenced")).toBe("0");
    if (policy === "stop") expect(site.world.activeOn("node2")).toEqual([]);
  },
);

// Its greeting would throw out a driver that the others have chosen meanwhile.
test("a member that is back from a split greets no remote node before the members agree", () => {
  const resources = connectionTo("far1", MONITOR);
  const site = new Site(1, cibOf({ resources, constraints: place("far1", "node3") }));
  const hasLogged = (pattern: RegExp) => () => site.log.some((line) => pattern.test(line));
  site.fencingMs = 15_000;
  expect(site.runUntil(hasLogged(/node3 .* far1_start_0 .* began/), 30_000, 1)).toBe(true);
  site.ring.partition([[1, 2], [3]]);
  expect(site.runUntil(hasLogged(/quorum was lost/), 1_000, 1)).toBe(true);
  // It tries again after a second.
  site.run(1_002);
  const since = site.log.length;
  site.ring.heal();
  site.run(10_000);
  const news = site.log
    .slice(since)
    .filter((line) => /node3 .* Designated|manages this remote/.test(line));
  expect(news[0]).toContain("Designated");
});
