/** A guest whose live migration goes wrong. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;
const BOOT_MS = 5_000;

/** The machine needs a clone, which is probed in the guest too. */
function site(): Site {
  const meta = pairs("meta_attributes", "m", { "remote-node": "guest", "allow-migrate": "true" });
  const resources = `${service("vm", [], meta)}${service("inner")}<clone id="disks">${service("disk")}</clone>`;
  const constraints =
    place("vm", "node3") +
    place("inner", "guest") +
    '<rsc_location id="outside" rsc="disks" node="guest" score="-INFINITY"/>' +
    '<rsc_order id="o" first="disks" then="vm"/>';
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.world.clones.add("disk");
  settle(cluster);
  return cluster;
}

test(
  "one that its new host cannot reach is restarted once, and its services come back",
  () => {
    const cluster = site();
    const guest = cluster.guests[0]!.machine;
    cluster.world.listeners.push(({ resource, action }) => {
      if (resource !== "vm") return;
      if (action === "migrate_from") guest.cut = true;
      if (action === "start") cluster.queue.after(BOOT_MS, () => (guest.cut = false));
    });
    const before = cluster.log.length;
    const input = place("vm", "node2");
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster, 100_000);
    const begun = cluster.log.slice(before).join();
    expect(begun.match(/(?<=Initiating start operation )\w+/g)).toEqual([
      "vm_start_0",
      "guest_start_0",
      "inner_start_0",
    ]);
    expect(cluster.world.where("inner")).toEqual(["guest"]);
  },
  LIMIT_MS,
);

test(
  "its services come back when the migration fails at once",
  () => {
    const cluster = site();
    cluster.world.script("node2/vm/migrate_from", { rc: 1 });
    cluster.world.script("*/vm/start", { takesMs: BOOT_MS });
    const input = place("vm", "node2");
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster);
    expect([cluster.world.where("inner"), cluster.world.violations]).toEqual([["guest"], []]);
  },
  LIMIT_MS,
);
