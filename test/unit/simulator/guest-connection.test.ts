import { expect, test } from "bun:test";
import { nvpair } from "../../../internal/simulator/configuration.ts";
import { place, remoteCib } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";

const LIMIT_MS = 300_000;
const CIB = remoteCib(["node1", "node2", "node3"], "0").replace(
  "<constraints>",
  `<constraints>${place("vm", "node1")}`,
);

/** What the agents do, other than monitors, when a resource is made to prefer a node. */
function deedsOfMove(site: Site, resource: string, to: string): string[] {
  const { trace } = site.world;
  const before = trace.length;
  const input = place(resource, to);
  site.cib("node3", { operation: "modify", scope: "constraints", input });
  site.run(3_000);
  const deeds = trace.slice(before).filter(({ action }) => action !== "monitor");
  return deeds.map(({ action, resource: id, node }) => `${action} ${id} ${node}`);
}

test(
  "a container on a remote node runs on while its connection moves",
  () => {
    const onRemotes = CIB.replace(/(rsc="box" node="far\d" score=)"-INFINITY"/g, '$1"100"');
    const site = new Site(2, onRemotes);
    site.run(15_000);
    expect(site.world.where("box-podman-0")[0]).toStartWith("far");
    expect([deedsOfMove(site, "far1", "node2"), site.world.violations]).toEqual([[], []]);
  },
  LIMIT_MS,
);

test(
  "a guest's services run on while its machine migrates",
  () => {
    const guest = nvpair("vm", "remote-node", "guest");
    const site = new Site(2, CIB.replace(guest, guest + nvpair("vm", "allow-migrate", "true")));
    site.run(15_000);
    site.call("node3", "attributeUpdate", { name: "ready", value: "1", node: "guest" });
    site.run(1_000);
    expect(site.world.where("guest-a")).toEqual(["guest"]);
    expect([deedsOfMove(site, "vm", "node2"), site.world.violations]).toEqual([
      ["migrate_to vm node1", "migrate_from vm node2", "stop vm node1"],
      [],
    ]);
  },
  LIMIT_MS,
);
