/** With `container-attribute-target=host`, an agent in a guest keeps its score on the host that it is told of. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  expectUnharmed,
  pairs,
  prefer,
  service,
  settle,
} from "../clusters.ts";

test.each([
  ["own", "remote-node"],
  ["stock", "remote-node"],
  ["own", "container"],
])(
  "after a live migration, monitors on the %s daemon are told of the new host (%s)",
  (dialect, tie) => {
    const machine = pairs("meta_attributes", "m", {
      ...(tie === "remote-node" && { "remote-node": "guest" }),
      "allow-migrate": "true",
    });
    const onHost = pairs("meta_attributes", "t", { "container-attribute-target": "host" });
    const connection =
      tie === "container"
        ? connectionTo("guest", [], pairs("meta_attributes", "c", { container: "vm" }))
        : "";
    const resources =
      service("vm", [], machine) +
      connection +
      service("db", ['name="monitor" interval="10s"'], onHost);
    const cluster = new Site(
      1,
      cibOf({ resources, constraints: place("vm", "node2") + place("db", "guest") }),
    );
    for (const outpost of cluster.outposts) Object.assign(outpost, { dialect });
    settle(cluster);
    prefer(cluster, "vm", "node3");
    cluster.run(30_000);
    const told = new Set();
    cluster.world.listeners.push(({ resource, action, meta }) => {
      if (resource === "db") told.add(`${action} ${meta("physical_host")}`);
    });
    cluster.run(30_000);
    expect([...told]).toEqual(["monitor node3"]);
    expectUnharmed(cluster);
  },
);
