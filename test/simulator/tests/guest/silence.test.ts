/** A guest that cannot be reached for a while because its machine migrates. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, pairs, service } from "../clusters.ts";

const MIGRATION = ["migrate_to", "migrate_from", "stop"];

/** What is done to the machine, whose migrate_to takes 80 s, if the guest is silent between these seconds. */
function migrate(fromS: number, toS: number, meta = {}): string[] {
  const settings = { "allow-migrate": "true", "remote-node": "guest", ...meta };
  const patient = ['name="migrate_to" interval="0" timeout="120s"'];
  const resources =
    service("job") + service("vm", patient, pairs("meta_attributes", "m", settings));
  const constraints = place("vm", "node2") + place("job", "guest");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  cluster.run(10_000);
  const guest = cluster.outposts.find(({ name }) => name === "guest")!;
  const done: string[] = [];
  cluster.world.script("node2/vm/migrate_to", { takesMs: 80_000 });
  cluster.world.listeners.push(({ resource, action, rc }) => {
    if (resource === "vm" && action !== "monitor" && rc !== null) done.push(action);
  });
  cluster.cib("node1", { operation: "modify", scope: "constraints", input: place("vm", "node3") });
  cluster.run(fromS * 1000);
  guest.cut = true;
  cluster.run((toS - fromS) * 1000);
  guest.cut = false;
  cluster.run(90_000);
  return done;
}

test("it may be suspended for the end of the migration", () => {
  expect(migrate(5, 80)).toEqual(MIGRATION);
});

test("its new host tries to connect for as long as remote-connect-timeout says", () => {
  expect(migrate(79, 125)).toEqual(MIGRATION);
  expect(migrate(79, 200, { "remote-connect-timeout": "300s" })).toEqual(MIGRATION);
});

test("it is restarted when it stays silent for longer", () => {
  expect(migrate(5, 150)).toContain("start");
});
