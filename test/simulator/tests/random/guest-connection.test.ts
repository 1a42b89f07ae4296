import { expect, test } from "bun:test";
import { nvpair } from "../../world/configuration.ts";
import { place, remoteCib } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";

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

test.each([1, 2, 3].flatMap((seed) => [0, 30, 1_000, 2_500, 4_050].map((ms) => [seed, ms])))(
  "and when the cluster decides anew meanwhile (seed %d, after %d ms)",
  (seed, afterMs) => {
    const guest = nvpair("vm", "remote-node", "guest");
    const site = new Site(seed, CIB.replace(guest, guest + nvpair("vm", "allow-migrate", "true")));
    site.run(5_000);
    for (const step of ["to", "from"])
      site.world.script(`*/vm/migrate_${step}`, { takesMs: 2_000 });
    const before = site.world.trace.length;
    site.cib("node3", { operation: "modify", scope: "constraints", input: place("vm", "node2") });
    site.run(afterMs);
    site.call("node3", "attributeUpdate", { name: "news", value: "1" });
    site.run(8_000);
    const deeds = site.world.trace.slice(before).filter(({ action }) => action !== "monitor");
    expect([
      deeds.map(({ action, resource }) => `${action} ${resource}`),
      site.world.violations,
    ]).toEqual([["migrate_to vm", "migrate_from vm", "stop vm"], []]);
  },
  LIMIT_MS,
);

test(
  "replicas on remote nodes come back when the member that drives those nodes and them dies",
  () => {
    const site = new Site(2, CIB.replace(/(rsc="box" node="far\d" score=)"-INFINITY"/g, '$1"100"'));
    site.run(15_000);
    // As after an attribute was set on the replica: only then is it among the connections' nodes.
    const input = '<node id="box-0" uname="box-0" type="remote"/>';
    site.cib("node3", { operation: "modify", scope: "nodes", input, allowCreate: true });
    const driver = /(node\d) +notice +Connected to remote node box-0/.exec(
      site.log.join("\n"),
    )![1]!;
    for (const far of ["far1", "far2"]) deedsOfMove(site, far, driver);
    site.machine(driver).powerOff();
    site.run(18_000);
    expect(site.log.filter((line) => line.includes("never ran"))).toEqual([]);
    const { world } = site;
    expect([world.where("db").length, world.where("far1-a"), world.violations]).toEqual([
      2,
      ["far1"],
      [],
    ]);
  },
  LIMIT_MS,
);
