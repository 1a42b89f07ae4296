/** A guest that may migrate live, when the cluster has forgotten what runs in it or where it runs. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  deeds,
  expectUnharmed,
  pairs,
  prefer,
  service,
  settle,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;
const STICKY = { "resource-stickiness": "500" };

/** The machine runs on node3. Only its stickiness keeps `inner` in the guest. */
function site(machine: Record<string, string>): Site {
  const meta = { "remote-node": "guest", "allow-migrate": "true", ...machine };
  const resources =
    service("vm", [], pairs("meta_attributes", "m", meta)) +
    service("inner", [], pairs("meta_attributes", "i", STICKY)) +
    service("outer");
  const constraints =
    place("vm", "node3") +
    place("inner", "guest") +
    place("outer", "node1") +
    '<rsc_order id="o" first="vm" then="outer"/>';
  const cluster = new Site(1, cibOf({ resources, constraints }));
  settle(cluster);
  prefer(cluster, "inner", "node1");
  settle(cluster);
  expect(cluster.world.where("inner")).toEqual(["guest"]);
  return cluster;
}

test(
  "its services are probed before it migrates",
  () => {
    const cluster = site({});
    prefer(cluster, "vm", "node2");
    cluster.call("node1", "reprobe", {});
    settle(cluster);
    expectUnharmed(cluster);
    expect(["vm", "inner"].flatMap((id) => cluster.world.where(id))).toEqual(["node2", "guest"]);
  },
  LIMIT_MS,
);

test(
  "it does not count as fenced before its machine is probed",
  () => {
    const cluster = site(STICKY);
    prefer(cluster, "vm", "node2");
    cluster.call("node1", "attributeUpdate", { name: "ready", value: "1", node: "guest" });
    settle(cluster);
    const done = deeds(cluster);
    cluster.call("node1", "historyDelete", { node: "node3", resource: "vm" });
    settle(cluster);
    expect(status(cluster).match(/node_fenced="1"|name="ready"/g)).toEqual(['name="ready"']);
    expect(done).toEqual(["monitor node3"]);
  },
  LIMIT_MS,
);

test.each(["its daemon is stopped", "its machine is disabled"])(
  "after a refresh nothing starts elsewhere that still runs in a guest, when %s",
  (how) => {
    const machine = service("vm", [], pairs("meta_attributes", "m", { "remote-node": "guest" }));
    const resources = `<group id="both">${service("app")}${service("db")}</group>${machine}`;
    const constraints = place("both", "guest") + place("vm", "node3");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    const guest = Object.assign(cluster.outposts.find(({ name }) => name === "guest")!, {
      dialect: "own" as const,
    });
    settle(cluster);
    cluster.world.script("guest/db/stop", { takesMs: 5_000 });
    const input = `<primitive id="vm">${pairs("meta_attributes", "t", { "target-role": "Stopped" })}</primitive>`;
    if (how === "its daemon is stopped") guest.step({ type: "stop" });
    else cluster.cib("node1", { operation: "modify", scope: "resources", input });
    cluster.run(2_000);
    cluster.machine("node1").request("reprobe", {}, () => {});
    cluster.run(20_000);
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test.each(["true", "false"])(
  "nor when its daemon is stopped while its machine is to move (remote-allow-migrate=%s)",
  (migrates) => {
    const cluster = site({ "remote-allow-migrate": migrates });
    const done = deeds(cluster);
    cluster.machine("node1").schedulerLagMs = 200;
    cluster.machine("node1").request("reprobe", { node: "guest" }, () => {});
    cluster.guests[0]!.machine.step({ type: "stop" });
    prefer(cluster, "vm", "node2");
    cluster.run(20_000);
    expect([cluster.world.where("inner"), cluster.world.violations]).toEqual([["node1"], []]);
    expect(done).toContain("stop guest");
  },
  LIMIT_MS,
);

test.each([
  ["is to move", false],
  ["has just moved", true],
])(
  "nor when its daemon dies and its machine %s",
  (_, moved) => {
    const cluster = site({});
    cluster.interrupts = () => true;
    cluster.machine("node1").schedulerLagMs = 2_000;
    prefer(cluster, "vm", "node2");
    if (moved) {
      cluster.runUntil(() => /vm_migrate_to_0.* ended/.test(cluster.log.join("\n")), 10_000, 1);
      cluster.guests[0]!.machine.step({ type: "stop" });
      cluster.run(100);
    }
    cluster.machine("node1").request("reprobe", {}, () => {});
    cluster.run(10);
    cluster.guests[0]!.machine.killDaemon();
    cluster.run(60_000);
    expect([cluster.world.where("inner").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);
