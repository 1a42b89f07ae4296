/** A clone's notification for a remote node whose connection is moving. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, pairs, service, settle, standby } from "../clusters.ts";

const LIMIT_MS = 60_000;

/** The guest's machine needs a clone that runs on far1 too. It and the connection prefer node3. */
function site(): Site {
  const meta = pairs("meta_attributes", "m", {
    "remote-node": "guest",
    "allow-migrate": "true",
    "remote-allow-migrate": "false",
  });
  const options = pairs("meta_attributes", "c", { notify: "true", interleave: "true" });
  const resources =
    connectionTo("far1") +
    service("vm", [], meta) +
    service("inner") +
    `<clone id="disks">${options}${service("disk")}</clone>`;
  const constraints =
    place("far1", "node3") +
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
  "a guest migrates live to a member that is back from standby",
  () => {
    const cluster = site();
    standby(cluster, 3);
    settle(cluster);
    const done = deeds(cluster);
    const input = `<node id="3">${pairs("instance_attributes", "nodes-3", { standby: "off" })}</node>`;
    cluster.cib("node1", { operation: "modify", scope: "nodes", input });
    settle(cluster);
    expect(done.filter((deed) => /^(start|migrate_from) /.test(deed))).toEqual([
      "start node3",
      "migrate_from node3",
    ]);
  },
  LIMIT_MS,
);

test(
  "a notification that is under way when the connection moves does not fail",
  () => {
    const cluster = site();
    const before = cluster.log.length;
    const ban = '<rsc_location id="other" rsc="disks" node="node1" score="-INFINITY"/>';
    const input = `<constraints>${place("far1", "node2")}${ban}</constraints>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input });
    settle(cluster);
    expect(cluster.log.slice(before).join()).toContain("pre_notify_stop_0 on node3");
    expect(cluster.log.slice(before).join()).not.toMatch(/Failed=[1-9]/);
  },
  LIMIT_MS,
);
