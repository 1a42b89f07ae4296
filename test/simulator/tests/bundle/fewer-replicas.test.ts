import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, deeds, pairs, service, settle } from "../clusters.ts";

test("a replica that stays has no orphan, also when the one that goes stands first in the status", () => {
  const site = new Site(1);
  site.run(12_000);
  const cib = site.machine("node1").node!.cib.clone();
  const stays = cib.first("status")!.child("node_state", "box-0")!;
  stays.remove();
  cib.first("status")!.append(stays);
  cib.descendants("podman")[0]!.set("replicas", "1");
  const { graph } = schedule(cib, { nowMs: site.queue.nowMs, rules: "muster" });
  const ofOrphan = graph
    .descendants("rsc_op")
    .filter((op) => op.child("primitive", "db")?.has("long-id") === false)
    .map((op) => `${op.get("operation")} ${op.get("on_node")}`);
  expect(ofOrphan).toContain("stop box-1");
  expect(ofOrphan.filter((each) => each.endsWith("box-0"))).toEqual([]);
}, 600_000);

function promotedInLast(): Site {
  const site = new Site(1);
  const master = '<rsc_location id="master" rsc="box" role="Promoted" node="box-1" score="1000"/>';
  site.run(3_000);
  site.cib("node1", { operation: "create", scope: "constraints", input: master });
  site.run(10_000);
  expect(site.promoted).toContain("box-1");
  return site;
}

function dropLast(site: Site): void {
  const input = '<bundle id="box"><podman image="box" replicas="1" promoted-max="1"/></bundle>';
  site.cib("node1", { operation: "modify", scope: "resources", input });
}

test.each([0, 5, 40, 3_000])(
  "a replica that is dropped %d ms after a refresh is stopped, and takes no probes of others",
  (afterMs) => {
    const site = promotedInLast();
    site.world.script("*/box-podman-1/stop", { takesMs: 2_000 });
    const probed: string[] = [];
    site.world.listeners.push(
      ({ node, resource }) => node === "box-1" && resource !== "db" && probed.push(resource),
    );
    site.machine("node1").request("reprobe", {}, () => {});
    site.run(afterMs);
    dropLast(site);
    site.run(10_000);
    expect([site.world.where("box-podman-1"), site.world.where("db")]).toEqual([[], ["box-0"]]);
    expect(site.world.violations).toEqual([]);
    expect(probed).toEqual([]);
  },
  600_000,
);

test.each([0, 1_000, 3_500])(
  "a dropped replica is stopped though its host's engine dies after %d ms",
  (afterMs) => {
    const site = promotedInLast();
    const host = site.machine(site.world.where("box-podman-1")[0]!);
    site.world.script("box-1/db/demote", { takesMs: 3_000 });
    site.world.script("*/box-podman-1/stop", { takesMs: 2_000 });
    dropLast(site);
    site.run(afterMs);
    host.killEngine();
    host.respawn();
    site.run(15_000);
    const { world } = site;
    expect([world.where("box-podman-1"), world.where("db"), world.violations]).toEqual([
      [],
      ["box-0"],
      [],
    ]);
  },
  600_000,
);

test.each([
  ["box-1", "box-podman-1"],
  ["guest", "vm"],
])(
  "the history that ties a lost %s to its deleted container stays until its services are written off",
  (name, container) => {
    const site = promotedInLast();
    const cib = site.machine("node1").node!.cib.clone();
    const resources = cib.first("configuration")!.first("resources")!;
    if (name === "guest") resources.child("primitive", container)!.remove();
    else resources.descendants("podman")[0]!.set("replicas", "1");
    const recordStop = (id: string): void => {
      for (const op of cib.descendants("lrm_rsc_op")) {
        if (op.id === `${id}_last_0` && op.get("operation") === "start")
          op.set("operation", "stop").set("operation_key", `${id}_stop_0`).set("call-id", "999");
      }
    };
    const planned = (): string[] => {
      const { graph } = schedule(cib, { nowMs: site.queue.nowMs, rules: "muster" });
      const actions = graph.descendants("action_set").flatMap((set) => set.elements());
      return actions.map((action) => `${action.name} ${action.get("operation_key")}`);
    };
    const deletes = [`rsc_op ${name}_delete_0`, `rsc_op ${container}_delete_0`];
    // A transition may end after either stop, before the fencing that the second implies.
    for (const id of [name, container]) {
      recordStop(id);
      expect(planned()).toContain(`pseudo_event stonith-${name}-off`);
      expect(planned().filter((action) => deletes.includes(action))).toEqual([]);
    }
    cib.first("status")!.child("node_state", name)!.first("lrm")!.remove();
    expect(planned()).toEqual(expect.arrayContaining(deletes));
  },
  600_000,
);

test.each([
  ["its range moves", '<network ip-range-start="10.0.1.1"/>'],
  ["its replica is dropped", '<podman replicas="1"/>'],
])(
  "an address is taken down when %s and its host's engine dies",
  (_, part) => {
    const site = promotedInLast();
    const address = "box-ip-10.0.0.2";
    const host = site.machine(site.world.where(address)[0]!);
    site.world.script("box-1/db/demote", { takesMs: 3_000 });
    const input = `<bundle id="box">${part}</bundle>`;
    site.cib("node1", { operation: "modify", scope: "resources", input });
    site.run(1_000);
    host.killEngine();
    host.respawn();
    site.run(30_000);
    expect([site.world.where(address), site.world.violations]).toEqual([[], []]);
  },
  600_000,
);

test("the replicas of a bundle whose service is deleted take no probes of others", () => {
  const site = promotedInLast();
  const others: string[] = [];
  site.world.listeners.push(
    ({ node, resource }) => node.startsWith("box-") && resource !== "db" && others.push(resource),
  );
  site.cib("node1", { operation: "delete", xpath: "//bundle/primitive" });
  site.run(10_000);
  expect([others, site.world.where("db"), site.world.violations]).toEqual([[], [], []]);
}, 600_000);

test("nor does a guest that leaves the configuration together with the constraint that forbade them", () => {
  const vm = (inside: string) => service("vm", [], inside);
  const never =
    '<rsc_location id="no" rsc="app" node="guest" score="-INFINITY" resource-discovery="never"/>';
  const guest = pairs("meta_attributes", "m", { "remote-node": "guest" });
  const site = new Site(1, cibOf({ resources: vm(guest) + service("app"), constraints: never }));
  settle(site);
  const done = deeds(site);
  const input = /<configuration>.*<\/configuration>/s.exec(
    cibOf({ resources: vm("") + service("app") }),
  )![0];
  site.cib("node1", { operation: "replace", scope: "configuration", input });
  site.run(10_000);
  expect(site.log.join()).toContain("guest_stop_0");
  expect(done.filter((each) => each.endsWith(" guest"))).toEqual([]);
}, 600_000);
