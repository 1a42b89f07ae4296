/** A clone has an instance for a node that cannot start. Pacemaker restarts its followers with each decision. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, deeds, service, setMeta, setProperty, settle } from "../clusters.ts";

const MAKERS = {
  guest: ["vm", service("vm", [], meta("vm", { "remote-node": "guest" }))],
  far1: ["far1", connectionTo("far1")],
} as const;
const FOLLOWERS = {
  service: service("app"),
  clone: `<clone id="app">${service("web")}</clone>`,
  bundle: `<bundle id="app"><podman image="app" replicas="2"/></bundle>`,
};
const CLONED = { service: service("mount"), group: `<group id="both">${service("mount")}</group>` };

for (const [node, [id, maker]] of Object.entries(MAKERS))
  for (const [cloned, inside] of Object.entries(CLONED))
    test.each(Object.entries(FOLLOWERS))(
      `${node} waits for something disabled: a %s after a cloned ${cloned} runs on`,
      (_, follower) => {
        const ban = (what: string) =>
          `<rsc_location id="no-${what}" rsc="${what}" node="${node}" score="-INFINITY" resource-discovery="never"/>`;
        const resources = `${maker}${service("disk")}<clone id="mounts">${inside}</clone>${follower}`;
        const constraints = `${ban("disk")}${ban("app")}<rsc_order id="a" first="disk" then="${id}"/>
          <rsc_order id="b" first="mounts" then="app"/>`;
        const site = new Site(1, cibOf({ resources, constraints }));
        site.world.clones.add("mount").add("web");
        settle(site);
        setMeta(site, "disk", { "target-role": "Stopped" }, 30_000);
        const done = deeds(site);
        setProperty(site, "batch-limit", "20");
        site.run(30_000);
        expect(done.filter((each) => !each.startsWith("monitor"))).toEqual([]);
        expect(site.world.where("mount").toSorted()).toEqual(["node1", "node2", "node3"]);
        setMeta(site, "disk", { "target-role": "Started" }, 30_000);
        expect(site.world.activeOn(node)).toEqual(["mount"]);
      },
    );
