/** A guest that cannot be reached from the member to which it has migrated. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, pairs, service, settle } from "./stage.ts";

const LIMIT_MS = 60_000;
const BOOT_MS = 5_000;

test(
  "it is restarted once, and its services come back",
  () => {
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
    const guest = cluster.guests[0]!.machine;
    cluster.world.listeners.push(({ resource, action }) => {
      if (resource !== "vm") return;
      if (action === "migrate_from") guest.cut = true;
      if (action === "start") cluster.queue.after(BOOT_MS, () => (guest.cut = false));
    });
    const before = cluster.log.length;
    const input = place("vm", "node2");
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster, 60_000);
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
