/** A migration that fails must not cost more than it has to. */
import { expect, test } from "bun:test";
import { setJobBans } from "../../../../internal/foundations/cib/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { pairs, running, service, settle, standby } from "../clusters.ts";

/** `svm` runs on node3. `done` fills with what follows. */
function guest() {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({
    resources: service("svm", [], meta),
    constraints: '<rsc_location id="l" rsc="svm" node="node3" score="500"/>',
  });
  const done: string[] = [];
  cluster.world.listeners.push(({ resource, action, rc }) => {
    if (resource === "svm" && rc !== null && !/meta-data|monitor/.test(action)) done.push(action);
  });
  return { cluster, done };
}

test("a target that lacks the guest's definition is not trusted with its stop", () => {
  const { cluster, done } = guest();
  cluster.world.script("*/svm/migrate_from", { rc: 5 });
  standby(cluster, 3);
  cluster.run(60_000);
  expect(done).toEqual(["migrate_to", "migrate_from"]);
});

test("a command's failed migration leaves the guest running, until the command's ban expires", () => {
  const { cluster, done } = guest();
  cluster.world.script("*/svm/migrate_to", { rc: 1 });
  const [cib, endMs] = [new Element("cib"), cluster.machine("node1").now.wallMs + 30_000];
  const job = { id: "muster-job-node1-1", kind: "move" };
  setJobBans(cib, job, [{ resource: "svm", except: ["node2"] }], endMs);
  const input = printXml(cib.descendants("rsc_location")[0]!);
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(20_000);
  expect([done, cluster.world.where("svm")]).toEqual([["migrate_to"], ["node3"]]);
  cluster.run(20_000);
  settle(cluster);
  expect([done.at(-1), cluster.world.where("svm"), cluster.world.violations]).toEqual([
    "start",
    ["node3"],
    [],
  ]);
});
